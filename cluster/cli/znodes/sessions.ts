/** `session list|show|expire` and `watches`. */

import { setTimeout as delay } from 'node:timers/promises';
import type { Command } from 'commander';
import { unavailableReason } from '#api/engine/engine-capabilities.ts';
import { type ClientView, clientsListedMax, type FiredWatchView } from '#api/traffic/clients.ts';
import { withRates } from '#api/tree/session-rates.ts';
import { type SessionList, type SessionView, sessionsListedMax } from '#api/tree/sessions.ts';
import { assert } from '#base/assert.ts';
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
import { muster, shown } from '../shared/wording.ts';
import { type FiredWatches, sessionListText, sessionText, watchesText } from './session-text.ts';

/** Longer than the time for which the responses of a remote server are reused. */
const rateIntervalMs = { local: 1_000, remote: 5_500 };
const firedWatchesMax = 1_000;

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
    .description('list watched paths and their sessions, and on a local ensemble the watches that have fired')
    .argument('[text]', 'only paths that contain this text, and recursive watches on its ancestors', '')
    .addHelpText('after', `\nExample:\n  $ ${muster()} watches /locks`)
    .action(listWatches);
}

async function list(options: TargetOptions & { readonly rates?: true }): Promise<void> {
  await withTarget(options, async (client) => {
    const response = await (options.rates ? measureRates(client) : allSessions(client));
    if (!response.ok) return response;
    const clients = await readClients(client);
    if (!clients.ok) return clients;
    printResult(formatOf(options), {
      human: sessionListText(response.value, clients.value),
      json: { ...response.value, clients: clients.value },
    });
    return ok(null);
  });
}

/** Undefined on a remote connection, where Muster sees no requests. */
async function readClients({
  send,
  connection,
}: TargetClient): Promise<Result<readonly ClientView[] | undefined, CliFailure>> {
  if (connection !== null) return ok(undefined);
  const listed = await send('client.list', { client: null, count: clientsListedMax });
  return listed.ok ? ok(listed.value.clients) : listed;
}

/** Undefined on a remote connection, and if Muster has not seen the session. */
async function readOwner(
  { send, connection }: TargetClient,
  session: string,
): Promise<Result<ClientView | undefined, CliFailure>> {
  if (connection !== null) return ok(undefined);
  const listed = await send('client.list', { client: hexId(session), count: 1 });
  if (listed.ok) return ok(listed.value.clients[0]);
  return listed.error.code === 'refused' ? ok(undefined) : listed;
}

/** Undefined on a remote connection. */
async function readFired(
  { send, connection }: TargetClient,
  filter: { readonly client: string | null; readonly matches: (watch: FiredWatchView) => boolean },
): Promise<Result<FiredWatches | undefined, CliFailure>> {
  if (connection !== null) return ok(undefined);
  const fired = await send('watch.fired', { path: null, client: filter.client, count: firedWatchesMax });
  if (!fired.ok) return fired;
  const { watches, total } = fired.value;
  return ok({ watches: watches.filter(filter.matches), more: total > watches.length });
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
    const owner = await readOwner(client, session);
    if (!owner.ok) return owner;
    const fired =
      owner.value === undefined
        ? ok(undefined)
        : await readFired(client, { client: `#${owner.value.id}`, matches: (it) => it.session === session });
    if (!fired.ok) return fired;
    const detail = { ...response.value, owner: owner.value, fired: fired.value };
    printResult(formatOf(options), {
      human: sessionText(session, detail) + (detail.session === null ? '' : await watchLimits(client)),
      json: detail,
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
    const clients = await readClients(client);
    if (!clients.ok) return clients;
    const fired = await readFired(client, { client: null, matches: ({ path }) => path.includes(text) });
    if (!fired.ok) return fired;
    const watches = { ...response.value, fired: fired.value };
    printResult(formatOf(options), {
      human: watchesText(watches, clients.value) + (await watchLimits(client)),
      json: watches,
    });
    return ok(null);
  });
}

async function watchLimits({ send, connection }: TargetClient): Promise<string> {
  const view = connection === null ? await send('ensemble.read', {}) : ok({ engine: 'zookeeper' } as const);
  const reason = view.ok ? unavailableReason(view.value.engine, 'watchDetails') : null;
  return reason === null ? '' : `\n\n${shown(reason)}`;
}
