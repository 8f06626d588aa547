/** Formats drill times and scores for the terminal. */
import type { DrillReport } from '../../api/drill-report.ts';
import { textIn } from '../../api/drills.ts';
import { durationText } from '../../base/duration-text.ts';
import { reportKeyFigures } from '../../drill/report/header.ts';
import { reportLabels } from '../../drill/report/labels.ts';
import { wrap } from '../wrap.ts';

/** Formats as mm:ss. */
export function clockText(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1_000));
  const pad = (value: number) => String(value).padStart(2, '0');
  return `${pad(Math.floor(seconds / 60))}:${pad(seconds % 60)}`;
}

export function durationOrDash(ms: number | null): string {
  return ms === null ? '-' : String(durationText(ms));
}

export function ageText(atMs: number | null, nowMs: number): string {
  if (atMs === null) return 'never';
  const days = Math.floor((nowMs - atMs) / 86_400_000);
  return days <= 0 ? 'today' : days === 1 ? 'yesterday' : `${days} days ago`;
}

export function scoreText(report: DrillReport, width: number): string {
  const { result, score, problems } = report;
  const lines = [`${score.total} of 100: ${result}.`, ''];
  for (const { name, value, detail } of reportKeyFigures(report, reportLabels.en))
    lines.push(wrap(`${name.toLowerCase().padEnd(13)}${value.padStart(8)}  ${detail}`, { width, hang: 23 }));
  for (const { part, points, of, reasons } of score.parts) {
    lines.push('', `${part.padEnd(15)}${String(points).padStart(3)} of ${of}`);
    for (const reason of reasons) {
      const gained = `${reason.points}/${reason.of}`.padStart(7);
      lines.push(wrap(`${gained}  ${textIn(reason.why, 'en')}`, { width, hang: 9 }));
    }
  }
  if (score.unsafePoints > 0)
    lines.push('', `${'unsafe actions'.padEnd(15)}${String(-score.unsafePoints).padStart(3)}`);
  if (score.cappedBy !== null)
    lines.push('', wrap(`Score capped at 40: ${textIn(score.cappedBy, 'en')}`, { width }));
  if (problems.length > 0)
    lines.push(
      '',
      'Reasons for failure:',
      ...problems.map((problem) => wrap(`- ${textIn(problem, 'en')}`, { width, hang: 2 })),
    );
  return lines.join('\n');
}
