/** Formats a diagnosis for the terminal. It begins with the cause and its fix. */

import type {
  DiagnosedCause,
  EvidenceLine,
  LogNote,
  MissingEvidence,
  OutageDiagnosis,
} from '#api/outage/outage-diagnosis.ts';
import type { PlanStep, RepairPlan } from '#api/outage/repair-plan.ts';
import { withCommand } from '#base/command-text.ts';
import { typedCommand } from '#control/console-server/invocation.ts';
import {
  groupCauses,
  missingSteps,
  phaseTitle,
  shownSteps,
  stepOutcome,
  stepTitle,
} from '#features/production/outage/diagnosis/report/labels.ts';
import { printedPhases } from '#features/production/outage/repair-plan/phase-text.ts';
import { type DisplayText, joinText, renderText } from '#i18n/message.ts';
import { diagnosisMessages } from '#i18n/messages/diagnosis.en.ts';
import { diagnosisReportMessages } from '#i18n/messages/diagnosis-report.en.ts';
import { countText } from '../shared/count-text.ts';
import { cliMessage, stored } from '../shared/wording.ts';
import { fitTerminal } from '../shared/wrap.ts';

interface TextOptions {
  readonly showsAll: boolean;
  readonly suggestedPages?: readonly string[];
  /** The caller prints the `recover` command for the servers that it has collected. */
  readonly hasSources?: boolean;
}

const short = { evidenceLines: 3, lineLength: 220, listItems: 3 };
const listedFilesMax = 20;
/** A longer name of the program appears only in the lines that are commands. */
const commandInProseMax = 30;

function prose(text: DisplayText): string {
  const command = typedCommand();
  const adapt = (words: string) => (command.length > commandInProseMax ? words : withCommand(words, command));
  return fitTerminal(renderText(text, { adapt }), process.stdout);
}
const commandLine = (text: DisplayText): string =>
  renderText(text, { adapt: (words) => withCommand(words, typedCommand()) });
const section = (title: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : [[title, ...lines].join('\n')];

/** Evidence and commands are not wrapped, so that they can be copied. */
export function diagnosisText(diagnosis: OutageDiagnosis, options: TextOptions): string {
  const { verdict, summary, verification, causes, notes, activity, risks, inputs, unrecognized, servers } =
    diagnosis;
  const { showsAll, suggestedPages = [] } = options;
  const isActive = verdict === 'active';
  const limited = (lines: readonly string[], max = showsAll ? lines.length : short.listItems) =>
    lines.length <= max + 1
      ? lines
      : [
          ...lines.slice(0, max),
          `  ${lines.length - max} more; ${showsAll ? '--json' : '--all'} lists them.`,
        ];
  const subject = servers.length === 0 ? '' : ` about ${countText(servers.length, 'server')}`;
  const missing = missingSteps(diagnosis);
  const rest = missing.length > 0 ? 'everything, and how to collect more evidence' : 'all evidence and steps';
  return [
    ...(isActive && verification === null ? [] : [prose(verification ?? summary)]),
    ...causesText(diagnosis, options),
    ...section(
      'Risks:',
      limited(
        risks.map(({ what, server }) =>
          prose(cliMessage`  * ${server === undefined ? '' : `On ${stored(server)}: `}${what}`),
        ),
        isActive ? undefined : risks.length,
      ),
    ),
    ...notes.map((note) => noteText(note, showsAll, isActive)),
    ...(diagnosis.nextStep === null ? [] : [nextStepText(diagnosis.nextStep)]),
    ...section(
      stored(diagnosisReportMessages.suggestions),
      suggestedPages.map((page) => commandLine(cliMessage`  muster runbook ${page}`)),
    ),
    ...section(
      'History, followed by a recovery:',
      limited(causes.filter(({ state }) => state === 'resolved').map(historyLine)),
    ),
    ...section(
      'Summary of the logs:',
      limited(
        (isActive && !showsAll ? [] : activity).map(
          ({ what, example }) =>
            prose(cliMessage`  * ${what}`) + (example === null ? '' : `\n      ${example}`),
        ),
        showsAll ? activity.length : 2 * short.listItems,
      ),
    ),
    ...section('To find out more, collect this evidence:', showsAll ? stepLines(missing) : []),
    ...section(
      'Not recognized:',
      limited(
        unrecognized
          .filter(
            ({ reason }) =>
              showsAll || inputs.length === 0 || stored(reason) !== stored(diagnosisMessages.emptyFile),
          )
          .map(({ file, reason }) => `  ${oneLine(file)}: ${stored(reason)}`),
        showsAll ? listedFilesMax : undefined,
      ),
    ),
    ...(inputs.length === 0
      ? []
      : [
          prose(
            `Read ${countText(inputs.length, 'file')}${subject}.${showsAll ? '' : ` --all shows ${rest}.`}`,
          ),
        ]),
  ].join('\n\n');
}

/** One text for each active cause with all its servers, and then the plan. */
export function causesText({ causes, plan }: OutageDiagnosis, options: TextOptions): readonly string[] {
  const { showsAll } = options;
  const groups = groupCauses(causes.filter(({ state }) => state === 'active'));
  const texts = groups.flatMap(({ cause, members }, index) => {
    const { title, what, fix, alternatives, evidence, page, drill, consequenceOf } = cause;
    const name = `${stored(title)}${members.length > 1 ? ` (servers ${members.join(', ')})` : ''}`;
    if (consequenceOf !== null)
      return [
        prose(cliMessage`Consequence: ${name}. ${what}`),
        ...(showsAll ? evidenceLines(evidence, true) : []),
      ].join('\n');
    const isDetailed = showsAll || index === 0;
    return [
      `${index === 0 ? 'Cause' : 'Further cause'}: ${name}`,
      prose(cliMessage`  ${what}`),
      ...(fix === null ? [] : [prose(cliMessage`  Fix: ${fix}`)]),
      ...evidenceLines(
        showsAll ? evidence : keyLines(evidence, isDetailed ? short.evidenceLines : 1),
        showsAll,
      ),
      ...(isDetailed
        ? [
            ...section(
              '  Other possibilities:',
              alternatives.map((text) => prose(cliMessage`  * ${text}`)),
            ),
            commandLine(cliMessage`  runbook   muster runbook ${page}`),
          ]
        : []),
      ...(showsAll && drill !== null ? [commandLine(cliMessage`  practise  muster drill run ${drill}`)] : []),
    ].join('\n');
  });
  return [...texts, ...(plan === null ? [] : planText(plan, options))];
}

/** The summary is never shortened, because it names any loss and the servers that must not be restarted. */
function planText(
  { summary, steps, isOptional, kind, confirm }: RepairPlan,
  { showsAll, hasSources }: TextOptions,
): readonly string[] {
  const lines = summary.map((text) => prose(cliMessage`  * ${text}`));
  if (showsAll) return section('Plan:', [...lines, ...(lines.length > 0 ? [''] : []), ...stepLines(steps)]);
  if (isOptional) return section('Next:', lines);
  if (steps.length === 0 && kind === 'blocked' && confirm === null) return section('Plan:', lines);
  const recover =
    hasSources || kind === 'advice'
      ? ''
      : cliMessage`\`muster recover ssh://HOST ...\` carries out the plan. `;
  return section('Plan:', [
    ...lines,
    ...(kind === 'blocked'
      ? []
      : printedPhases(steps).map(({ text }, index) => prose(cliMessage`  ${index + 1}. ${text}`))),
    prose(cliMessage`  ${recover}--all prints its commands, which check that each step is safe.`),
  ]);
}

const actionTexts: Readonly<Record<MissingEvidence['actions'][number], DisplayText>> = {
  collect: cliMessage`Run \`muster diagnose ssh://HOST\`, or name \`docker://CONTAINER\`, \`k8s://NAMESPACE/POD\` or \`local://\`.`,
  report: 'To ask others, add `--report FILE --replace-hosts` and share that file.',
};

const nextStepText = ({ what, actions }: MissingEvidence): string =>
  prose(joinText([what, ...actions.map((action) => actionTexts[action])], ' '));

function noteText({ kind, what, evidence }: LogNote, showsAll: boolean, hasCause: boolean): string {
  const lines = showsAll
    ? evidence
    : kind === 'explained'
      ? evidence.slice(0, 2)
      : evidence.slice(hasCause ? -2 : 0);
  return [prose(what), ...evidenceLines(lines, showsAll)].join('\n');
}

/** Lines that name an exception are preferred. Frames and repetitions are left out. */
function keyLines(evidence: readonly EvidenceLine[], count: number): readonly EvidenceLine[] {
  const messages = evidence.filter(({ text }) => evidence.length <= count || !/^\s*at /.test(text));
  const distinct = [
    ...new Map(messages.map((line) => [line.text.replace(/^\W?\d[\d :,.T-]+/, ''), line])).values(),
  ];
  const rank = ({ text }: EvidenceLine) =>
    text.startsWith('Caused by') ? 0 : /^\S+(?:Exception|Error)/.test(text) ? 1 : 2;
  const kept = distinct.toSorted((a, b) => rank(a) - rank(b)).slice(0, count);
  return evidence.filter((line) => kept.includes(line));
}

function historyLine({ title, server, lastAt, evidence }: DiagnosedCause): string {
  const time =
    lastAt === null ? '' : `, last at ${new Date(lastAt).toISOString().slice(0, 19).replace('T', ' ')}`;
  return `  ${stored(title)}${server === undefined ? '' : ` on ${stored(server)}`}${time} (${evidence.slice(-1).map(location)})`;
}

/** A file's name can contain a line break. */
const oneLine = (text: string): string => text.replaceAll('\n', String.raw`\n`);
const location = ({ file, line }: EvidenceLine): string => oneLine(line === null ? file : `${file}:${line}`);

function evidenceLines(evidence: readonly EvidenceLine[], isWhole: boolean): readonly string[] {
  return evidence.map((line) => {
    const text = oneLine(line.text.trim());
    // The name of the thread and the logger is often longer than the message.
    const brief = text.replace(/(?<=(?:INFO|WARN|ERROR)) +\[.*?@\d+\] -/, '');
    return `    ${location(line)}: ${isWhole ? text : brief.length > short.lineLength ? `${brief.slice(0, short.lineLength)}…` : brief}`;
  });
}

function stepLines(steps: readonly PlanStep[]): readonly string[] {
  return shownSteps(steps).flatMap((step, index) => [
    ...(phaseTitle(steps, index) === null ? [] : [`  ${stored(phaseTitle(steps, index))}:`]),
    prose(cliMessage`  ${index + 1}. ${stepTitle(step)}`),
    ...(step.command === null
      ? []
      : [
          withCommand(
            step.command.replace(/^/gm, '       '),
            step.runOn === 'local' ? typedCommand() : 'muster',
          ),
        ]),
    ...(stepOutcome(step) === '' ? [] : [prose(cliMessage`     ${stepOutcome(step)}`)]),
  ]);
}
