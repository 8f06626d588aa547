/** Renders a report as a self-contained, printable HTML page without scripts. */

import type { DrillReport, PastRun } from '#api/drills/drill-report.ts';
import { textIn } from '#api/drills/drills.ts';
import { html } from '#base/html.ts';
import { reportPage } from '#base/report-page.ts';
import type { RenderContext } from './header.ts';
import { labelsIn } from './labels.ts';
import { evidenceSection, zookeeperSection } from './lessons.ts';
import { type Progress, provisionalHeader, reportHeader, resultSection } from './opening.ts';
import {
  actionSection,
  dataSection,
  eventSection,
  incidentSection,
  removedFaultsSection,
  reportFooter,
} from './sections.ts';
import { sideBySideSection } from './side-by-side.ts';
import { reportStyle } from './style.ts';

export function renderHtmlReport(
  report: DrillReport,
  earlier: readonly PastRun[],
  language: 'en' | 'zh',
): string {
  return renderComparedReport(report, { earlier, language, other: null });
}

/** `other` is a second run to show side by side. */
export function renderComparedReport(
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
  const context: RenderContext = { language, labels: labelsIn(language, report.engine) };
  const title = `${report.drill.id} ${textIn(report.drill.title, language)}`;
  const sections = [
    eventSection,
    actionSection,
    evidenceSection,
    zookeeperSection,
    removedFaultsSection,
    dataSection,
    incidentSection,
  ];
  const content = html`<header>${reportHeader(report, earlier, context)}</header>
${resultSection(report, earlier, context)}
${other === null ? '' : sideBySideSection(report, other, context)}
${sections.map((section) => section(report, context)).filter((section) => section !== null)}
${reportFooter(report, context)}`;
  return reportPage({
    language,
    title,
    style: reportStyle,
    content,
  });
}

/** The start of the debrief, for a run that is still being verified. */
export function renderProvisionalReport(
  report: DrillReport,
  { language, ...progress }: Progress & { readonly language: 'en' | 'zh' },
): string {
  const context: RenderContext = { language, labels: labelsIn(language, report.engine) };
  const content = html`<header>${provisionalHeader(report, progress, context)}</header>
${eventSection(report, context) ?? ''}`;
  return reportPage({ language, title: report.drill.id, style: reportStyle, content });
}
