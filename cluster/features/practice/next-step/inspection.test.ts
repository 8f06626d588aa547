import { describe, expect, it } from 'vitest';
import type { EngineName } from '#api/engine/engines.ts';
import { emptyView } from '#app/testing/idle-ensemble.ts';
import { ok } from '#base/result.ts';
import { type InspectionSource, inspectDirectories } from './inspection.ts';

const readable = { kind: 'readable', last: { term: 2, index: 9 }, state: {}, fenced: null };
const server = { kind: 'server', lastZxid: '9', snapshots: [], damage: [] };
const withCorruptSnapshot = (zxid: string, start: object = {}) => ({
  ...server,
  snapshots: [{ file: 'snapshot.x', zxid }],
  damage: [{ file: 'snapshot.x' }],
  start: { refusedBy: 'none', zxid: '9', isConsistent: true, ...start },
});
const absent = { kind: 'absent' };

interface Scanned {
  readonly directory: object;
  readonly olderCopy?: boolean;
  readonly membership?: string;
  /** The code with which the member has exited. */
  readonly exit?: string;
}

/** No quorum is serving, the data folder has no backup, and every recovery can be planned. */
async function inspect(engine: EngineName, samples: readonly Scanned[], majority: number[] | null = null) {
  const members = samples.map((sample, index) => ({
    member: index + 1,
    membership: 'voter',
    folder: '/absent',
    ...sample,
  }));
  const hasData = samples.some(({ directory }) => directory !== absent);
  const plan = { id: 'plan', lostAtLeast: 0, lost: [], kept: readable, warnings: [], givenUp: [] };
  const source = {
    ensembleStore: { engine, path: '/absent' },
    memberProcesses: new Map(
      members.map(({ member, exit = null }) => [member, { state: { kind: 'crashed', code: exit } }]),
    ),
    recovery: {
      scan: async () => ok({ members, majority, recommended: hasData ? 1 : null }),
      plan: async () => ok({ scan: { members }, plan, refusals: [] }),
      recoverServers: async () =>
        ok({ plan: { ...plan, znodes: 1, zxid: '9', missing: [], warningDetails: [] } }),
    },
  } as unknown as InspectionSource;
  const health = { ...emptyView.health, level: 'noQuorum', total: samples.length } as const;
  const inspected = await inspectDirectories(source, { ...emptyView, engine, health });
  if (!inspected.ok) throw new Error(String(inspected.error.what));
  return inspected.value;
}

describe('a data directory', () => {
  it.each<[string, EngineName, Scanned, string]>([
    ['readable', 'raft', { directory: readable }, 'usable'],
    ['missing', 'raft', { directory: absent }, 'unusable'],
    ['unreadable', 'raft', { directory: { kind: 'unreadable', error: { code: 'corrupt' } } }, 'unusable'],
    ["another member's", 'raft', { directory: { ...readable, kind: 'foreign' } }, 'unusable'],
    ['impossible to replay', 'raft', { directory: { ...readable, state: null } }, 'unusable'],
    ['fenced', 'raft', { directory: { ...readable, fenced: 'diverged' } }, 'unusable'],
    ['an older copy', 'raft', { directory: readable, olderCopy: true }, 'unusable'],
    ['given up by a recovery', 'raft', { directory: readable, membership: 'lost' }, 'unusable'],
    ['rejected by its member', 'raft', { directory: readable, exit: 'corrupt' }, 'unusable'],
    ['unrelated to the exit of its member', 'raft', { directory: readable, exit: 'notReady' }, 'usable'],
    ['intact', 'zookeeper', { directory: server }, 'usable'],
    ['missing', 'zookeeper', { directory: absent }, 'empty'],
    ['behind what it has applied', 'zookeeper', { directory: { ...server, isOutdated: true } }, 'outdated'],
    ['corrupt', 'zookeeper', { directory: { ...server, damage: [{ file: 'log.1' }] } }, 'unusable'],
    ['wrong only in its id', 'zookeeper', { directory: { ...server, damage: [{ file: 'myid' }] } }, 'usable'],
  ])('that is %s on %s is judged by its content', async (_, engine, sample, state) => {
    expect((await inspect(engine, [sample])).directories.get(1)?.state).toBe(state);
  });

  it.each([
    ['the logs replace', withCorruptSnapshot('9'), 'usable'],
    ['is ahead of the logs', withCorruptSnapshot('10'), 'outdated'],
    ['prevents the start', withCorruptSnapshot('9', { refusedBy: 'all' }), 'unusable'],
    ['leaves a gap', withCorruptSnapshot('9', { isConsistent: false }), 'unusable'],
    ['ends the replay early', withCorruptSnapshot('5', { zxid: '4' }), 'unusable'],
    [
      'is not the only damage',
      { ...withCorruptSnapshot('9'), damage: [{ file: 'snapshot.x' }, { file: 'log.1' }] },
      'unusable',
    ],
  ])('with a damaged snapshot that %s is judged by what ZooKeeper loads', async (_, directory, state) => {
    expect((await inspect('zookeeper', [{ directory }])).directories.get(1)?.state).toBe(state);
  });
});

describe('the last resort', () => {
  it.each<[string, EngineName, object[], number[] | null, string | undefined]>([
    ['a majority can start', 'raft', [readable, readable, absent], [1, 2], undefined],
    ['one member has data', 'raft', [readable, absent, absent], null, 'recover'],
    ['no member has data', 'raft', [absent, absent, absent], null, 'reset'],
    ['a majority can start', 'zookeeper', [server, server, absent], [1, 2], undefined],
    ['a majority skips a snapshot', 'zookeeper', [server, withCorruptSnapshot('9'), absent], null, undefined],
    ['a majority would need an empty server', 'zookeeper', [server, absent, absent], [1, 2], 'recover'],
    ['no member has data', 'zookeeper', [absent, absent, absent], null, 'reset'],
  ])('if %s on %s', async (_, engine, directories, majority, kind) => {
    const samples = directories.map((directory) => ({ directory }));
    const { hasQuorum, lastResort } = await inspect(engine, samples, majority);
    expect([hasQuorum, lastResort?.kind]).toEqual([kind === undefined, kind]);
  });
});
