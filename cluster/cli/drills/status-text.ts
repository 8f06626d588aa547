/** Formats the status of a running drill for its operator. */
import type { CommandOutput } from '#api/commands.ts';
import type { DrillPhase, SubmittedDiagnosis, TutorialStep, WalkthroughStep } from '#api/drills/drills.ts';
import { type DrillProgress, textIn } from '#api/drills/drills.ts';
import { escapeControls } from '#base/command-text.ts';
import { actionLine, describeDiagnosis } from '#drills/report/events.ts';
import { muster, shown } from '../shared/wording.ts';
import { textWidth, wrap } from '../shared/wrap.ts';
import { clockText, conditionLines, drillText, questionText } from './format.ts';

const phaseNames: Readonly<Record<DrillPhase, string>> = {
  preparing: 'preparing',
  steady: 'verifying the steady state',
  running: 'running',
  holding: 'verifying the recovery',
  debriefing: 'cleaning up',
  finished: 'finished',
};

export function statusText(run: DrillProgress): string {
  const width = textWidth();
  const paragraph = (text: string) => wrap(text, { width });
  const line = (atMs: number, text: string) => wrap(`${clockText(atMs)}  ${text}`, { width, hang: 7 });
  const { elapsedMs, limitMs, holdMs, holdLeftMs, hints } = run;
  const limit = run.isSelfPaced ? '' : ` of ${clockText(limitMs)}`;
  const clock = elapsedMs === null ? '' : `, ${clockText(elapsedMs)}${limit}`;
  return [
    `${run.drill}  ${drillText(run.title)}   (${phaseNames[run.phase]}${clock})`.trimStart(),
    '',
    paragraph(drillText(run.briefing)),
    ...(run.alert === null
      ? []
      : ['', paragraph(`Alert: ${drillText(run.alert)}${run.isAlertResolved ? ' (resolved)' : ''}`)]),
    ...(run.symptoms === null ? [] : ['', paragraph(`Users report: ${drillText(run.symptoms)}`)]),
    ...run.updates.map((update) => paragraph(`Update: ${drillText(update)}`)),
    '',
    ...(run.decision?.choices.length
      ? decisionLines(run)
      : [run.decision ? drillText(run.question) : questionText(run)]
    ).map(paragraph),
    ...(run.walkthrough ?? []).map((step, index) =>
      paragraph(`${step.state === 'done' ? 'done' : `${index + 1}.`} ${walkthroughText(step)}`),
    ),
    ...(run.missingCopies?.length ? [paragraph(copyQuestion(run.missingCopies))] : []),
    ...hints.taken.map((hint) => paragraph(`Hint: ${drillText(hint)}`)),
    ...run.diagnoses.map((submission) =>
      line(
        submission.atMs,
        `diagnosis: ${shown(describeDiagnosis(submission.diagnosis))}. ${verdictText(submission)}`,
      ),
    ),
    ...(run.needsSetting && run.guessesLeft > 0 ? [paragraph(settingReminder)] : []),
    ...run.actions.map((action) => line(action.atMs, `you: ${textIn(actionLine(action), 'en')}`)),
    ...repairPriceLines(run).map(paragraph),
    ...conditionLines(run.conditions),
    ...(run.failure === null ? [] : [paragraph(failureText(run))]),
    run.diagnosisLeftMs !== null
      ? diagnosisReminder(run)
      : holdLeftMs === null
        ? `The drill ends when the success conditions have held for ${secondsText(holdMs)}.`
        : `The success conditions are met and must hold for another ${secondsText(holdLeftMs)}.`,
    ...(run.nextStep === undefined ? [] : [paragraph(nextStepText(run.nextStep))]),
  ].join('\n');
}

export function decisionLines({ decision }: DrillProgress): readonly string[] {
  if (decision === undefined || decision.choices.length === 0) return [];
  return [
    questionText(decision),
    ...decision.choices.map(
      (choice, index) =>
        `${index + 1}. ${drillText(choice)}${decision.answer === index + 1 ? ' (correct)' : ''}`,
    ),
    decision.made === null ? `Answer with \`${muster()} drill decide NUMBER\`.` : outcomeText(decision.made),
  ];
}

export function outcomeText({ right, outcome, clue }: CommandOutput<'drill.decide'>): string {
  return [
    `${right ? 'Correct' : 'Incorrect'}. ${drillText(outcome)}`,
    ...(clue === undefined ? [] : [`The evidence: ${drillText(clue.text)}`]),
    ...(clue?.excerpt ? [escapeControls(clue.excerpt)] : []),
  ].join(' ');
}

export function walkthroughText({ text, command, member }: WalkthroughStep): string {
  const shell = member === undefined ? 'a shell' : `the shell of server ${member}`;
  return `${drillText(text)}${command === undefined ? '' : ` In ${shell}: \`${command}\``}`;
}

export function copyQuestion(members: readonly number[]): string {
  return `Muster has found no copy of the data of server ${members.join(' or ')}. Where is it? Answer with \`${muster()} drill copy PATH\`, or \`${muster()} drill copy none\`.`;
}

export function nextStepText({ kind, text, member }: TutorialStep): string {
  const command = {
    begin: `Run \`${muster()} drill begin\`.`,
    watch: '',
    declare: 'Type `declare`.',
    decide: 'Type `decide` and the number of your choice.',
    diagnose:
      'Type `status`, and then `diagnose` with the member and your own words, as in `diagnose 1 disk full`.',
    repair: member === undefined ? 'Type `briefing` to see them.' : `Type \`start ${member}\`.`,
    hold: '',
  }[kind];
  return `Next: ${shown(text)} ${command}`.trimEnd();
}

/** An unsafe action is explained on its own line. */
export function failureText({ failure }: DrillProgress): string {
  return `This run can no longer be passed. ${shown(failure)} Continue for practice, or see the debrief with \`${muster()} drill finish\`.`;
}

export function verdictText(verdict: Omit<SubmittedDiagnosis, 'atMs' | 'diagnosis'>): string {
  if (verdict.right)
    return verdict.isSettingRight === false
      ? 'The root cause and the members are correct, but the setting is not.'
      : 'Correct diagnosis.';
  if (verdict.isConsequence === true) return 'True, but what caused it?';
  if (verdict.isSecondary === true) return 'This fault exists, but it is not the root cause.';
  return verdict.partly ? 'The root cause is correct, but the members are not.' : 'Incorrect diagnosis.';
}

export const settingReminder =
  'Naming the wrong setting earns more points. Submit the diagnosis again with `--setting NAME`.';

/** Empty if repairs are free. */
export function repairPriceLines({
  repairPrices: { configuration, other, withoutTarget = 0 },
}: DrillProgress): readonly string[] {
  return [
    ...(withoutTarget > 0
      ? [
          `\`${muster()} fault repair\` costs ${withoutTarget} points unless it names the member or client${other > 0 ? ' and follows a correct diagnosis' : ''}.`,
        ]
      : []),
    ...(configuration > 0
      ? [`Fixing the configuration with \`${muster()} fault repair\` costs ${configuration} points.`]
      : []),
  ];
}

export function diagnosisReminder({ diagnosisLeftMs, decision, isSelfPaced }: DrillProgress): string {
  const task = decision === undefined ? 'Submit a diagnosis' : 'Answer the question';
  const deadline = isSelfPaced ? '' : ` within ${secondsText(diagnosisLeftMs ?? 0)}`;
  return `The ensemble has recovered. ${task}${deadline} to pass.`;
}

function secondsText(ms: number): string {
  return `${Math.ceil(ms / 1_000)} s`;
}
