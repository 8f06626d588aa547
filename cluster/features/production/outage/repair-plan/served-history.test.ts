import { expect, it } from 'vitest';
import { olderDataLoss, openOlderData } from './older-data.ts';
import type { ReachedZxid, ServedState } from './reached-zxid.ts';
import type { RepairSituation } from './situation.ts';
import { type Sketch, sampleFiles, sampleSituation, sketchMembers } from './testing/sample-situation.ts';
import { verificationFailures } from './verification.ts';

const [first, second] = [2 ** 32, 2 ** 33];
const [writtenAtMs, seenAtMs, laterMs] = [100_000, 200_000, 300_000];

/** The connection has seen 358 znodes at the twentieth transaction. */
const seen = (served: Partial<ServedState> = {}, rest: Partial<ReachedZxid> = {}): ReachedZxid => ({
  kind: 'connection',
  zxid: first + 20,
  atMs: seenAtMs,
  source: 'orders',
  isResynchronized: false,
  served: { znodes: 358, stamp: { zxid: first + 15, timeMs: writtenAtMs }, isLost: false, ...served },
  ...rest,
});
const lost = seen({ isLost: true });
const run = (from: number, to: number, timeMs: number) => ({
  first: from,
  last: to,
  firstTimeMs: timeMs,
  lastTimeMs: timeMs,
});
type Run = ReturnType<typeof run>;
const files = (runs: readonly Run[], names: readonly string[] = []): Sketch => ({
  zxid: runs.at(-1)?.last ?? 0,
  epoch: 2,
  files: { runs, znodes: 4, listing: { names, checksums: {} } },
});

function situationOf(sign: ReachedZxid, data: Sketch, rest: Partial<RepairSituation> = {}) {
  const member = { ...data, state: 'serving', reached: [sign] } as const;
  return sampleSituation(sketchMembers([{ ...member, isLeader: true }, member, member]), rest);
}

const own = files([run(first + 1, first + 30, writtenAtMs), run(second + 1, second + 3, laterMs)]);
const emptied = files([run(first + 1, first + 3, laterMs)]);
const purged = files([run(second + 50, second + 60, laterMs)], ['snapshot.200000031']);

it.each<[string, ReachedZxid, Sketch]>([
  ['end earlier, although their epoch is later', seen(), emptied],
  ['are empty', seen(), files([])],
  ['have reached the same zxid again', seen(), files([run(first + 1, first + 90, laterMs)])],
  [
    'have reached it again, without a sample',
    seen({ isLost: true, stamp: null }),
    files([run(first + 1, first + 90, laterMs)]),
  ],
  [
    'continue an old copy in a later epoch',
    seen(),
    files([run(first + 1, first + 17, writtenAtMs), run(second + 1, second + 90, laterMs)]),
  ],
  [
    'continue an old snapshot in a later epoch',
    seen(),
    files([run(second + 1, second + 90, laterMs)], ['snapshot.100000009']),
  ],
  ['cannot disprove a loss that the connection has found', lost, purged],
])('does not verify files that %s', (_, sign, data) => {
  expect(String(verificationFailures(situationOf(sign, data)))).toMatch(
    /lost data.*orders saw 358 znodes at zxid 0x100000014.*hold 5 znodes/,
  );
});

it.each<[string, ReachedZxid, Sketch, Partial<RepairSituation>?]>([
  ['have the transaction', seen(), own],
  ['have it again after a loss', lost, own],
  ['have been purged since', seen(), purged],
  [
    'got it in a snapshot from a leader',
    seen(),
    files([run(first + 1, first + 9, 1), run(second + 1, second + 3, laterMs)], ['snapshot.100000020']),
  ],
  ['lack only what a person has given up', lost, emptied, { givenUp: [{ from: first + 4, to: first + 20 }] }],
])('finds no loss in files that %s', (_, sign, data, rest) => {
  expect(olderDataLoss(situationOf(sign, data, rest))).toBeUndefined();
});

it('finds the history in a backup only if that reaches the zxid', () => {
  const withBackup = (zxid: number) => {
    const copies = [sampleFiles(zxid, 1, { hasLogs: false })];
    return openOlderData(situationOf(lost, emptied, { earlier: { copies, discrepancies: [] } }));
  };
  expect([withBackup(first + 20), withBackup(first + 19)]).toEqual([undefined, expect.anything()]);
});

it('reports a loss that the connection has found, even if a server is unknown', () => {
  const lossOf = (sign: ReachedZxid) =>
    openOlderData(sampleSituation(sketchMembers([{ ...emptied, reached: [sign] }, {}, {}])));
  expect([lossOf(seen()), lossOf(lost)]).toEqual([undefined, expect.anything()]);
});

it('ends the loss with a decision in the incident or on the connection, and still names it', () => {
  const { id = '' } = openOlderData(situationOf(lost, emptied)) ?? {};
  const accepted = [
    situationOf(lost, emptied, { confirmed: [id] }),
    situationOf({ ...lost, isAccepted: true }, emptied),
  ];
  expect(accepted.map(verificationFailures)).toEqual([[], []]);
  for (const situation of accepted) expect(String(olderDataLoss(situation)?.texts)).toContain('358 znodes');
  const again = situationOf({ ...lost, atMs: seenAtMs + 1 }, emptied, { confirmed: [id] });
  expect(openOlderData(again)).toBeDefined();
});

it('does not ask again about a refused client after the connection has accepted another loss', () => {
  const refusal = {
    kind: 'client',
    zxid: 6 * first + 9,
    atMs: null,
    source: '',
    isResynchronized: false,
  } as const;
  const { covers = [] } = olderDataLoss(situationOf({ ...refusal, isAccepted: true }, emptied)) ?? {};
  expect(openOlderData(situationOf(refusal, emptied))).toBeDefined();
  expect(openOlderData(situationOf(refusal, emptied, { confirmed: covers }))).toBeUndefined();
});
