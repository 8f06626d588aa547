// @module-tag slow-file
import { beforeEach, describe, expect, it } from 'vitest';
import type { MemberReport } from '#api/ensemble/ensemble.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { RecordedState, RecordingPart } from '#api/history/recording.ts';
import { FakeSupervisor } from '#app/testing/fake-supervisor.ts';
import { emptyMember, emptyReport } from '#app/testing/idle-ensemble.ts';
import { applyJsonDiff, type JsonDiff } from '#base/json-diff.ts';
import { EnsembleRecorder, liveRecordingLimits } from './recorder.ts';

const noonMs = 1_800_000_000_000;
let supervisor: FakeSupervisor;
let recorder: EnsembleRecorder;

beforeEach(() => {
  supervisor = new FakeSupervisor();
  recorder = new EnsembleRecorder(supervisor, liveRecordingLimits);
});

/** Records a report from member 1 at `atMs` after noon. */
function report(atMs: number, change: Partial<MemberReport> = {}): void {
  const member = { ...emptyMember, report: { ...emptyReport, ...change }, reportedAtMs: noonMs + atMs };
  supervisor.change({ members: [member] });
  recorder.capture(noonMs + atMs);
}

function statesOf({ first, changes }: RecordingPart): readonly (readonly [number, RecordedState])[] {
  let state = first;
  return changes.map(({ atMs, change }) => {
    state = applyJsonDiff(state, change as JsonDiff) as RecordedState;
    return [atMs - noonMs, state] as const;
  });
}

async function readPart(number: number): Promise<RecordingPart> {
  const part = await recorder.read(number);
  if (part === null) throw new Error(`there is no part ${number}`);
  return part;
}

const timeRanges = () => recorder.outline().parts.map(({ fromMs, toMs }) => [fromMs - noonMs, toMs - noonMs]);

describe('recorded content', () => {
  it('includes every step of an election that lasts milliseconds', async () => {
    report(0, { role: 'follower', term: 3 });
    report(1, { role: 'preCandidate', term: 3 });
    report(4, { role: 'candidate', term: 4, votedFor: 1 });
    report(9, { role: 'leader', term: 4, votedFor: 1, leader: 1 });
    const transitions = statesOf(await readPart(1)).map(([atMs, { ensemble }]) => {
      const { role, term } = ensemble.members[0]?.report ?? emptyReport;
      return [atMs, role, term];
    });
    expect(transitions).toEqual([
      [1, 'preCandidate', 3],
      [4, 'candidate', 4],
      [9, 'leader', 4],
    ]);
  });

  it('throttles gauges but records log progress immediately', async () => {
    for (let atMs = 0; atMs <= 2_000; atMs += 200) report(atMs, { memoryBytes: atMs, cpuMs: atMs });
    const idle = statesOf(await readPart(1)).map(([atMs]) => atMs);
    expect(idle).toEqual([800, 1_600]);
    report(2_200, { memoryBytes: 9, commit: 7 });
    const [, last] = statesOf(await readPart(1)).at(-1) ?? [];
    expect(last?.ensemble.members[0]?.report).toMatchObject({ commit: 7, memoryBytes: 1_600 });
  });

  it('extends the time range without adding changes while idle', async () => {
    report(0);
    for (let atMs = 250; atMs <= 10_000; atMs += 250) recorder.capture(noonMs + atMs);
    expect((await readPart(1)).changes).toEqual([]);
    expect(timeRanges()).toEqual([[0, 10_000]]);
  });

  it('includes events', async () => {
    const source = {
      view: () => supervisor.view(),
      onChange: () => () => undefined,
      onEvent: (listener: (event: EnsembleEvent) => void) =>
        supervisor.onEvent((event) => listener({ ...event, atMs: Date.now() })),
      workload: supervisor.workload,
    };
    recorder = new EnsembleRecorder(source, liveRecordingLimits);
    recorder.start();
    supervisor.emitEvents(2);
    const [part] = recorder.outline().parts;
    expect((await readPart(part?.part ?? 0)).events.map(({ sequence }) => sequence)).toEqual([1, 2]);
    expect(recorder.outline().events.map(({ kind }) => kind)).toEqual(['healed', 'healed']);
    await recorder.close();
  });
});

describe('retention', () => {
  const passMinutes = (minutes: number) => {
    for (let atMs = 0; atMs <= minutes * 60_000; atMs += 1_000) report(atMs, { commit: atMs });
  };

  it('keeps the last 30 minutes', async () => {
    passMinutes(40);
    await expect.poll(() => timeRanges()[0]?.[0]).toBeGreaterThanOrEqual(9 * 60_000);
    expect(timeRanges()[0]?.[0]).toBeLessThanOrEqual(10 * 60_000);
    expect([recorder.outline().begins, await recorder.read(1)]).toEqual(['room', null]);
  });

  it('drops the oldest parts above the size limit', async () => {
    recorder = new EnsembleRecorder(supervisor, { ...liveRecordingLimits, bytesMax: 20_000 });
    passMinutes(20);
    const { parts } = await recorder.finish();
    const bytes = parts.reduce((sum, { content }) => sum + content.length, 0);
    expect(bytes).toBeLessThanOrEqual(20_000);
    expect(parts.length).toBeGreaterThan(1);
  });

  it('splits rapid changes into parts that fit in a message', async () => {
    for (let atMs = 0; atMs < 20_000; atMs += 2) report(atMs, { commit: atMs, last: atMs * 3 });
    expect(timeRanges().length).toBeGreaterThan(1);
    for (const { part } of recorder.outline().parts)
      expect(JSON.stringify(await readPart(part)).length).toBeLessThan(512 * 1024);
  });
});

describe('time', () => {
  it('leaves a gap after system sleep', () => {
    report(0);
    report(1_000);
    report(61_000);
    report(62_000);
    expect(timeRanges()).toEqual([
      [0, 1_000],
      [61_000, 62_000],
    ]);
  });

  it('restarts the recording when the clock is set back', () => {
    report(3_600_000);
    report(3_601_000);
    report(0);
    report(500);
    expect([timeRanges(), recorder.outline().begins]).toEqual([[[0, 500]], 'clock']);
  });

  it('stays monotonic during small clock corrections', async () => {
    report(1_000);
    report(2_000, { term: 8 });
    report(1_990, { term: 9 });
    expect(statesOf(await readPart(1)).map(([atMs]) => atMs)).toEqual([2_000, 2_000]);
  });
});
