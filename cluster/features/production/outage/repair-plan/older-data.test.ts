import { describe, expect, it } from 'vitest';
import { chooseRepair } from './choose-repair.ts';
import { olderDataLoss, openOlderData } from './older-data.ts';
import type { ReachedZxid } from './reached-zxid.ts';
import type { RepairSituation } from './situation.ts';
import { type Sketch, sampleFiles, sampleSituation, sketchMembers } from './testing/sample-situation.ts';
import { verdictText, verificationFailures } from './verification.ts';

const [first, second] = [2 ** 32, 2 ** 33];
const stale = { zxid: first + 9 };
const [follower, leader] = [
  { ...stale, state: 'serving' },
  { ...stale, state: 'serving', isLeader: true },
] as const;
const sign = (zxid: number, rest: Partial<ReachedZxid> = {}): ReachedZxid => ({
  kind: 'log',
  zxid,
  atMs: 1,
  source: 'zookeeper.log',
  isResynchronized: false,
  ...rest,
});
const later = { reached: [sign(first + 20)] };
const refusal = (zxid: number) => ({ reached: [sign(zxid, { kind: 'client', atMs: null })] });
const resynchronized = { reached: [sign(first + 20, { isResynchronized: true })] };
const situationOf = (sketches: readonly Sketch[], rest: Partial<RepairSituation> = {}) =>
  sampleSituation(sketchMembers(sketches), rest);
const withSign = [{ ...stale, ...later }, stale, stale];

it.each<[string, readonly Sketch[], string]>([
  ['its log', withSign, 'According to zookeeper.log, that server had reached zxid 0x100000014'],
  ['a refused client', [follower, { ...leader, ...refusal(first + 20) }], 'had seen zxid 0x100000014'],
  [
    'a client of a later epoch',
    [{ ...follower, ...refusal(second + 1) }, leader],
    'had seen zxid 0x200000001',
  ],
  ['a refusal before the stop', [{ ...stale, ...refusal(first + 20) }, stale], 'had seen zxid 0x100000014'],
  ['a collection', [{ ...stale, reached: [sign(first + 20, { kind: 'collection' })] }], 'earlier collection'],
  ['a log beside a leader', [{ ...stale, ...later }, leader, {}], '0x100000014'],
  [
    'the highest of several signs',
    [{ ...stale, reached: [sign(first + 30), sign(first + 20)] }],
    '0x10000001e',
  ],
  [
    'the logs of a resynchronized majority',
    [{ ...follower, ...resynchronized }, { ...follower, ...resynchronized }, leader],
    '0x100000014',
  ],
])('finds data that is older than %s, and gives both figures', (_, sketches, text) => {
  const { texts, remedy } = openOlderData(situationOf(sketches)) ?? {};
  expect(String(texts)).toContain(text);
  expect(`${texts} ${remedy}`).toMatch(/end at 0x100000009\. .* mounted at \/data, \/logs,/);
  expect(String(remedy).includes('restart the clients')).toBe(text.startsWith('had seen'));
});

it.each<[string, readonly Sketch[], Partial<RepairSituation>?]>([
  ['the last transaction of the files', [{ ...stale, reached: [sign(first + 9)] }]],
  ['a transaction that another server has', [{ ...stale, ...later }, { zxid: first + 20 }]],
  [
    'a proposal that a later leader has truncated',
    [
      { ...stale, ...later },
      { ...stale, epoch: 2 },
    ],
  ],
  ['the start of an epoch', [{ ...stale, reached: [sign(second)] }]],
  [
    'a file that exists',
    [{ ...stale, ...later, files: { listing: { names: ['log.100000014'], checksums: {} } } }],
  ],
  [
    'a transaction in a memory',
    [
      { ...stale, ...later },
      { ...stale, memoryZxid: first + 20 },
    ],
  ],
  ['a server whose data is unknown', [{ ...stale, ...later }, {}]],
  [
    'a leader whose data is unknown',
    [
      { ...stale, ...later },
      { state: 'serving', isLeader: true },
    ],
  ],
  ['one server that was resynchronized', [{ ...follower, ...resynchronized }, follower, leader]],
  ['a follower that lags', [{ ...follower, ...refusal(first + 20) }, leader]],
  ['an earlier copy', withSign, { earlier: { copies: [sampleFiles(first + 20, 1)], discrepancies: [] } }],
  [
    'a loss that the verification reports',
    withSign,
    { earlier: { copies: [], discrepancies: [{ kind: 'served', zxid: first + 20, what: '' }] } },
  ],
  ['transactions that were given up', withSign, { givenUp: [{ from: first + 10, to: first + 20 }] }],
  [
    'a refusal after an accepted loss',
    [{ ...leader, ...refusal(first + 20) }],
    { givenUp: [{ from: 1, to: 1 }] },
  ],
])('raises no alarm for %s', (_, sketches, rest) => {
  expect(olderDataLoss(situationOf(sketches, rest))).toBeUndefined();
});

describe('a repair', () => {
  const startsOf = ({ actions }: { readonly actions: readonly { readonly kind: string }[] }) =>
    actions.filter(({ kind }) => kind === 'start').length;

  it('starts nothing until the loss is confirmed, and then records it', async () => {
    const blocked = await chooseRepair(situationOf(withSign, { confirmed: ['other'] }));
    expect([blocked.kind, blocked.decision, startsOf(blocked)]).toEqual(['blocked', 'olderData', 0]);
    const accepted = await chooseRepair(situationOf(withSign, { confirmed: [blocked.confirm ?? ''] }));
    expect([startsOf(accepted), accepted.givenUp]).toEqual([3, [{ from: first + 10, to: first + 20 }]]);
  });

  it('asks once if it has a loss of its own', async () => {
    const sketches = [{ ...stale, ...later }, { zxid: 0 }, { zxid: 0 }];
    const { loss, confirm } = await chooseRepair(situationOf(sketches));
    expect(String(loss?.texts)).toMatch(/older than the log.*majority of the voters has no data/);
    const accepted = await chooseRepair(situationOf(sketches, { confirmed: [confirm ?? ''] }));
    expect([startsOf(accepted), accepted.givenUp.length]).toEqual([3, 1]);
    expect(openOlderData(situationOf(sketches, { confirmed: accepted.confirmed }))).toBeUndefined();
  });

  it('includes the loss in the consent to a stop of all servers', async () => {
    const { decision, loss } = await chooseRepair(situationOf([{ ...leader, ...later }, leader, follower]));
    expect([decision, String(loss?.texts[0])]).toEqual([
      'stopSplitBrain',
      expect.stringContaining('older than the log'),
    ]);
    expect(String(loss?.remedy)).toContain('not mounted');
  });

  it('does not offer the loss instead of an obstacle, or before a step that starts nothing', async () => {
    const empty = await chooseRepair(situationOf([{ zxid: 0, ...later }, { zxid: 0 }, { zxid: 0 }]));
    expect([empty.decision, empty.confirm]).toEqual(['noTransactions', null]);
    const swapped = { ...stale, ...later, files: { misplaced: ['logs', 'snapshots'] } } as const;
    expect((await chooseRepair(situationOf([swapped, stale, stale]))).decision).toBe('wrongFolders');
  });
});

it('does not verify serving servers until the loss is confirmed, and then names it', () => {
  const sketches = [follower, follower, { ...leader, ...later }];
  expect(String(verificationFailures(situationOf(sketches)))).toContain('older than the log');
  const confirmed = [olderDataLoss(situationOf(sketches))?.id ?? ''];
  const verdict = verdictText(situationOf(sketches, { confirmed }), { canRestart: true, texts: [] });
  expect(String(verdict)).toMatch(/^Verified.*except for the following\. The data is older/);
});

it('keeps a confirmation while the servers write and refuse clients, but not after another loss', () => {
  const confirmed = olderDataLoss(situationOf([{ ...stale, ...later }]))?.covers ?? [];
  const isOpen = (...added: readonly ReachedZxid[]) =>
    openOlderData(
      situationOf([{ zxid: first + 12, reached: [...added, ...later.reached] }], { confirmed }),
    ) !== undefined;
  expect([
    isOpen(),
    isOpen(...refusal(first + 30).reached),
    isOpen(sign(first + 15, { atMs: 2 })),
    isOpen(sign(first + 15, { kind: 'collection' })),
  ]).toEqual([false, false, true, true]);
});
