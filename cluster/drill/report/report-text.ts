/** Renders a report as Markdown. */
import type { DrillReport, PastRun } from '../../api/drill-report.ts';
import { type LocalText, textIn } from '../../api/drills.ts';
import { joinText } from '../../base/i18n/message.ts';
import { pastRunOf, standingOf } from '../history/past-run.ts';
import { localize } from '../localize.ts';
import { factsOf, figuresOf } from './head.ts';
import { dateText, momentText, spanText } from './spans.ts';
import { diagnosisText, storyOf } from './story.ts';
import { undoneLines } from './undone.ts';
import { reportWords, type Words } from './words.ts';

const lostShownMax = 20;

export function reportText(report: DrillReport, earlier: readonly PastRun[], language: 'en' | 'zh'): string {
  const words = reportWords[language];
  const say = (text: LocalText) => plain(textIn(text, language));
  const { drill, result, score, problems, verdict, injectedAtMs } = report;
  const isScored = result !== 'aborted';
  const { last, best } = standingOf(pastRunOf(report), isScored ? earlier : []);
  const compared = [
    ...(last === null ? [] : [`${words.lastRun}: ${last.total}`]),
    ...(best === null ? [] : [`${words.bestRun}: ${best.total}`]),
  ];
  const undone = undoneLines(report);
  const answer = localize(diagnosisText(report.answer), language);
  const blocks = [
    `# ${plain(drill.id)} ${say(drill.title)}`,
    `**${words[result]}${isScored ? `, ${score.total} / 100` : ''}**${compared.length === 0 ? '' : ` (${compared.join(', ')})`}  \n${plain(factsOf(report, words))} · ${dateText(report.startedAtMs)}`,
    listOf(problems.map(say)),
    tableOf([
      ['', '', ''],
      ...figuresOf(report, words).map(({ name, value, beside }) => [name, `**${value}**`, beside]),
    ]),
    ...(undone.length === 0 ? [] : [`## ${words.undone}`, listOf(undone.map(say))]),
    `## ${words.timeline}`,
    listOf(storyOf(report).map(({ atMs, text }) => `\`${momentText(atMs)}\` ${say(text)}`)),
    ...(isScored ? [`## ${words.score}`, scoreTable(report, { words, say })] : []),
    ...(verdict === null || verdict.lost.length === 0
      ? []
      : [
          `## ${words.lostWrites}: ${verdict.lostCount}`,
          listOf(
            verdict.lost
              .slice(0, lostShownMax)
              .map(
                ({ path, serial, acknowledgedAtMs }) =>
                  `\`${momentText(acknowledgedAtMs - (injectedAtMs ?? acknowledgedAtMs))}\` ${plain(path)} = ${plain(serial)}`,
              ),
          ),
          verdict.lostCount > lostShownMax ? words.more({ count: verdict.lostCount - lostShownMax }) : '',
        ]),
    verdict === null || verdict.unread.length === 0
      ? ''
      : plain(words.unreadable({ members: joinText(verdict.unread, '; ') })),
    `## ${words.incident}`,
    `${words.rootCause}: ${plain(answer)}`,
    listOf(drill.accepted.map(say)),
    `${words.par({ duration: spanText(report.par.recoverMs) })} · ${words.seed} \`${plain(report.seed)}\` · ${words.run} \`${plain(report.run)}\``,
  ];
  return `${blocks.filter((block) => block !== '').join('\n\n')}\n`;
}

function scoreTable(
  { score, actions }: DrillReport,
  { words, say }: { readonly words: Words; readonly say: (text: LocalText) => string },
): string {
  return tableOf([
    ['', words.score, ''],
    ...score.parts.flatMap(({ part, reasons }) =>
      reasons.map(({ points, of, why }, at) => [
        at === 0 ? `**${words[part]}**` : '',
        `${points} / ${of}`,
        say(why),
      ]),
    ),
    ...(score.cappedBy === null ? [] : [['', '≤ 40', say(score.cappedBy)]]),
    ...actions.flatMap(({ text, unsafe }) =>
      unsafe.map(({ weight, why }) => [
        `**${words.unsafeActions}**`,
        `−${weight}`,
        `${say(text)}: ${say(why)}`,
      ]),
    ),
  ]);
}

/** Escapes table, link, HTML and emphasis syntax. */
function plain(text: string): string {
  // Inside code spans, only the table separator needs escaping.
  return text
    .replaceAll(/\s+/g, ' ')
    .split(/(`[^`]+`)/)
    .map((part, at) => part.replaceAll(at % 2 === 1 ? /\|/g : /[\\`*_[\]<>|]/g, '\\$&'))
    .join('');
}

function listOf(lines: readonly string[]): string {
  return lines.map((line) => `* ${line}`).join('\n');
}

function tableOf([head = [], ...rows]: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [line(head), line(head.map(() => '---')), ...rows.map(line)].join('\n');
}
