/** Formats a workload's per-second samples, status and verdict. */

import {
  type ApplicationProcessState,
  type ApplicationView,
  applicationTitles,
} from '#api/workload/applications.ts';
import {
  type GameDayReport,
  lostTotal,
  type WorkloadSecond,
  type WorkloadVerdict,
  type WorkloadView,
} from '#api/workload/workload.ts';
import { durationText } from '#base/duration-text.ts';
import { countText } from '../shared/count-text.ts';
import { muster, shown } from '../shared/wording.ts';

const maxListedLosses = 10;
const maxListedSeconds = 10;

const clockTime = (atMs: number): string => new Date(atMs).toTimeString().slice(0, 8);

const columns = (cells: readonly string[]): string =>
  cells.map((cell, index) => (index === 0 ? cell.padEnd(8) : cell.padStart(8))).join(' ');

export const secondsHeading = columns([
  'time',
  'writes',
  'p99 ms',
  'reads',
  'p99 ms',
  'failed',
  'unknown',
  'gap ms',
  'probe',
]);

export function secondLine(second: WorkloadSecond): string {
  const { atMs, writes, reads, probe, gap, expiredSessions, skipped } = second;
  const ms = (value: number | null) => (value === null ? '-' : value.toFixed(1));
  const cells = [
    clockTime(atMs),
    String(writes.ok),
    ms(writes.p99Ms),
    String(reads.ok),
    ms(reads.p99Ms),
    String(writes.failed + reads.failed),
    String(writes.unknown + reads.unknown),
    String(gap.toMs - gap.fromMs),
    probe,
  ];
  const notes = [
    ...(expiredSessions > 0 ? [`  ${expiredSessions} sessions expired`] : []),
    ...(skipped > 0 ? [`  ${skipped} operations skipped: the clients stalled`] : []),
  ];
  return [columns(cells), ...notes].join('');
}

const stateText = (state: ApplicationProcessState) => state.replace(/[A-Z]/g, ' $&').toLowerCase();

function activeText({ name, active }: ApplicationView): string {
  return `${name === 'kafka' ? 'Controller' : 'Active NameNode'}: ${active ?? 'none known'}.`;
}

export function applicationLine(view: ApplicationView): string {
  return `${activeText(view)} ${view.processes.map(({ name, state }) => `${name} ${stateText(state)}`).join(', ')}`;
}

function applicationLines(view: ApplicationView): readonly string[] {
  const totals =
    view.name === 'kafka' ? `records acknowledged, ${view.consumed} consumed` : 'files acknowledged';
  const rows = view.processes.map(({ name, state, pid, port }) => [
    name,
    stateText(state),
    pid ?? '-',
    port === null ? '-' : `127.0.0.1:${port}`,
  ]);
  return [
    `${applicationTitles[view.name]}: ${view.acknowledged} ${totals}. ${activeText(view)}`,
    ...[['process', 'state', 'pid', 'address'], ...rows].map((cells) =>
      cells
        .map((cell) => String(cell).padEnd(13))
        .join('')
        .trimEnd(),
    ),
    '',
  ];
}

export function statusText(view: WorkloadView): string {
  const { state, problem, request, totals, seconds, servers, historyFile } = view;
  if (request === null) return `No workload has run on this instance. Start one: ${muster()} workload start`;
  const { acknowledged, unknown, refused, failed, reads } = totals;
  const { profile, clients, operationsPerSecond } = request;
  const title = state === 'off' ? 'Stopped' : `${state[0]?.toUpperCase()}${state.slice(1)}`;
  return [
    `${title}: profile ${profile}, ${clients} clients, ${operationsPerSecond} operations per second.`,
    ...(problem === null ? [] : [`  ${shown(problem)}`]),
    `${acknowledged} writes acknowledged, ${unknown} of unknown outcome, ${failed} failed, ` +
      `${refused - failed} expected conflicts; ${reads} reads.`,
    '',
    ...(view.application ? applicationLines(view.application) : []),
    secondsHeading,
    ...seconds.slice(-maxListedSeconds).map(secondLine),
    '',
    `servers  ${servers ?? '-'}`,
    `history  ${historyFile}`,
    ...(view.application ? [`files    ${view.application.folder}`] : []),
    ...(view.gameDay ? ['', gameDayText(view.gameDay)] : []),
  ].join('\n');
}

/** Writes discarded by a recovery or restore also count as violations. */
function hasViolation(verdict: WorkloadVerdict): boolean {
  const { phantom, duplicate, broken, linearizability } = verdict;
  const lost = lostTotal(verdict) + (verdict.application?.lostCount ?? 0);
  return lost + phantom + duplicate + broken.length > 0 || linearizability.verdict === 'illegal';
}

/** Decides the exit code: a guarantee was violated, or writes could not be verified. */
export function hasFailed(verdict: WorkloadVerdict): boolean {
  return hasViolation(verdict) || verdict.unjudged > 0 || verdict.application?.lostCount === null;
}

export function eventLine({ atMs, text }: Pick<GameDayReport['events'][number], 'atMs' | 'text'>): string {
  return `${clockTime(atMs)}  ${shown(text)}`;
}

export function gameDayText(report: GameDayReport): string {
  const { root, durationMs, downtimeMs, outageCount, outageMinMs, elections, verdict, reportFile } = report;
  const outages = report.outages.map(({ fromMs, toMs, isOngoing }) => ({
    atMs: fromMs,
    text: isOngoing
      ? `Ongoing outage, ${shown(durationText(toMs - fromMs))} so far`
      : `Outage of ${shown(durationText(toMs - fromMs))}`,
  }));
  const events = [...outages, ...report.events].sort((a, b) => a.atMs - b.atMs);
  return [
    `Game day under ${root}, ${shown(durationText(durationMs))}.`,
    `Downtime: ${shown(durationText(downtimeMs))} in ${countText(outageCount, 'outage')} of at least ${shown(durationText(outageMinMs))}.`,
    `Longest gap between acknowledged writes: ${shown(durationText(report.longestGapMs))}.`,
    `Elections: ${elections ?? 'unknown; add srvr to 4lw.commands.whitelist'}. Expired sessions: ${report.expiredSessions}.`,
    ...(verdict === null ? [] : [verdictText(verdict)]),
    ...[report.problem, report.leftover].flatMap((text) => (text === null ? [] : shown(text))),
    ...(events.length === 0 ? [] : ['', ...events.map(eventLine)]),
    ...(reportFile === null ? [] : ['', `Report: ${reportFile}`]),
  ].join('\n');
}

export function verdictText(verdict: WorkloadVerdict): string {
  const { unknown, resurrected, lost, lostCount, linearizability } = verdict;
  const { phantom, duplicate, broken, unread, application } = verdict;
  const traceless = lostTotal(verdict) - lostCount;
  const linearizable = { ok: 'yes', illegal: 'NO', unknown: 'unknown' }[linearizability.verdict];
  return [
    durabilityText(verdict),
    ...lost.slice(0, maxListedLosses).map(({ path, serial, zxid }) => `  ${path} (${serial}, zxid ${zxid})`),
    ...(lostCount > maxListedLosses ? [`  and ${lostCount - maxListedLosses} more`] : []),
    ...(traceless > 0
      ? [`  ${traceless} of the lost writes left no trace in the final tree, such as those to locks.`]
      : []),
    `${unknown} had an unknown outcome; ${resurrected} of those were applied.`,
    ...(phantom > 0 ? [`${phantom} PHANTOM values match no accepted write.`] : []),
    ...(duplicate > 0 ? [`${duplicate} writes were applied TWICE.`] : []),
    `Linearizable: ${linearizable}. ${shown(linearizability.summary)}`,
    ...broken.map((sentence) => `Violation: ${shown(sentence)}`),
    ...unread.map((member) => `Could not read: ${shown(member)}`),
    ...(application ? [application.summary, ...application.lost.map((id) => `  ${id}`)] : []),
  ]
    .map(shown)
    .join('\n');
}

function durabilityText(verdict: WorkloadVerdict): string {
  const { acknowledged, lostCount, lostByCut, unjudged } = verdict;
  const total = lostTotal(verdict);
  // The accounts have no cause for the further writes, so they share that of the others only if all have it.
  const byCut = lostByCut === lostCount && lostByCut > 0 ? total : lostByCut;
  const discarded = byCut > 0 ? `, ${byCut} of them discarded by a recovery or restore` : '';
  const lost = total === 0 ? 'none were lost' : `${total} were LOST${discarded}`;
  if (unjudged === 0) return `${acknowledged} writes were acknowledged; ${lost}.`;
  const rest = unjudged < acknowledged ? ` Of the rest, ${lost}.` : '';
  return `${acknowledged} writes were acknowledged; ${unjudged} could NOT BE VERIFIED.${rest}`;
}
