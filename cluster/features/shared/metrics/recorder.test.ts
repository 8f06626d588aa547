import { afterEach, beforeEach, expect, it } from 'vitest';
import type { MemberReport, ProcessState } from '#api/ensemble/ensemble.ts';
import type { MetricUpdate } from '#api/history/metrics.ts';
import { FakeSupervisor } from '#app/testing/fake-supervisor.ts';
import { emptyMember, emptyReport } from '#app/testing/idle-ensemble.ts';
import { openMetricsFeed } from './feed.ts';
import { MetricRecorder } from './recorder.ts';

let supervisor: FakeSupervisor;
let recorder: MetricRecorder;

beforeEach(() => {
  supervisor = new FakeSupervisor();
  recorder = new MetricRecorder(supervisor, () => ({ byOperation: new Map(), byError: new Map() }));
});
afterEach(() => recorder.close());

/** Takes a sample at `second` with this report from member 1. */
function measure(second: number, change: Partial<MemberReport>, process: ProcessState = emptyMember.process) {
  const member = {
    ...emptyMember,
    process,
    report: { ...emptyReport, ...change },
    reportedAtMs: second * 1_000,
  };
  supervisor.change({ members: [member] });
  recorder.sample(second * 1_000);
}

function valuesOf(metric: string, series = recorder.seconds) {
  const { columns } = series.block({ from: 0, to: series.count });
  return columns.find((column) => column.metric === metric)?.values;
}

it('derives rates from counters, except across a restart', () => {
  measure(1, { life: 1, receivedBytes: 1_000, cpuMs: 100 });
  measure(2, { life: 1, receivedBytes: 3_000, cpuMs: 350 });
  measure(3, { life: 2, receivedBytes: 9_000, cpuMs: 9_000 });
  measure(4, { life: 2, receivedBytes: 9_500, cpuMs: 9_000 });
  expect(valuesOf('bytesIn')).toEqual([null, 2_000, null, 500]);
  expect(valuesOf('cpu')).toEqual([null, 25, null, 0]);
});

it('records nothing that ZooKeeper does not report, and no rate across epochs', () => {
  supervisor.change({ engine: 'zookeeper' });
  measure(1, { serving: true, applied: 0x1_0000_0005, sessions: 4 });
  measure(2, { serving: true, applied: 0x1_0000_0009, sessions: 4 });
  measure(3, { serving: true, applied: 0x2_0000_0001, sessions: 4 });
  measure(4, { serving: false, applied: 0x2_0000_0001, sessions: 0 });
  expect(valuesOf('entries')).toEqual([null, 4, null, null]);
  expect(valuesOf('sessions')).toEqual([4, 4, 4, null]);
  expect(['memory', 'cpu', 'loopLag', 'logBytes'].flatMap((metric) => valuesOf(metric) ?? [])).toEqual([]);
});

it('records no values for a paused or unresponsive member', () => {
  measure(1, { znodes: 5 });
  measure(2, { znodes: 5 }, { kind: 'paused', pid: 1 });
  measure(3, { znodes: 6 });
  recorder.sample(60_000);
  expect(valuesOf('znodes')).toEqual([5, null, 6, null, null]);
});

it('downsamples 30 seconds to the mean, or the maximum for tail latencies', () => {
  for (let second = 1; second <= 30; second += 1) {
    measure(second, { znodes: second <= 15 ? 10 : 20, fsyncP99Ms: second === 7 ? 900 : 1 });
  }
  expect(valuesOf('znodes', recorder.coarse)).toEqual([15]);
  expect(valuesOf('fsyncP99', recorder.coarse)).toEqual([900]);
});

it('sends recent samples first, then backfills and streams new samples', async () => {
  for (let second = 1; second <= 700; second += 1) measure(second, { znodes: second });
  const sent: MetricUpdate[] = [];
  const receive = (content: { readonly view: string; readonly metrics?: MetricUpdate }) => {
    if (content.metrics !== undefined) sent.push(content.metrics);
    return true;
  };
  const feed = openMetricsFeed(recorder, { snapshot: receive, delta: receive, error: () => true });
  const timeRanges = () =>
    sent.flatMap(({ blocks }) =>
      blocks.map(({ stepMs, timesMs }) => [
        stepMs / 1_000,
        ...[timesMs[0], timesMs.at(-1)].map((ms) => (ms ?? 0) / 1_000),
      ]),
    );
  expect(timeRanges()).toEqual([[1, 401, 700]]);
  await expect.poll(timeRanges).toEqual([
    [1, 401, 700],
    [1, 101, 400],
    [1, 1, 100],
    [30, 30, 690],
  ]);
  measure(701, { znodes: 1 });
  expect(timeRanges().at(-1)).toEqual([1, 701, 701]);
  feed.stop();
});
