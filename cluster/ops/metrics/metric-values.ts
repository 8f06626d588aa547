/** Derives metric values from member reports and workload statistics. */
import type { EnsembleView, MemberReport, MemberView } from '../../api/ensemble.ts';
import type { ClientMetric, MemberMetric } from '../../api/metrics.ts';
import type { WorkloadSecond } from '../../api/workload.ts';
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

export function highestCommit({ members }: EnsembleView): number {
  return Math.max(0, ...members.map(({ report }) => report?.commit ?? 0));
}

export function memberMetricValues(
  member: number,
  sample: {
    readonly now: TimedReport;
    readonly before: TimedReport | null;
    readonly commit: number;
    readonly loopLagMs: number;
  },
): readonly MetricValue[] {
  const { now, before, commit, loopLagMs } = sample;
  const { report } = now;
  const values: Readonly<Record<MemberMetric, number | null>> = {
    requests: report.requestsPerSecond,
    entries: rate('applied', now, before),
    readP50: report.readTimes?.p50Ms ?? null,
    readP99: report.readTimes?.p99Ms ?? null,
    readP999: report.readTimes?.p999Ms ?? null,
    writeP50: report.writeTimes?.p50Ms ?? null,
    writeP99: report.writeTimes?.p99Ms ?? null,
    writeP999: report.writeTimes?.p999Ms ?? null,
    fsyncTypical: report.fsyncTypicalMs,
    fsyncP99: report.fsyncP99Ms,
    outstanding: report.outstanding,
    unanswered: report.unanswered,
    term: report.term,
    lag: Math.max(0, commit - report.applied),
    connections: report.connections,
    sessions: report.sessions,
    watches: report.watches,
    znodes: report.znodes,
    bytesIn: rate('receivedBytes', now, before),
    bytesOut: rate('sentBytes', now, before),
    logBytes: report.logBytes,
    cpu: percentOf(rate('cpuMs', now, before)),
    memory: report.memoryBytes,
    loopLag: loopLagMs,
  };
  return toMetricValues(member, values);
}

export function clientMetricValues({ writes, reads }: WorkloadSecond): readonly MetricValue[] {
  const values: Readonly<Record<ClientMetric, number | null>> = {
    clientWrites: writes.ok,
    clientReads: reads.ok,
    clientTroubles: writes.failed + writes.unknown + reads.failed + reads.unknown,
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
  now: TimedReport,
  before: TimedReport | null,
): number | null {
  if (before === null || before.report.life !== now.report.life) return null;
  const increase = now.report[counter] - before.report[counter];
  const elapsedMs = now.atMs - before.atMs;
  return increase < 0 || elapsedMs <= 0 ? null : (increase * 1_000) / elapsedMs;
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
