import { expect, it } from 'vitest';
import { sampleMember } from '../../repair-plan/testing/sample-situation.ts';
import type { ClientSocket } from '../../runner/client-sockets.ts';
import { ClientWatch } from './client-watch.ts';
import type { LoggedRejection } from './logged-rejections.ts';

const members = [1, 2, 3].map((id) => sampleMember(id));
const restarted = members.slice(0, 1);

/** The sockets of one host in each sample, such as `2lasting 1brief` with the ids of the servers. */
interface Scene {
  readonly before: string;
  readonly after: string;
  readonly address?: string;
  readonly logged?: {
    readonly before: readonly LoggedRejection[];
    readonly after: readonly LoggedRejection[];
  };
}

async function watch({ before, after, address = '10.0.0.9', logged }: Scene) {
  let [current, nextPort] = [before, 50_000];
  const clients = new ClientWatch(async ({ id }) =>
    current.split(' ').flatMap((word, index): ClientSocket | [] => {
      const life = word.slice(1) as ClientSocket['life'];
      nextPort += 1;
      const port = life === 'brief' ? nextPort : index;
      return word.startsWith(String(id))
        ? { kind: 'plain', address, port, localAddress: `10.0.0.${id}`, life }
        : [];
    }),
  );
  const former = await clients.findClients(members, logged?.before ?? []);
  clients.ignoreLogged(['zk-1'], logged?.before ?? []);
  current = after;
  const observed = { serving: members, restarted, rejections: logged?.after ?? [] };
  const { losses, stayed } = await clients.judge(former, observed);
  return losses.length > 0 ? `stop at ${losses[0]?.member.id}` : stayed.length > 0 ? 'tested' : 'untested';
}

const rejection = (atMs: number, isRecent = true, server = 'zk-1'): LoggedRejection => ({
  server,
  cause: 'authenticationFailed',
  atMs,
  isRecent,
  isOfProcess: true,
  message: 'Client failed to SASL authenticate',
});
const moved = { before: '1lasting', after: '2lasting' };

it.each<[string, Scene, string]>([
  [
    'was rejected by the old process just before its stop',
    { ...moved, logged: { before: [], after: [{ ...rejection(5), isOfProcess: false }] } },
    'untested',
  ],
  ['has come back', { before: '1lasting', after: '1lasting' }, 'tested'],
  ['has moved to another server', moved, 'untested'],
  ['has ended', { before: '1lasting', after: '1closed' }, 'untested'],
  ['keeps trying', { before: '1lasting', after: '1brief' }, 'stop at 1'],
  [
    'keeps trying beside one that stays',
    { before: '1lasting 2lasting', after: '1lasting 1brief' },
    'stop at 1',
  ],
  ['keeps trying a server that was not restarted', { before: '2lasting', after: '2brief' }, 'untested'],
  ['has tried the server, and has moved on', { ...moved, after: '1closed 2lasting' }, 'untested'],
  [
    'has ended beside a monitor',
    { before: '1lasting 2lasting 1closed', after: '1brief 2lasting' },
    'untested',
  ],
  [
    'keeps trying from the host of the probes',
    { before: '1lasting 1closed', after: '1brief', address: '127.0.0.1' },
    'stop at 1',
  ],
  ['has ended among short sessions', { before: '1lasting 1brief', after: '1brief 1brief' }, 'untested'],
  [
    'is rejected according to the log',
    { ...moved, logged: { before: [], after: [rejection(9)] } },
    'stop at 1',
  ],
  [
    'is rejected, as one was long ago',
    { ...moved, logged: { before: [rejection(1, false)], after: [rejection(9)] } },
    'stop at 1',
  ],
  [
    'was rejected only long ago',
    { ...moved, logged: { before: [rejection(1, false)], after: [rejection(1, false)] } },
    'untested',
  ],
  [
    'is rejected, as it was before',
    { ...moved, logged: { before: [rejection(1, true, 'zk-2')], after: [rejection(9)] } },
    'untested',
  ],
])('judges a client that %s', async (_, scene, expected) => {
  expect(await watch(scene)).toBe(expected);
});
