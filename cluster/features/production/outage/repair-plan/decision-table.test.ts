import { describe, expect, it } from 'vitest';
import type { ComparedCopy } from '#api/outage/data-copies.ts';
import { ok } from '#base/result.ts';
import type { Repair } from './actions.ts';
import { chooseRepair } from './choose-repair.ts';
import type { Decision } from './decision-table.ts';
import { endIdOf } from './losses.ts';
import type { Recovery, RepairSituation } from './situation.ts';
import {
  type Sketch,
  sampleFault,
  sampleMember,
  sampleRecovery,
  sampleSituation,
  sketchMembers,
} from './testing/sample-situation.ts';
import { verdictText } from './verification.ts';

const stopped = { zxid: 9 };
const follower = { zxid: 9, state: 'serving' } as const;
const leader = { ...follower, isLeader: true };
const damaged = { zxid: 9, isIntact: false };
const unsaved = { zxid: 1, hasUnsavedTree: true, isIntact: false, memoryZxid: 9 };
const standalone = { topology: 'standalone', majority: 1, smallestMajority: 1 } as const;
const lostInMemory = {
  earlier: { copies: [], discrepancies: [{ kind: 'served', zxid: 12, what: 'It had 12.' }] },
} as const;

const unfinished = { id: 'a1', time: 'noon', endIds: ['end-b'], computer: 'desk', folder: '/incident' };
const waitingFor = (id: number) =>
  ({ ...stopped, state: 'running', blockedPorts: [{ id, isQuorumPort: false, port: 3888 }] }) as const;

const previewing = (recovery: Recovery) => ({ previewRecovery: async () => ok(recovery) });
const twoHistories = (changedInBoth: readonly string[]) =>
  previewing(
    sampleRecovery(
      { isComplete: false },
      {
        survivor: 'A',
        copies: [{ lastZxid: '9', history: 'A' } as ComparedCopy],
        branches: [
          {
            history: 'B',
            file: 'b',
            endId: 'end-b',
            paths: { added: ['/new'], changed: [], deleted: ['/gone'], changedInBoth },
          },
        ],
      },
    ),
  );

type Case = readonly [
  expected: string,
  servers: readonly Sketch[],
  rest?: Partial<RepairSituation>,
  diverged?: number[],
];

const withoutVolume = (id: number) => ({
  ...sampleMember(id).site,
  start: { failed: { volume: '/data' }, freeBytes: undefined, process: undefined, expected: undefined },
});

const cases: Readonly<Record<Decision, Case>> = {
  onlyAdvice: ['advice:', [leader, follower], { faults: [sampleFault({ affects: 'client' })] }],
  unmountedVolume: ['blocked:', [leader, follower, { ...stopped, site: withoutVolume(3) }]],
  noServers: ['evidence:', []],
  wrongFolders: [
    'evidence: stop1 swapFolders1 stop2 moveFiles2',
    [
      { ...damaged, files: { misplaced: ['snapshots', 'logs'] } },
      { ...damaged, files: { misplaced: ['logs'] } },
    ],
  ],
  startStandalone: ['repair: start1', [{ wasCollected: false }], standalone],
  foreignInput: ['blocked:', [leader, follower, stopped], { foreign: ['It is foreign.'] }],
  blockedPort: [
    'blocked:',
    [
      leader,
      follower,
      { ...stopped, state: 'running', blockedPorts: [{ id: 1, isQuorumPort: true, port: 2888 }] },
    ],
  ],
  noElectionListener: ['blocked:', [{ ...leader, lacksElectionListener: true }, follower, waitingFor(1)]],
  unfinishedRepair: ['blocked:', [leader, follower], { faults: [], unfinished: [unfinished] }],
  unloadedData: [
    'blocked:',
    [
      {
        ...leader,
        files: { shortfall: { served: { zxid: 0, znodes: 5 }, stored: { zxid: 9, znodes: 12 } } },
      },
      follower,
      { zxid: 9 },
    ],
  ],
  unknownData: ['blocked:', [stopped, stopped, {}]],
  quorumAroundMemory: [
    'evidence: stop2 stop3 clear2 start2',
    [{ ...unsaved, state: 'running' }, { zxid: 2 }, { zxid: 2 }],
  ],
  unreachableMemory: ['blocked:', [{ ...unsaved, state: 'running' }, stopped, stopped]],
  resynchronizeFollowers: [
    'evidence: saveTree1 stop3 clear3 start3',
    [{ ...leader, ...unsaved }, follower, { ...follower, ...unsaved }],
  ],
  outdatedLeaderCopy: ['evidence:', [{ ...leader, epoch: 0 }, follower, { zxid: 10 }]],
  repairInQuorum: ['repair: stop1 clear1 start1', [{ ...leader, ...unsaved }, follower, follower]],
  chooseInQuorum: ['blocked:', [leader, follower, { zxid: 5 }], twoHistories([]), [3]],
  irreparableLoss: ['blocked:', [stopped, stopped], lostInMemory],
  changedMembership: [
    'blocked:',
    [leader, follower],
    { serverList: { id: 'list-a', roles: '1, 2', lines: [] }, approvedRoles: '1, 2, 3' },
  ],
  unlistedServer: ['blocked:', [leader, follower, { ...stopped, role: 'unlisted' }]],
  unknownStateInQuorum: ['blocked:', [leader, follower, { ...stopped, state: 'unknown' }]],
  adviceInQuorum: ['advice: advice2', [leader, { ...follower, faults: [sampleFault({ affects: 'peers' })] }]],
  stillSynchronizing: ['evidence:', [leader, { ...follower, zxid: 5 }]],
  unknownBeforeStop: ['blocked:', [{ ...leader, ...damaged }, follower, {}]],
  forceSnapshots: ['evidence: saveTree1 checkSpace1 snapshot1', [{ ...leader, ...unsaved }], standalone],
  stopQuorum: ['blocked:', [{ ...leader, ...damaged }, follower, stopped]],
  stopStandalones: ['blocked:', [leader, follower, { ...leader, isConfiguredStandalone: true }]],
  stopSplitBrain: ['blocked:', [leader, follower, leader]],
  unknownList: ['blocked:', [stopped, stopped], { topology: 'unknown' }],
  unknownState: ['evidence:', [follower, stopped]],
  duplicateIds: ['blocked:', [stopped, { ...stopped, id: 1 }]],
  tooFewVoters: ['blocked:', [stopped, { ...stopped, role: 'observer' }]],
  noTransactions: ['blocked:', [{ zxid: 0 }, { zxid: 0 }]],
  noLogs: ['blocked:', [{ ...stopped, files: { hasLogs: false } }], standalone],
  startComplete: ['repair: stop1 start3 start2 clear1 start1', [{ zxid: 5, epoch: 2 }, { zxid: 5 }, stopped]],
  cannotRecover: ['evidence:', [damaged, damaged]],
  chooseHistory: ['blocked:', [stopped, stopped], twoHistories(['/both']), [2]],
  recoverAll: [
    'repair: stop1 recover checkSpace1 transfer1 install1 start1 import1',
    [damaged],
    { ...standalone, ...previewing(sampleRecovery()) },
  ],
};

const situationOf = ([, servers, rest, diverged]: Case) =>
  sampleSituation(sketchMembers(servers, diverged), rest);

it.each(Object.entries(cases))('decides %s', async (name, row) => {
  const repair = await chooseRepair(situationOf(row));
  expect([repair.decision, outline(repair)]).toEqual([name, row[0]]);
});

it.each([
  [false, /ports: 2888.*firewall/],
  [true, /cannot resolve the name of the leader(?!.*firewall)/],
])('says why the leader is unreachable (unresolved name: %s)', async (isUnresolved, reason) => {
  const blockedPorts = [{ id: 1, isQuorumPort: true, port: 2888, isUnresolved }];
  const situation = situationOf(['', [leader, follower, { ...stopped, state: 'running', blockedPorts }]]);
  expect(String((await chooseRepair(situation)).reasons)).toMatch(reason);
});

describe('a majority that runs without a quorum', () => {
  const looking = { ...stopped, state: 'running', isLooking: true } as const;
  const cutFrom = (isRefused: boolean, ...ids: number[]) => ({
    ...looking,
    blockedPorts: ids.map((id) => ({ id, isQuorumPort: false, port: 3888, isRefused })),
  });

  it.each<[string, readonly Sketch[], RegExp]>([
    ['gets a stopped voter first', [looking, looking, stopped], /^repair: start3 wait/],
    ['gets one that is behind, if it cannot win', [looking, looking, { zxid: 5 }], /^repair: start3 wait/],
    [
      'is not outvoted by two that are behind',
      [looking, { ...looking, zxid: 5 }, { zxid: 5 }],
      /^repair: wait/,
    ],
    [
      'restarts one without a listener',
      [looking, { ...looking, lacksElectionListener: true }],
      /^repair: stop2/,
    ],
    ['is not awaited behind a firewall', [looking, cutFrom(false, 1), cutFrom(false, 1, 2)], /^blocked: $/],
    ['is awaited if one link works', [looking, cutFrom(false, 1), cutFrom(false, 1)], /^repair: wait/],
    [
      'is awaited if its servers may be starting',
      [looking, cutFrom(true, 1), cutFrom(true, 1, 2)],
      /^repair: wait/,
    ],
  ])('%s', async (_name, servers, expected) => {
    const { kind, actions } = await chooseRepair(situationOf(['', servers]));
    expect(`${kind}: ${actions.map((it) => `${it.kind}${it.member?.id}`).join(' ')}`).toMatch(expected);
  });
});

function outline({ kind, actions }: Repair): string {
  const steps = actions.flatMap((it) => (it.kind === 'wait' ? [] : `${it.kind}${it.member?.id ?? ''}`));
  return [`${kind}:`, ...steps].join(' ');
}

async function confirmed(situation: RepairSituation, kind?: string) {
  const { confirm, choices } = await chooseRepair(situation);
  const id = kind === undefined ? confirm : choices?.find((it) => it.kind === kind)?.id;
  return chooseRepair({ ...situation, confirmed: [id ?? ''] });
}

it.each([
  ['stopQuorum', 'evidence: saveTree1 stop3 stop2 stop1'],
  ['stopStandalones', 'evidence: stop3'],
  ['stopSplitBrain', 'evidence: stop2 stop1 stop3'],
] as const)('carries out %s once it is confirmed', async (name, expected) => {
  expect(outline(await confirmed(situationOf(cases[name])))).toBe(expected);
});

it.each([
  ['import', 'repair: export stop3 clear3 start3 import1'],
  ['discard', 'repair: export stop3 clear3 start3'],
])('keeps the quorum serving despite a conflict, with the choice %s', async (kind, expected) => {
  const situation = situationOf(['', [leader, follower, { zxid: 5 }], twoHistories(['/both']), [3]]);
  expect(outline(await confirmed(situation, kind))).toBe(expected);
});

it.each(['chooseInQuorum', 'stopQuorum', 'stopStandalones', 'unreachableMemory'] as const)(
  'gives %s another id in another ensemble',
  async (name) => {
    const own = situationOf(cases[name]);
    const members = own.members.map((it) => ({
      ...it,
      site: { ...it.site, host: `${it.site.host}.staging` },
    }));
    const { confirm } = await chooseRepair(own);
    expect(outline(await chooseRepair({ ...own, members, confirmed: [confirm ?? ''] }))).toBe('blocked:');
  },
);

it('asks again if the import has changed since it was confirmed', async () => {
  const situation = situationOf(cases.chooseInQuorum);
  const { confirm } = await chooseRepair(situation);
  const repair = await chooseRepair({ ...situation, ...twoHistories(['/both']), confirmed: [confirm ?? ''] });
  expect(outline(repair)).toBe('blocked:');
});

it('asks about the recovery before the stop, and not again after it', async () => {
  const stop = await confirmed(situationOf(['', [leader, follower, leader], twoHistories(['/both']), [3]]));
  expect(String(stop.loss?.texts)).toMatch(/stops the service.*`\/both`.*`\/gone`/);
  expect(String(stop.reasons)).not.toContain('--survivor');
  const rest = { ...twoHistories(['/both']), confirmed: stop.loss?.covers ?? [] };
  expect(await chooseRepair(situationOf(['', [stopped, stopped, stopped], rest, [3]]))).toMatchObject({
    decision: 'recoverAll',
    kind: 'repair',
  });
});

const weighted = (...weights: number[]) =>
  ({
    topology: 'hierarchical',
    groups: [new Map(weights.map((weight, index) => [index + 1, weight]))],
  }) as const;

it.each<[...Case]>([
  ['repair: start3', [leader, follower, stopped], weighted(1, 1, 1)],
  [
    'repair: start3',
    [{ ...leader, files: { hasFlawedLogs: true, logsCompleteFrom: 5 } }, follower, { zxid: 5 }],
  ],
  [
    'repair: stop3 clear3 start3',
    [{ ...leader, files: { hasFlawedLogs: true, logsCompleteFrom: 6 } }, follower, { zxid: 5 }],
  ],
  ['repair: start1 start3 start2', [stopped, stopped, { zxid: 5 }], weighted(1, 1, 2)],
  ['blocked:', [stopped, stopped, { zxid: 5 }], weighted(1, 1, 3)],
  ['blocked:', [leader, follower, { ...follower, ...damaged }], weighted(1, 1, 2)],
  ['repair:', [leader, follower, { zxid: 0, state: 'running', isSynchronizing: true }]],
  ['repair: stop1 start1', [{ ...leader, isStalled: true }, follower, follower], { faults: [] }],
])('plans the smallest repair: %s (%#)', async (...row) => {
  expect(outline(await chooseRepair(situationOf(row)))).toBe(row[0]);
});

it.each<[...Case]>([
  ['majority of the voters has no data', [{ zxid: 0 }, { zxid: 0 }, stopped]],
  ['`/gone`', [stopped, stopped], twoHistories([]), [2]],
  ['`/gone`', [leader, follower, { zxid: 5 }], twoHistories([]), [3]],
  ['only in memory', cases.unreachableMemory[1]],
  ['It had 12', [stopped, stopped], lostInMemory],
])('has no actions until a person confirms the loss: %s', async (...row) => {
  const situation = situationOf(row);
  const { confirm, loss, actions } = await chooseRepair({ ...situation, confirmed: ['another'] });
  expect([actions, String(loss?.texts)]).toEqual([[], expect.stringContaining(row[0])]);
  expect(await chooseRepair({ ...situation, confirmed: [confirm ?? ''] })).toMatchObject({
    kind: 'repair',
    confirm: null,
  });
});

it.each<[...Case]>([
  ['^Verified.*evidence\\. Whether the ensemble commits.* was not tested', [leader, follower]],
  ['^Not verified.*zk-1.*not committed', [{ ...leader, isStalled: true }, follower]],
  ['^Not verified.*foreign', [leader, follower], { foreign: ['It is foreign.'] }],
  ['^Not verified.*one leader', [leader, leader]],
  ['^Not verified.*zk-2.* serving', [leader, stopped]],
  ['^Not verified.*zk-2.*unknown', [leader, { state: 'serving' }]],
  ['^Not verified.*zk-1.*damaged', [{ ...leader, ...damaged }, follower]],
  ['^Not verified.*zk-2.*memory', [leader, { ...follower, ...unsaved }]],
  ['^Not verified.*zk-2.*0x5', [leader, { ...follower, zxid: 5 }]],
  ['^Not verified.*zk-2.*0xc', [leader, { ...follower, zxid: 12 }]],
  ['^Not verified.*It had 12', [leader, follower], lostInMemory],
  [
    '^Verified.*except for the following. It had 12.*0xa-0xc',
    [leader, follower],
    { ...lostInMemory, givenUp: [{ from: 10, to: 12 }] },
  ],
  [
    '^Verified.*except for the following. The data of .* was given up.*one more failure',
    [leader, follower],
    { omitted: sketchMembers([{}]) },
  ],
])('gives the verdict %s', (...row) => {
  expect(String(verdictText(situationOf(row), { canRestart: true, texts: [] }))).toMatch(new RegExp(row[0]));
});

it.each([
  [5, ['stop', 'start']],
  [9, []],
])(
  'lets a waiting server with zxid %i in memory lead only with its whole log',
  async (memoryZxid, expected) => {
    const members = sketchMembers([
      { zxid: 9, state: 'running', isLooking: true, memoryZxid },
      { zxid: 5 },
      { zxid: 5 },
    ]);
    const { actions } = await chooseRepair(sampleSituation(members));
    expect(
      actions.flatMap(({ kind, member }) =>
        member?.id === 1 && ['stop', 'start'].includes(kind) ? kind : [],
      ),
    ).toEqual(expected);
  },
);

it.each([
  [5, 'import discard'],
  [2 ** 32 + 12, 'restore import discard'],
  [2 ** 33 + 1, 'restore import discard'],
])('for a stopped server with another history up to zxid %i, offers: %s', async (zxid, expected) => {
  const quorum = [leader, follower].map((it) => ({ ...it, memoryZxid: 2 ** 32 + 9 }));
  const { choices = [] } = await chooseRepair(
    situationOf(['', [...quorum, { zxid }], twoHistories([]), [3]]),
  );
  expect(choices.map(({ kind }) => kind).join(' ')).toBe(expected);
  const warnings = choices.filter(({ text }) => /refused/.test(String(text)));
  expect(warnings).toEqual(expected.includes('restore') ? choices : []);
});

it('starts every server before it imports after a recovery', async () => {
  const repair = await confirmed(situationOf(['', [stopped, stopped, stopped], twoHistories([]), [3]]));
  expect(outline(repair)).toMatch(/start1 start2 start3 import1$/);
});

it.each<[RegExp, readonly Sketch[]]>([
  [/restart the leader, zk-1/, cases.noElectionListener[1]],
  [/restart zk-2/, [leader, { ...follower, lacksElectionListener: true }, waitingFor(2)]],
  [/keeps serving/, [leader, follower, waitingFor(1)]],
  [/keeps serving/, [{ ...leader, lacksElectionListener: true }, follower, waitingFor(2)]],
  [/keeps serving/, [leader, { ...follower, lacksElectionListener: true }, waitingFor(2), follower]],
])('blames an election listener only if the waiting server needs it: %s (%#)', async (reason, servers) => {
  expect(String((await chooseRepair(situationOf(['', servers]))).reasons)).toMatch(reason);
});

it.each<[string, Partial<RepairSituation>]>([
  ['^Not verified.*noon.*/incident on desk', {}],
  ['^Verified.*evidence\\. Whether', { ownRepairId: 'a1' }],
  ['^Verified.*except for the following.*/incident on desk', { confirmed: ['abandon-a1'] }],
  ['^Verified.*evidence\\. Whether', { unfinished: [{ ...unfinished, endIds: [endIdOf(9, 0)] }] }],
  ['^Not verified', { unfinished: [{ ...unfinished, endIds: [endIdOf(9, 0), endIdOf(12, 0)] }] }],
  ['^Not verified', { unfinished: [{ ...unfinished, endIds: [] }] }],
])('gives the verdict %s after an unfinished repair (%#)', (expected, rest) => {
  const situation = situationOf(['', [leader, follower], { unfinished: [unfinished], ...rest }]);
  expect(String(verdictText(situation, { canRestart: true, texts: [] }))).toMatch(new RegExp(expected));
});

it('restores the service before it asks about an unfinished repair', async () => {
  const situation = situationOf(['', [leader, follower, stopped], { unfinished: [unfinished] }]);
  expect(outline(await chooseRepair(situation))).toBe('repair: start3');
});

it('gives the cost of forced snapshots', async () => {
  expect(String((await chooseRepair(situationOf(cases.forceSnapshots))).reasons)).toMatch(
    /200,?010 transactions/,
  );
});
