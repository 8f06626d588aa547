/** Formats the debrief of a run for the terminal. */
import { type DrillReport, headlineOf, type PastRun } from '#api/drills/drill-report.ts';
import { type LocalText, textIn } from '#api/drills/drills.ts';
import { otherProblems } from '#drills/report/advice.ts';
import { actionLine, reportEvents } from '#drills/report/events.ts';
import { type RenderContext, reportKeyFigures, runSubtitle } from '#drills/report/header.ts';
import { labelsIn } from '#drills/report/labels.ts';
import { evidenceRows, zookeeperParagraphs } from '#drills/report/lessons.ts';
import { runbookPagesFor } from '#drills/report/runbook-pages.ts';
import { formatPoints, partsText, scoreRows } from '#drills/report/score-rows.ts';
import {
  incidentTakeaways,
  mistakeTakeaways,
  type Takeaway,
  takeawaysOf,
  verdictLines,
} from '#drills/report/takeaways.ts';
import { repeatCommand } from '#drills/run/repeat.ts';
import { table } from '../shared/table.ts';
import { cliMessage, shown, stored } from '../shared/wording.ts';
import { displayWidth, textWidth, wrap } from '../shared/wrap.ts';

type Language = RenderContext['language'];

function takeawayLines({ title, lead, excerpt, detail }: Takeaway): readonly Line[] {
  return [lead, excerpt === null ? '' : `> ${excerpt}`, detail]
    .filter((text) => text !== '')
    .map((text, index) => [index === 0 ? title : '', text]);
}

/** Formats the cause and the decisive clue of a run whose verification is in progress. */
export function provisionalDebrief(report: DrillReport, language: Language): string {
  const takeaways = incidentTakeaways(report, { language, labels: labelsIn(language, report.engine) });
  return paragraphs([hangingLines(takeaways.flatMap(takeawayLines))]);
}

/** The verdicts, the takeaways and the result. It is kept short, so that its start stays on the screen. */
export function debriefSummary(
  report: DrillReport,
  earlier: readonly PastRun[],
  language: Language,
  render = shown,
): string {
  const labels = labelsIn(language, report.engine);
  const takeaways = takeawaysOf(report, { language, labels });
  const labelled = [
    ...takeaways.flatMap(takeawayLines),
    ...runbookPagesFor(report).map(
      (page, index): Line => [index === 0 ? labels.runbook : '', render(cliMessage`muster runbook ${page}`)],
    ),
  ];
  return paragraphs([
    [textIn(report.drill.title, language), runSubtitle(report, labels)],
    hangingLines(mistakeTakeaways(report, { language, labels }).flatMap(takeawayLines)),
    hangingLines(
      verdictLines(report, earlier, { language, labels }).map(({ title, lead, detail }) => [
        title,
        `${lead}. ${detail}`.trim(),
      ]),
    ),
    hangingLines(labelled),
    [
      report.result === 'aborted'
        ? labels.aborted
        : labels.scoreLine({ total: report.score.total, result: labels[headlineOf(report)].toLowerCase() }),
      ...hangingLines(otherProblems(report).map((problem) => ['-', textIn(problem, language)])),
    ],
  ]);
}

/** The summary, followed by the points, the actions, the solutions, all evidence and the timeline. */
export function fullDebrief(report: DrillReport, earlier: readonly PastRun[], language: Language): string {
  const labels = labelsIn(language, report.engine);
  const { actions, drill } = report;
  const translate = (text: LocalText) => textIn(text, language);
  const bulleted = (text: LocalText): Line => ['-', translate(text)];
  const sections: readonly (readonly [string, readonly Line[]])[] = [
    [
      labels.actions,
      actions.length === 0
        ? [bulleted(labels.noActions)]
        : actions.map((action) => [labels.offset(action.atMs), translate(actionLine(action))]),
    ],
    [labels.referenceSolution, drill.reference.map((step, index) => [`${index + 1}.`, translate(step)])],
    [labels.solutions, drill.accepted.map(bulleted)],
    [
      labels.evidence,
      evidenceRows(report, labels).map(({ when, text, excerpt }) => [
        when,
        `${translate(text)}${excerpt === null ? '' : ` "${excerpt}"`}`,
      ]),
    ],
    [labels.onZooKeeper, zookeeperParagraphs(report, language).map(bulleted)],
    [
      labels.timeline,
      reportEvents(report).map(({ atMs, text, typed = '' }) => [
        labels.offset(atMs),
        `${translate(text)} ${typed}`.trim(),
      ]),
    ],
  ];
  return paragraphs([
    [debriefSummary(report, earlier, language, stored)],
    scoreLines(report, { language, labels }),
    ...sections.map(([title, lines]) => (lines.length === 0 ? [] : [`${title}:`, ...hangingLines(lines)])),
    report.commands.length ? [labels.includesCommands] : [],
    [labels.repeatRun, `  ${repeatCommand(report)}`],
  ]);
}

function scoreLines(report: DrillReport, { language, labels }: RenderContext): readonly string[] {
  const isScored = report.result !== 'aborted';
  const figures = reportKeyFigures(report, labels);
  const deductions = scoreRows(report).deductions.map(
    (reason): Line => [`${labels[reason.part]} ${formatPoints(reason)}`, textIn(reason.why, language)],
  );
  const names = table(figures.map(({ name, value }) => [name, value])).split('\n');
  const parts = wrap(partsText(report, labels), { width: textWidth() });
  return [
    ...hangingLines(figures.map(({ detail }, index) => [names[index] ?? '', detail])),
    ...(isScored ? ['', parts, ...hangingLines(deductions)] : []),
  ];
}

type Line = readonly [label: string, text: string];

/** Aligns the texts after their labels and wraps them. */
function hangingLines(lines: readonly Line[]): readonly string[] {
  const labelWidth = Math.max(...lines.map(([label]) => displayWidth(label))) + 2;
  return lines.map(([label, text]) => {
    const prefix = label + ' '.repeat(labelWidth - displayWidth(label));
    return wrap(prefix + text, { width: textWidth(), hang: prefix.length });
  });
}

function paragraphs(blocks: readonly (readonly string[])[]): string {
  return blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}
