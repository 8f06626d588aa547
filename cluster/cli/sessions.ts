/** `session list|show|expire` and `watches`. */

import type { Command } from 'commander';
import { unavailableReason } from '../api/engine-capabilities.ts';
import {
  type SessionDetail,
  type SessionList,
  type SessionView,
  sessionsListedMax,
  type WatchList,
} from '../api/sessions.ts';
import { durationText } from '../base/duration-text.ts';
import { hexId } from '../base/ids.ts';
import { ok } from '../base/result.ts';
import { countText } from './count-text.ts';
import { parseSession } from './ids.ts';
import {
  type InstanceClient,
  type InstanceOptions,
  withInstance,
  withInstanceOptions,
} from './instance-client.ts';
import { formatOf, printResult } from './outcome.ts';
import { table } from './table.ts';

export function addSessionCommands(program: Command): void {
  const command = program.command('session').description('list, inspect and expire client sessions');
  withInstanceOptions(command.command('list'))
    .description('list sessions with their clients, timeouts and ephemeral znodes')
    .addHelpText('after', '\nExample:\n  $ muster session list')
    .action(list);
  withInstanceOptions(command.command('show'))
    .description('show the ephemeral znodes and watches of a session')
    .argument('<session>', 'session id from `muster session list`', parseSession)
    .addHelpText('after', '\nExample:\n  $ muster session show 0x100000004')
    .action(show);
  withInstanceOptions(command.command('expire'))
    .description('expire a session and delete its ephemeral znodes')
    .argument('<session>', 'session id from `muster session list`', parseSession)
    .addHelpText('after', '\nExample:\n  $ muster session expire 0x100000004')
    .action(expire);
  withInstanceOptions(program.command('watches'))
    .description('list watched paths and their sessions')
    .argument('[text]', 'only paths that contain this text, and recursive watches on its ancestors', '')
    .addHelpText('after', '\nExample:\n  $ muster watches /locks')
    .action(listWatches);
}

async function list(options: InstanceOptions): Promise<void> {
  await withInstance(options, async ({ send }) => {
    const response = await send('session.list', { after: null, count: sessionsListedMax });
    if (!response.ok) return response;
    printResult(formatOf(options), { human: describeList(response.value), json: { ...response.value } });
    return ok(null);
  });
}

async function show(session: string, options: InstanceOptions): Promise<void> {
  await withInstance(options, async ({ send }) => {
    const response = await send('session.show', { session });
    if (!response.ok) return response;
    printResult(formatOf(options), {
      human:
        describeSession(session, response.value) +
        (response.value.session === null ? '' : await watchLimits(send)),
      isUserData: true,
      json: { ...response.value },
    });
    return ok(null);
  });
}

async function expire(session: string, options: InstanceOptions): Promise<void> {
  await withInstance(options, async ({ send }) => {
    const expired = await send('session.expire', { session });
    if (!expired.ok) return expired;
    const human = `Expired session ${hexId(session)} and deleted ${countText(expired.value.ephemerals, 'ephemeral znode')}.`;
    printResult(formatOf(options), { human, json: { session, ...expired.value } });
    return ok(null);
  });
}

async function listWatches(text: string, options: InstanceOptions): Promise<void> {
  await withInstance(options, async ({ send }) => {
    const response = await send('watch.list', { text, member: null, count: 200 });
    if (!response.ok) return response;
    printResult(formatOf(options), {
      human: describeWatches(response.value) + (await watchLimits(send)),
      isUserData: true,
      json: { ...response.value },
    });
    return ok(null);
  });
}

async function watchLimits(send: InstanceClient['send']): Promise<string> {
  const view = await send('ensemble.read', {});
  const reason = view.ok ? unavailableReason(view.value.engine, 'watchDetails') : null;
  return reason === null ? '' : `\n\n${reason}`;
}

function describeList({ sessions, total, member, leads }: SessionList): string {
  if (total === 0) return 'No sessions.';
  const more = total - sessions.length;
  return [
    table([['session', 'client', 'member', 'timeout', 'expires in', 'ephemerals'], ...sessions.map(rowOf)]),
    ...(more > 0 ? ['', `and ${more} more; see the Sessions screen in the console`] : []),
    ...(leads ? [] : ['', `Sessions do not expire while there is no leader. Source: member ${member}.`]),
  ].join('\n');
}

function rowOf({ id, client, member, timeoutMs, expiresInMs, ephemerals, isOwn }: SessionView) {
  const address = client.kind === 'connected' ? client.address : client.kind;
  return [
    hexId(id),
    isOwn ? `${address} (the console)` : address,
    String(member ?? '-'),
    timeoutMs === null ? '-' : durationText(timeoutMs),
    expiresInMs === null ? '-' : durationText(expiresInMs),
    String(ephemerals),
  ];
}

function describeSession(id: string, { session, ephemerals, watches }: SessionDetail): string {
  if (session === null) return `Session ${hexId(id)} does not exist or has expired.`;
  const more = session.ephemerals - ephemerals.length;
  return [
    describeList({ sessions: [session], total: 1, next: null, atMs: 0, member: 0, applied: 0, leads: true }),
    ...section('Ephemeral znodes', [...ephemerals, ...(more > 0 ? [`and ${more} more`] : [])]),
    ...section(
      'Watches',
      watches.map(({ path, kinds }) => (kinds.length === 0 ? path : `${path} (${kinds.join(', ')})`)),
    ),
  ].join('\n');
}

function section(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : ['', `${title}:`, ...lines.map((line) => `  ${line}`)];
}

function describeWatches({ paths, more, silent }: WatchList): string {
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
    ...(more ? ['', 'More paths exist. Specify part of a path to filter them.'] : []),
    ...(silent.length > 0
      ? ['', `Watches on unresponsive members are not listed: ${silent.join(', ')}.`]
      : []),
  ].join('\n');
}
