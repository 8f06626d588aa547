/** Renders a report as Markdown. */

import { currentFormula, type DrillReport, headlineOf, type PastRun } from '#api/drills/drill-report.ts';
import { type LocalText, textIn } from '#api/drills/drills.ts';
import { escapeMarkdown } from '#base/markdown.ts';
import { joinText } from '#i18n/message.ts';
import { rankRun, summarizeDrillRun } from '../history/past-run.ts';
import { repeatCommand } from '../run/repeat.ts';
import { formatUtcDate } from '../time-format.ts';
import { otherProblems } from './advice.ts';
import { actionLine, reportEvents } from './events.ts';
import { type RenderContext, reportKeyFigures, runSubtitle } from './header.ts';
import { labelsIn, type ReportLabels } from './labels.ts';
import { evidenceRows, zookeeperParagraphs } from './lessons.ts';
import { describeRemovedFaults } from './removed-faults.ts';
import { runbookPagesFor } from './runbook-pages.ts';
import { formatPoints, partsText, scoreRows } from './score-rows.ts';
import { mistakeTakeaways, takeawaysOf, verdictLines } from './takeaways.ts';

const lostShownMax = 20;

export function renderMarkdownReport(
  report: DrillReport,
  earlier: readonly PastRun[],
  language: 'en' | 'zh',
): string {
  const labels = labelsIn(language, report.engine);
  const translate = (text: LocalText) => escapeMarkdown(textIn(text, language));
  const { drill, result, score, verdict } = report;
  const isScored = result !== 'aborted';
  const { last, best } = rankRun(summarizeDrillRun(report), isScored ? earlier : []);
  const earlierScores = [
    ...(last === null ? [] : [`${labels.lastRun}: ${last.total}`]),
    ...(best === null ? [] : [`${labels.bestRun}: ${best.total}`]),
  ];
  const removedFaults = describeRemovedFaults(report);
  const outcome = isScored ? `${labels[headlineOf(report)]}, ${score.total} / 100` : labels[result];
  const comparison = earlierScores.length === 0 ? '' : ` (${earlierScores.join(', ')})`;
  const blocks = [
    `# ${escapeMarkdown(drill.id)} ${translate(drill.title)}`,
    `${escapeMarkdown(runSubtitle(report, labels))} · ${formatUtcDate(report.startedAtMs)}`,
    ...mistakeTakeaways(report, { language, labels }).map(
      ({ lead, excerpt }) => `**${escapeMarkdown(lead)}**${excerpt === null ? '' : ` ${codeSpan(excerpt)}`}`,
    ),
    report.commands.length ? labels.includesCommands : '',
    markdownList(
      verdictLines(report, earlier, { language, labels }).map(({ title, lead, detail }) =>
        `${title}: **${lead}**. ${escapeMarkdown(detail)}`.trim(),
      ),
    ),
    ...takeawayBlocks(report, { language, labels }),
    ...(removedFaults.length === 0
      ? []
      : [`## ${labels.undone}`, markdownList(removedFaults.map(translate))]),
    ...lessonBlocks(report, language),
    `## ${labels.timeline}`,
    labels.timesSinceFault,
    markdownList(
      reportEvents(report).map(
        ({ atMs, text, typed }) =>
          `\`${labels.offset(atMs)}\` ${translate(text)}${typed === undefined ? '' : ` ${codeSpan(typed)}`}`,
      ),
    ),
    `## ${labels.score}`,
    `**${outcome}**${comparison}${score.formula < currentFormula ? `, ${labels.earlierFormula}` : ''}`,
    markdownList(otherProblems(report).map(translate)),
    markdownTable([
      ['', '', ''],
      ...reportKeyFigures(report, labels).map(({ name, value, detail }) => [name, `**${value}**`, detail]),
    ]),
    ...(isScored ? scoreBlocks(report, { language, labels }) : []),
    ...lostWriteBlocks(report, labels),
    verdict === null || verdict.unread.length === 0
      ? ''
      : escapeMarkdown(labels.unreadable({ members: joinText(verdict.unread, '; ') })),
    '---',
    `${labels.repeatRun} ${codeSpan(repeatCommand(report))}`,
    `${labels.report} ${codeSpan(report.run)}`,
  ];
  return `${blocks.filter((block) => block !== '').join('\n\n')}\n`;
}

function takeawayBlocks(report: DrillReport, context: RenderContext): readonly string[] {
  const blocks = takeawaysOf(report, context).flatMap(({ title, lead, excerpt, detail }) => [
    `## ${title}`,
    lead === '' ? '' : `**${escapeMarkdown(lead).trim()}**`,
    excerpt === null ? '' : `> ${escapeMarkdown(excerpt)}`,
    escapeMarkdown(detail),
  ]);
  const commands = runbookPagesFor(report).map((page) => `\`muster runbook ${page}\``);
  return commands.length === 0 ? blocks : [...blocks, `${context.labels.runbook}: ${commands.join(', ')}`];
}

function lostWriteBlocks({ verdict, injectedAtMs }: DrillReport, labels: ReportLabels): readonly string[] {
  if (verdict === null || verdict.lost.length === 0) return [];
  const { lost, lostCount } = verdict;
  const items = lost.slice(0, lostShownMax).map(({ path, serial, acknowledgedAtMs }) => {
    const offset = labels.offset(acknowledgedAtMs - (injectedAtMs ?? acknowledgedAtMs));
    return `\`${offset}\` ${escapeMarkdown(path)} = ${escapeMarkdown(serial)}`;
  });
  const rest = lostCount > lostShownMax ? labels.more({ count: lostCount - lostShownMax }) : '';
  return [`## ${labels.lostWrites}: ${lostCount}`, markdownList(items), rest];
}

function lessonBlocks(report: DrillReport, language: 'en' | 'zh'): readonly string[] {
  const labels = labelsIn(language, report.engine);
  const translate = (text: LocalText = '') => escapeMarkdown(textIn(text, language));
  const { actions, drill } = report;
  const evidence = evidenceRows(report, labels).map(
    ({ when, source, text, excerpt }) =>
      `\`${when}\` ${source}: ${translate(text)}${excerpt === null ? '' : `\n  > ${translate(excerpt)}`}`,
  );
  const taken = actions.map((action) => `\`${labels.offset(action.atMs)}\` ${translate(actionLine(action))}`);
  return [
    [labels.actions, markdownList(taken)],
    [
      labels.referenceSolution,
      drill.reference.map((step, index) => `${index + 1}. ${translate(step)}`).join('\n'),
    ],
    [labels.solutions, markdownList(drill.accepted.map(translate))],
    [labels.evidence, markdownList(evidence)],
    [
      labels.onZooKeeper,
      zookeeperParagraphs(report, language)
        .map((text) => escapeMarkdown(text))
        .join('\n\n'),
    ],
  ].flatMap(([title, body]) => (body === '' ? [] : `## ${title}\n\n${body}`));
}

function scoreBlocks(report: DrillReport, { language, labels }: RenderContext): readonly string[] {
  const rows = scoreRows(report).deductions.map((reason) => [
    labels[reason.part],
    formatPoints(reason),
    escapeMarkdown(textIn(reason.why, language)),
  ]);
  return [
    partsText(report, labels),
    rows.length === 0 ? '' : markdownTable([['', labels.score, ''], ...rows]),
  ];
}

/** Text with markup characters is escaped instead, because a viewer may not recognize the span. */
function codeSpan(text: string): string {
  return escapeMarkdown(/[`<]/.test(text) ? text.replaceAll('`', "'") : `\`${text}\``);
}

function markdownList(lines: readonly string[]): string {
  return lines.map((line) => `* ${line}`).join('\n');
}

function markdownTable([head = [], ...rows]: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [line(head), line(head.map(() => '---')), ...rows.map(line)].join('\n');
}
