import { expect, it } from 'vitest';
import { emptyView } from '#app/testing/idle-ensemble.ts';
import { ok } from '#base/result.ts';
import { startInspected } from './reopen.ts';

const intact = { kind: 'server', lastZxid: '9', snapshots: [], damage: [] };
const corrupt = { ...intact, damage: [{ file: 'log.1' }] };
const absent = { kind: 'absent' };

it.each([
  ['the intact ones', [intact, corrupt, intact], [1, 3]],
  ['no empty one before the election', [absent, intact, intact], [2, 3]],
  ['none without a quorum of intact ones', [absent, absent, intact], []],
])('starts, of the servers of a reopened ensemble, %s', async (_, directories, expected) => {
  const started: number[] = [];
  const members = directories.map((directory, index) => ({
    member: index + 1,
    membership: 'voter',
    directory,
  }));
  const health = { ...emptyView.health, level: 'noQuorum', total: 3 } as const;
  const processOf = (id: number) => ({
    launches: 0,
    state: { kind: 'stopped' },
    start: () => started.push(id),
  });
  await startInspected({
    view: () => ({ ...emptyView, engine: 'zookeeper', health }),
    ensembleStore: { engine: 'zookeeper', path: '/absent' },
    memberProcesses: new Map(members.map(({ member }) => [member, processOf(member)])),
    recovery: {
      scan: async () => ok({ members, majority: null, recommended: null }),
    },
  } as unknown as Parameters<typeof startInspected>[0]);
  expect(started).toEqual(expected);
});
