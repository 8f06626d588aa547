/** The lanes of a report, with the incident as the drill tells it. The faults that staged it can look like another one. */
import type { DrillReport } from '#api/drills/drill-report.ts';
import { textIn } from '#api/drills/drills.ts';
import type { LaneMark } from '#api/history/timeline.ts';
import { toWallTime } from '../sleep.ts';

/** The ensemble observes a step of the injection at most this much later. */
const observedMsMax = 5_000;

export function storyLanes(report: DrillReport, language: 'en' | 'zh'): DrillReport['lanes'] {
  const { lanes, injected, injectedAtMs, actions, sleeps = [] } = report;
  if (lanes === undefined || injectedAtMs === null) return lanes;
  const wallMs = (atMs: number) => toWallTime(injectedAtMs + atMs, sleeps);
  const story = injected
    .filter(({ decoy }) => !decoy)
    .map(({ atMs, what, members }) => {
      const text = textIn(what, language).replaceAll('`', '').trim();
      return {
        kind: 'fault',
        atMs: wallMs(atMs),
        members,
        label: text.slice(0, -1),
        text,
        by: null,
      } as const;
    });
  const lastMs = story.at(-1)?.atMs;
  // A step without a name is described by its command, which is not a sentence.
  if (lastMs === undefined || !story.every(({ text }) => /[.。]$/.test(text))) return lanes;
  const firstActionMs = wallMs(actions.find(({ atMs }) => atMs > 0)?.atMs ?? Number.MAX_SAFE_INTEGER);
  const untilMs = Math.min(lastMs + observedMsMax, Math.max(lastMs, firstActionMs));
  const isStaging = ({ kind, atMs }: LaneMark) => (kind === 'fault' || kind === 'repair') && atMs < untilMs;
  return {
    ...lanes,
    marks: [...lanes.marks.filter((mark) => !isStaging(mark)), ...story].sort((a, b) => a.atMs - b.atMs),
  };
}
