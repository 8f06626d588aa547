/** Renders a report as a self-contained, printable HTML page without scripts. */
import type { DrillReport, PastRun } from '../../api/drill-report.ts';
import { textIn } from '../../api/drills.ts';
import { Html, html } from '../../base/html.ts';
import { pastRunOf } from '../history/past-run.ts';
import { besideSection } from './beside.ts';
import { comparisonSection, standingText } from './comparison.ts';
import { reportHead, type Telling } from './head.ts';
import {
  actionSection,
  courseOfEvents,
  dataSection,
  incidentSection,
  reportFoot,
  scoreSection,
  undoneSection,
} from './sections.ts';
import { reportStyle } from './style.ts';
import { reportWords } from './words.ts';

/** Blocks scripts and network access even if a text escapes its markup. */
const policy =
  "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'";

export function reportPage(report: DrillReport, earlier: readonly PastRun[], language: 'en' | 'zh'): string {
  return pageBeside(report, { earlier, language, other: null });
}

/** `other` is a second run to show side by side. */
export function pageBeside(
  report: DrillReport,
  {
    earlier,
    language,
    other,
  }: {
    readonly earlier: readonly PastRun[];
    readonly language: 'en' | 'zh';
    readonly other: DrillReport | null;
  },
): string {
  const telling: Telling = { language, words: reportWords[language] };
  const run = pastRunOf(report);
  const isScored = report.result !== 'aborted';
  const title = `${report.drill.id} ${textIn(report.drill.title, language)}`;
  const sections = [courseOfEvents, scoreSection, actionSection, undoneSection, dataSection, incidentSection];
  const { text } = html`<!doctype html>
<html lang="${language === 'zh' ? 'zh-CN' : 'en'}"><head><meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${new Html(policy)}">
<meta name="viewport" content="width=device-width, initial-scale=1"><title>${isScored ? `${title}: ${report.score.total}` : title}</title>
<style>${new Html(reportStyle)}</style></head><body><main><header>${reportHead(report, { ...telling, standing: isScored ? standingText(run, earlier) : null })}</header>
${other === null ? '' : besideSection(report, other, telling)}
${sections.map((part) => part(report, telling)).filter((part) => part !== null)}
${isScored ? comparisonSection(run, earlier, telling) : ''}${reportFoot(report, telling)}</main></body></html>
`;
  return text;
}
