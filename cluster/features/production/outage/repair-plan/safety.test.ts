import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { type Action, act } from './actions.ts';
import { chooseRepair } from './choose-repair.ts';
import { findUnsafe } from './safety.ts';
import { type Sketch, sampleRecovery, sampleSituation, sketchMembers } from './testing/sample-situation.ts';

function firstUnsafe(
  sketches: readonly Sketch[],
  steps: string,
  recovery = sampleRecovery(),
): string | undefined {
  const members = sketchMembers(sketches);
  const actions = steps
    .split(' ')
    .map(
      (step) =>
        ({ kind: step.replace(/\d/, ''), member: members[Number(step.at(-1)) - 1], recovery }) as Action,
    );
  const unsafe = findUnsafe(actions, sampleSituation(members));
  return unsafe && `${unsafe.kind}${unsafe.member?.id ?? ''}`;
}

const atRest = [{ zxid: 9 }, { zxid: 9 }, { zxid: 9 }];
const unsaved = { zxid: 1, state: 'serving', hasUnsavedTree: true, isIntact: false, memoryZxid: 9 } as const;
const inMemory = [{ ...unsaved, isLeader: true }, unsaved, unsaved];
const quorum = (zxid: number): Sketch[] => [
  { zxid, state: 'serving', isLeader: true, epoch: 9 },
  { zxid, state: 'serving', epoch: 9 },
];

it.each<[string, readonly Sketch[], string, string | undefined]>([
  ['an empty majority', [{ zxid: 0 }, { zxid: 0 }, { zxid: 9 }], 'start1 start2', 'start2'],
  [
    'an empty majority beside the intact server',
    [{ zxid: 0 }, { zxid: 0 }, { zxid: 9 }],
    'start3 start1 start2',
    'start2',
  ],
  [
    'one empty server at a time',
    [{ zxid: 0 }, { zxid: 0 }, { zxid: 9 }],
    'start3 start1 wait3 wait1 start2',
    undefined,
  ],
  [
    'a stale server that would win',
    [{ zxid: 5, epoch: 2 }, { zxid: 9 }, { zxid: 9 }],
    'start2 start1',
    'start1',
  ],
  [
    'a stale server with a higher epoch than an observer',
    [
      { zxid: 5, epoch: 2 },
      { zxid: 9, epoch: 3 },
      { zxid: 9, role: 'observer', state: 'running' },
    ],
    'start2 start1',
    undefined,
  ],
  ['a start while one copy is unknown', [{ zxid: 5 }, { zxid: 5 }, {}], 'start1', 'start1'],
  ['clearing the only newest copy', [...quorum(5), { zxid: 9 }], 'stop3 clear3', 'clear3'],
  ['clearing it after an export alone', [...quorum(5), { zxid: 9 }], 'export stop3 clear3', 'clear3'],
  ['clearing it before its export', [...quorum(5), { zxid: 9 }], 'stop3 clear3 export import1', 'clear3'],
  ['clearing it before the import', [...quorum(5), { zxid: 9 }], 'export stop3 clear3 import1', undefined],
  ['letting the leader truncate it', [...quorum(5), { zxid: 9 }], 'start3', 'start3'],
  ['clearing without a copy', [...quorum(9), { zxid: 9, isCopied: false }], 'stop3 clear3', 'clear3'],
  ['clearing under a supervisor', [...quorum(9), { zxid: 9 }], 'clear3', 'clear3'],
  [
    'a resynchronization',
    [...quorum(9), { zxid: 9, isCopied: false }],
    'stop3 copy3 clear3 start3',
    undefined,
  ],
  [
    'clearing each copy in turn',
    [{ zxid: 9 }, { zxid: 9 }, { zxid: 5 }],
    'stop1 stop2 clear1 clear2',
    'clear2',
  ],
  ['purging damaged files', [...quorum(9), { zxid: 9, isIntact: false }], 'stop3 purge3', 'purge3'],
  [
    'trusting a damaged copy',
    [{ zxid: 9, isIntact: false }, { zxid: 5 }, { zxid: 9 }],
    'stop3 clear3',
    'clear3',
  ],
  ['clearing unknown data', [...quorum(9), {}], 'export import1 stop3 clear3', 'clear3'],
  ['a copy of files in use', quorum(9), 'copy2', 'copy2'],
  ['a new id for a running server', quorum(9), 'writeMyid2', 'writeMyid2'],
  ['an installation', atRest, 'stop1 recover transfer1 install1', undefined],
  [
    'an installation beside a running server',
    [{ zxid: 9 }, { zxid: 9, state: 'running' }],
    'stop1 recover transfer1 install1',
    'install1',
  ],
  ['an installation without a transfer', atRest, 'stop1 recover install1', 'install1'],
  ['a recovery from files in use', quorum(9), 'stop1 stop2 recover', 'recover'],
  ['an import without a quorum', atRest, 'export import1', 'import1'],
  ['an import without an export', quorum(9), 'import1', 'import1'],
  ['a start after a change of folders', atRest, 'stop1 swapFolders1 start1', 'start1'],
  [
    'joining a leader with a wrong tree',
    [{ ...quorum(9)[0], isIntact: false }, { zxid: 9, state: 'serving' }, { zxid: 9 }],
    'start3',
    'start3',
  ],
  ['saving memory through one follower at a time', inMemory, 'stop2 clear2 start2 wait2 stop3', undefined],
  ['ending a quorum whose tree is in memory', inMemory, 'stop2 stop3', 'stop3'],
  ['stopping its leader before the disks are checked', inMemory, 'stop2 clear2 start2 wait2 stop1', 'stop1'],
  ['stopping a server that has its tree but no quorum', [{ ...unsaved, state: 'running' }], 'stop1', 'stop1'],
  ['a snapshot on a disk that may be full', inMemory, 'saveTree1 checkSpace1 snapshot1', 'snapshot1'],
  ['an unknown action on a server', atRest, 'stop1 format1', 'format1'],
  ['an unknown local action', atRest, 'format', 'format'],
])('judges %s', (_, sketches, steps, expected) => {
  expect(firstUnsafe(sketches, steps)).toBe(expected);
});

it('rejects a loss that nobody has confirmed', () => {
  expect(firstUnsafe(atRest, 'recover', sampleRecovery({ isComplete: false }))).toBe('recover');
});

it('keeps the actions of an unsafe proposal out of the plan', async () => {
  const members = sketchMembers([{ zxid: 5 }, { zxid: 5 }, { zxid: 9 }]);
  const proposal = {
    kind: 'repair',
    decision: 'startComplete',
    reasons: [],
    actions: act('start', members),
  } as const;
  expect(await chooseRepair(sampleSituation(members), () => proposal)).toMatchObject({
    kind: 'blocked',
    actions: [],
  });
});

it('imports only types', () => {
  expect(readFileSync(new URL('safety.ts', import.meta.url), 'utf8')).not.toMatch(/^import (?!type )/m);
});
