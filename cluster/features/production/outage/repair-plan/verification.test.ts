import { expect, it } from 'vitest';
import type { DataFiles, RepairSituation } from './situation.ts';
import {
  type Sketch,
  sampleMember,
  sampleSituation,
  siteWithout,
  sketchMembers,
} from './testing/sample-situation.ts';
import { verdictText } from './verification.ts';

const canRestart = { canRestart: true, texts: [] };
const follower = { zxid: 9, state: 'serving' } as const;
const leader = { ...follower, isLeader: true };
const missing = { kind: 'znodes', zxid: 5, what: 'Znodes are missing.' } as const;

it.each<[readonly Sketch[], RegExp, Partial<RepairSituation>?]>([
  [[leader, follower], /^Verified(?!.*(apart from|given up|one more failure))/],
  [[leader, { zxid: 9, role: 'unlisted' }], /^Verified/],
  [[leader, { role: 'unlisted' }], /^Verified/],
  [
    [leader, follower],
    /^Verified.*except for the following\. These.*: 0x5, 0x7-0x8\./,
    {
      givenUp: [
        { from: 7, to: 8 },
        { from: 5, to: 5 },
        { from: 7, to: 8 },
      ],
    },
  ],
  [
    [leader, follower, { ...follower, role: 'observer' }],
    /^Verified.*except for the following\. The data.*zk-4.*one more failure/,
    { omitted: [sampleMember(4)] },
  ],
  [[leader, follower, follower], /^Verified(?!.*one more failure)/, { omitted: [sampleMember(4)] }],
  [[leader, follower], /^Not.*zk-9/, { foreign: ['zk-9'] }],
  [[leader, follower], /^Not.*which servers/, { topology: 'unknown' }],
  [[leader, follower], /^Not.*are missing/, { earlier: { copies: [], discrepancies: [missing] } }],
  [[leader, { ...follower, site: siteWithout(2, ['-Xmx1g']) }], /^Verified.*-Xmx1g/],
  [[leader, { ...follower, site: siteWithout(2, ['-Dzookeeper.sslQuorum=true']) }], /^Not.*sslQuorum/],
  [[follower, follower], /^Not.*one leader/],
  [[leader, leader], /^Not.*one leader/],
  [[leader, { zxid: 9 }], /^Not.*zk-2.* serving/],
  [[leader, { zxid: 12, role: 'unlisted' }], /^Not.*zk-2/],
  [[leader, { ...follower, isStalled: true }], /^Not.*zk-2/],
  [[leader, { state: 'serving' }], /^Not.*zk-2.* unknown/],
  [[leader, { ...follower, hasUnsavedTree: true }], /^Not.*memory/],
  [[leader, { ...follower, isIntact: false }], /^Not.*damaged/],
  [[leader, { ...follower, zxid: 8 }], /^Not.*same transactions/],
  [[leader, { ...follower, zxid: 12 }], /^Not.*same transactions/],
  [[{ ...leader, zxid: 8, isIntact: false }, follower], /^Not(?!.*zk-2)/],
])('gives %j the verdict %s', (sketches, verdict, rest) => {
  expect(String(verdictText(sampleSituation(sketchMembers(sketches), rest), canRestart))).toMatch(verdict);
});

it('requires of a follower every earlier transaction that the leader has, and no proposal of its own', () => {
  const members = sketchMembers([leader, follower, follower, { zxid: 5 }]);
  const [leaders, own, earlier, older] = members.map(({ data }) => data.files) as [
    DataFiles,
    DataFiles,
    DataFiles,
    DataFiles,
  ];
  const situation = sampleSituation(members.slice(0, 2), {
    earlier: { copies: [earlier, older], discrepancies: [] },
  });
  const none = { transactions: 0, writes: 0, isContinuation: true, isDiverged: false };
  const proposed = { ...none, proposals: { from: 10, to: 11 } };
  const verdictIf = (files: DataFiles, ...lacks: Parameters<DataFiles['lacks']['set']>) => {
    files.lacks.set(...lacks);
    return String(verdictText(situation, canRestart));
  };
  expect(verdictIf(own, earlier, proposed)).toMatch(/^Verified/);
  expect(verdictIf(own, earlier, { ...none, transactions: 1, writes: 1 })).toMatch(/^Not/);
  expect(verdictIf(leaders, earlier, { ...none, transactions: 1, writes: 1 })).toMatch(/^Verified/);
  expect(verdictIf(leaders, own, proposed)).toMatch(/^Not/);
});
