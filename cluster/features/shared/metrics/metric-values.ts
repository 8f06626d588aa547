/** Derives metric values from member reports and workload statistics. */

import type { EngineName } from '#api/engine/engines.ts';
import { entriesBetween, reportedValue } from '#api/engine/reported-values.ts';
import type { MemberReport, MemberView } from '#api/ensemble/ensemble.ts';
import type { Lag } from '#api/ensemble/lag.ts';
import type { ClientMetric, MemberMetric } from '#api/history/metrics.ts';
import type { WorkloadSecond } from '#api/workload/workload.ts';
import type { MetricValue } from './series.ts';

/** Older reports are stale. Members report five times per second. */
const reportAgeMsMax = 2_000;

export interface TimedReport {
  readonly report: MemberReport;
  readonly atMs: number;
}

/** Returns null if the member is not running or its report is stale. */
export function freshReport(
  { process, report, reportedAtMs }: MemberView,
  nowMs: number,
): TimedReport | null {
  const isFresh = reportedAtMs !== null && nowMs - reportedAtMs < reportAgeMsMax;
  return process.kind === 'up' && report !== null && isFresh ? { report, atMs: reportedAtMs } : null;
}

export function memberMetricValues(
  member: number,
  sample: {
    readonly engine: EngineName;
    readonly now: TimedReport;
    readonly before: TimedReport | null;
    readonly lag: Lag | null;
    readonly loopLagMs: number;
  },
): readonly MetricValue[] {
  const { engine, now, lag, loopLagMs } = sample;
  const value = <Field extends keyof MemberReport>(field: Field) => reportedValue(engine, now.report, field);
  // A restarted member has only the state of its snapshot until it serves again.
  const stored = (field: 'sessions' | 'znodes') => (now.report.serving ? value(field) : null);
  const values: Readonly<Record<MemberMetric, number | null>> = {
    requests: value('requestsPerSecond'),
    packets: null,
    entries: rate('applied', sample),
    readP50: value('readTimes')?.p50Ms ?? null,
    readP99: value('readTimes')?.p99Ms ?? null,
    readP999: value('readTimes')?.p999Ms ?? null,
    writeP50: value('writeTimes')?.p50Ms ?? null,
    writeP99: value('writeTimes')?.p99Ms ?? null,
    writeP999: value('writeTimes')?.p999Ms ?? null,
    fsyncTypical: value('fsyncTypicalMs'),
    fsyncP99: value('fsyncP99Ms'),
    outstanding: value('outstanding'),
    unanswered: value('unanswered'),
    term: value('term'),
    lag: lag?.count ?? null,
    connections: value('connections'),
    sessions: stored('sessions'),
    watches: value('watches'),
    znodes: stored('znodes'),
    bytesIn: rate('receivedBytes', sample),
    bytesOut: rate('sentBytes', sample),
    logBytes: value('logBytes'),
    cpu: percentOf(rate('cpuMs', sample)),
    memory: value('memoryBytes'),
    loopLag: value('loopLagMs') === null ? null : loopLagMs,
  };
  return toMetricValues(member, values);
}

export function clientMetricValues({ writes, reads }: WorkloadSecond): readonly MetricValue[] {
  const values: Readonly<Record<ClientMetric, number | null>> = {
    clientWrites: writes.ok,
    clientReads: reads.ok,
    clientFailures: writes.failed + writes.unknown + reads.failed + reads.unknown,
    clientWriteP50: writes.p50Ms,
    clientWriteP99: writes.p99Ms,
    clientWriteP999: writes.p999Ms,
    clientReadP50: reads.p50Ms,
    clientReadP99: reads.p99Ms,
    clientReadP999: reads.p999Ms,
  };
  return toMetricValues(null, values);
}

/** Per-second rate of a counter. Null without a previous report or after a counter reset. */
function rate(
  counter: 'applied' | 'receivedBytes' | 'sentBytes' | 'cpuMs',
  { engine, now, before }: Parameters<typeof memberMetricValues>[1],
): number | null {
  if (before === null || before.report.life !== now.report.life) return null;
  const from = reportedValue(engine, before.report, counter);
  const to = reportedValue(engine, now.report, counter);
  if (from === null || to === null) return null;
  const increase = counter === 'applied' ? entriesBetween(engine, from, to) : to - from;
  const elapsedMs = now.atMs - before.atMs;
  return increase === null || increase < 0 || elapsedMs <= 0 ? null : (increase * 1_000) / elapsedMs;
}

function percentOf(msPerSecond: number | null): number | null {
  return msPerSecond === null ? null : msPerSecond / 10;
}

function toMetricValues(
  member: number | null,
  values: Readonly<Record<string, number | null>> &
    Readonly<Partial<Record<MetricValue['metric'], number | null>>>,
): readonly MetricValue[] {
  const metrics = Object.keys(values) as MetricValue['metric'][];
  return metrics.flatMap((metric) => {
    const value = values[metric] ?? null;
    return value === null ? [] : [{ member, metric, value }];
  });
}
