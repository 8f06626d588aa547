/** `session list|show|expire` and `watches`. */

import { setTimeout as delay } from 'node:timers/promises';
import type { Command } from 'commander';
import { unavailableReason } from '#api/engine/engine-capabilities.ts';
import { type RatedSession, withRates } from '#api/tree/session-rates.ts';
import {
  type SessionDetail,
  type SessionList,
  type SessionView,
  sessionsListedMax,
  type WatchList,
} from '#api/tree/sessions.ts';
import { assert } from '#base/assert.ts';
import { durationText } from '#base/duration-text.ts';
import { hexId } from '#base/ids.ts';
import { ok, type Result } from '#base/result.ts';
import { countText } from '../shared/count-text.ts';
import { parseSession } from '../shared/ids.ts';
import {
  type InstanceClient,
  type InstanceOptions,
  withInstance,
  withPracticeOptions,
} from '../shared/instance-client.ts';
import {
  type TargetClient,
  type TargetOptions,
  withTarget,
  withTargetOptions,
} from '../shared/instance-connection.ts';
import { type CliFailure, formatOf, printResult } from '../shared/outcome.ts';
import { table } from '../shared/table.ts';
import { muster, shown } from '../shared/wording.ts';

/** Longer than the time for which the responses of a remote server are reused. */
const rateIntervalMs = { local: 1_000, remote: 5_500 };

export function addSessionCommands(program: Command): void {
  const command = program.command('session').description('list, inspect and expire client sessions');
  withTargetOptions(command.command('list'))
    .description('list sessions with their clients, timeouts and ephemeral znodes')
    .option('--rates', 'measure requests per second for a few seconds, and list the busiest first')
    .addHelpText('after', `\nExample:\n  $ ${muster()} session list --rates --connection kafka`)
    .action(list);
  withTargetOptions(command.command('show'))
    .description('show the ephemeral znodes and watches of a session')
    .argument('<session>', `session id from \`${muster()} session list\``, parseSession)
    .addHelpText('after', `\nExample:\n  $ ${muster()} session show 0x100000004`)
    .action(show);
  withPracticeOptions(command.command('expire'))
    .description('expire a session and delete its ephemeral znodes')
    .argument(
      '<session>',
      `session id from \`${muster()} session list\`, an ephemeral znode or a lock`,
      (text) => (text.startsWith('/') ? text : parseSession(text)),
    )
    .addHelpText('after', `\nExample:\n  $ ${muster()} session expire 0x100000004`)
    .action(expire);
  withTargetOptions(program.command('watches'))
    .description('list watched paths and their sessions')
    .argument('[text]', 'only paths that contain this text, and recursive watches on its ancestors', '')
    .addHelpText('after', `\nExample:\n  $ ${muster()} watches /locks`)
    .action(listWatches);
}

async function list(options: TargetOptions & { readonly rates?: true }): Promise<void> {
  await withTarget(options, async (client) => {
    const response = await (options.rates ? measureRates(client) : allSessions(client));
    if (!response.ok) return response;
    printResult(formatOf(options), {
      human: describeList(response.value),
      json: { ...response.value },
    });
    return ok(null);
  });
}

async function measureRates(client: TargetClient): Promise<Result<SessionList, CliFailure>> {
  const before = await allSessions(client);
  if (!before.ok) return before;
  await delay(rateIntervalMs[client.connection === null ? 'local' : 'remote']);
  const after = await allSessions(client);
  if (!after.ok) return after;
  const sessions = withRates(after.value.sessions, withRates(before.value.sessions, []));
  return ok({ ...after.value, sessions: sessions.sort((a, b) => (b.perSecond ?? -1) - (a.perSecond ?? -1)) });
}

async function allSessions({ send }: TargetClient): Promise<Result<SessionList, CliFailure>> {
  const sessions: SessionView[] = [];
  for (;;) {
    const page = await send('session.list', { after: sessions.at(-1)?.id ?? null, count: sessionsListedMax });
    if (!page.ok) return page;
    sessions.push(...page.value.sessions);
    if (page.value.next === null) return ok({ ...page.value, total: sessions.length, sessions });
  }
}

async function show(session: string, options: TargetOptions): Promise<void> {
  await withTarget(options, async (client) => {
    const response = await client.send('session.show', { session });
    if (!response.ok) return response;
    printResult(formatOf(options), {
      human:
        describeSession(session, response.value) +
        (response.value.session === null ? '' : await watchLimits(client)),
      json: { ...response.value },
    });
    return ok(null);
  });
}

/** The operator's command needs an embedded leader and a session id. The fault `client` covers the other cases. */
async function expireTarget({ send }: InstanceClient, target: string) {
  const view = await send('ensemble.read', {});
  if (!view.ok) return view;
  const isPath = target.startsWith('/');
  if (!isPath && unavailableReason(view.value.engine, 'sessionExpiry') === null) {
    const expired = await send('session.expire', { session: target });
    return expired.ok ? ok({ session: target, ...expired.value }) : expired;
  }
  const injected = await send('fault.inject', {
    fault: { kind: 'client', mode: 'expire', path: '/' },
    target: isPath ? target : hexId(target),
    durationMs: null,
    probability: 1,
    seed: null,
  });
  if (!injected.ok) return injected;
  const { client, injectedAtMs, healedAtMs } = injected.value;
  assert(client !== undefined, 'the fault names no client');
  return ok({
    session: client.session,
    ephemerals: client.ephemerals,
    tookMs: (healedAtMs ?? Date.now()) - injectedAtMs,
  });
}

async function expire(target: string, options: InstanceOptions): Promise<void> {
  await withInstance(options, async (client) => {
    const expired = await expireTarget(client, target);
    if (!expired.ok) return expired;
    const human = `Expired session ${hexId(expired.value.session)} and deleted ${countText(expired.value.ephemerals, 'ephemeral znode')}.`;
    printResult(formatOf(options), { human, json: expired.value });
    return ok(null);
  });
}

async function listWatches(text: string, options: TargetOptions): Promise<void> {
  await withTarget(options, async (client) => {
    const response = await client.send('watch.list', { text, member: null, count: sessionsListedMax });
    if (!response.ok) return response;
    printResult(formatOf(options), {
      human: describeWatches(response.value) + (await watchLimits(client)),
      json: { ...response.value },
    });
    return ok(null);
  });
}

async function watchLimits({ send, connection }: TargetClient): Promise<string> {
  const view = connection === null ? await send('ensemble.read', {}) : ok({ engine: 'zookeeper' } as const);
  const reason = view.ok ? unavailableReason(view.value.engine, 'watchDetails') : null;
  return reason === null ? '' : `\n\n${shown(reason)}`;
}

function describeList({ sessions, total, member, leads }: SessionList): string {
  if (total === 0) return 'No sessions.';
  const rateHeading = sessions.some((session) => 'perSecond' in session) ? ['requests/s'] : [];
  return [
    table([
      ['session', 'client', 'member', 'timeout', 'expires in', 'ephemerals', ...rateHeading, 'name'],
      ...sessions.map(rowOf),
    ]),
    ...(leads ? [] : ['', `Sessions do not expire while there is no leader. Source: member ${member}.`]),
  ].join('\n');
}

function rowOf(session: SessionView & Partial<RatedSession>) {
  const { id, name = '', client, member, timeoutMs, expiresInMs, ephemerals, isOwn, perSecond } = session;
  const address = client.kind === 'connected' ? client.address : client.kind;
  return [
    hexId(id),
    isOwn ? `${address} (the console)` : address,
    String(member ?? '-'),
    timeoutMs === null ? '-' : durationText(timeoutMs),
    expiresInMs === null ? '-' : durationText(expiresInMs),
    String(ephemerals),
    ...(perSecond === undefined ? [] : [perSecond?.toFixed(1) ?? '-']),
    name,
  ];
}

function describeSession(id: string, { session, ephemerals, watches, watchError }: SessionDetail): string {
  if (session === null) return `Session ${hexId(id)} does not exist or has expired.`;
  const more = session.ephemerals - ephemerals.length;
  const watchCount = session.client.kind === 'connected' ? session.client.watches : null;
  const total = watchCount === null ? '' : `, of ${countText(watchCount, 'watch', 'watches')}`;
  return [
    describeList({ sessions: [session], total: 1, next: null, atMs: 0, member: 0, applied: 0, leads: true }),
    ...section('Ephemeral znodes', [...ephemerals, ...(more > 0 ? [`and ${more} more`] : [])]),
    ...section('Watches', [
      ...watches.map(({ path, kinds }) => (kinds.length === 0 ? path : `${path} (${kinds.join(', ')})`)),
      ...(watches.length < sessionsListedMax
        ? []
        : [`Only the first ${sessionsListedMax} paths are listed${total}.`]),
    ]),
    ...section(
      'Watches could not be listed',
      watchError ? [`${shown(watchError.what)} ${shown(watchError.todo)}`] : [],
    ),
  ].join('\n');
}

function section(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : ['', `${title}:`, ...lines.map((line) => `  ${line}`)];
}

function describeWatches({ paths, more, errors = [] }: WatchList): string {
  const rows = paths.flatMap(({ path, total, watchers }) =>
    watchers.map(({ session, member, kinds }, index) => [
      index === 0 ? path : '',
      hexId(session),
      String(member),
      kinds.join(', ') || '-',
      index === 0 && total > watchers.length ? `and ${total - watchers.length} more` : '',
    ]),
  );
  return [
    rows.length === 0 ? 'No watches found.' : table([['path', 'session', 'member', 'type', ''], ...rows]),
    ...(more
      ? ['', `Only the first ${paths.length} paths are listed. Specify part of a path to filter them.`]
      : []),
    ...section(
      'The watches of some members are not listed',
      errors.map(({ what, todo }) => `${shown(what)} ${shown(todo)}`),
    ),
  ].join('\n');
}
