/** `drill diagnose`: submits a diagnosis that is given by name or in ordinary words. */

import type { Command } from 'commander';
import { causeLabels } from '#api/drills/cause-labels.ts';
import type { Diagnosis } from '#api/drills/drills.ts';
import type { IncidentCause } from '#api/drills/incident-causes.ts';
import { incidentCause } from '#api/drills/incident-causes.ts';
import { fail, ok } from '#base/result.ts';
import { type Answer, choicesMax, diagnosisOf, readAnswer } from '#drills/answers/read-answer.ts';
import { readSymptom } from '#drills/answers/read-symptom.ts';
import { searchCauses } from '#drills/answers/search-causes.ts';
import { describeDiagnosis } from '#drills/report/events.ts';
import { asSentence } from '#i18n/message.ts';
import { confirm, isInteractive } from '../shared/confirm.ts';
import type { InstanceOptions } from '../shared/instance-client.ts';
import { withInstanceOptions } from '../shared/instance-client.ts';
import type { CliFailure } from '../shared/outcome.ts';
import { formatOf, printResult, usageFailure } from '../shared/outcome.ts';
import { table } from '../shared/table.ts';
import { cliMessage, muster, shown } from '../shared/wording.ts';
import { questionText } from './format.ts';
import { settingReminder, verdictText } from './status-text.ts';
import { noDrill, withDrill } from './with-drill.ts';

export function addDiagnoseCommand(drill: Command): void {
  const diagnose: Command = drill.command('diagnose');
  withInstanceOptions(diagnose)
    .description('submit the root cause and the affected members')
    .usage('[options] [members] <cause...>')
    .argument('[members]', 'affected members, such as 2 or 1,3; default: "none", for no particular member')
    .argument('[cause...]', 'root cause, in your own words or by its name')
    .option('--setting <name>', 'the wrong setting or file, if the cause is a misconfiguration')
    .option('--yes', 'submit your own words without confirming how they were understood')
    .addHelpText(
      'after',
      `\nCauses:\n${causesText()}\n\nExamples:\n  $ ${muster()} drill diagnose 2 slow disk\n  $ ${muster()} drill diagnose overload\n  $ ${muster()} drill diagnose 3 tickTime is too low`,
    )
    .action(
      (
        first: string | undefined,
        rest: string[],
        options: InstanceOptions & { readonly setting?: string; readonly yes?: true },
      ) => {
        const sentence = [first ?? '', ...rest].join(' ');
        if (/^(none|[\d\s,]*)$/.test(sentence)) diagnose.error("error: missing required argument 'cause'");
        return withDrill(options, async ({ send }) => {
          const run = await send('drill.read', {});
          if (!run.ok) return run;
          if (run.value === null) return fail(noDrill);
          const symptom = readSymptom(sentence);
          if (symptom !== null)
            return fail(onlySymptom(run.value.observedSymptoms?.includes(symptom) === true));
          const answer = readAnswer(sentence, run.value.causes);
          const understood = diagnosisOf(answer);
          if (understood === null)
            return fail(unclearAnswer(possibleCauses(sentence, answer, run.value.causes)));
          const diagnosis = {
            ...understood,
            ...(options.setting !== undefined && { setting: options.setting }),
          };
          if (
            !answer.isLiteral &&
            !options.yes &&
            !(isInteractive() && (await confirm(confirmationQuestion(diagnosis))))
          )
            return fail(unconfirmedAnswer(diagnosis));
          const verdict = await send('drill.diagnose', diagnosis);
          if (!verdict.ok) return verdict;
          const { right, needsSetting, guessesLeft } = verdict.value;
          const human = [
            shown(asSentence(describeDiagnosis(diagnosis))),
            verdictText(verdict.value),
            ...(needsSetting && guessesLeft > 0 ? [settingReminder] : []),
            ...(right && !needsSetting ? [] : [`Attempts left: ${guessesLeft}.`]),
          ].join(' ');
          printResult(formatOf(options), {
            human: run.value.isPlannedWork ? questionText(run.value) : human,
            json: verdict.value,
          });
          return ok(null);
        });
      },
    );
}

export function confirmationQuestion(diagnosis: Diagnosis): string {
  return `Submit "${shown(describeDiagnosis(diagnosis))}"?`;
}

function onlySymptom(isObserved: boolean): CliFailure {
  return usageFailure(
    `${isObserved ? 'True, but what caused it?' : 'That would be a symptom, not a cause.'} This did not use an attempt.`,
    cliMessage`Name what has failed, such as "disk full". \`muster drill diagnose --help\` lists all causes.`,
  );
}

function unconfirmedAnswer(diagnosis: Diagnosis): CliFailure {
  return usageFailure(
    cliMessage`That was understood as "${describeDiagnosis(diagnosis)}". This did not use an attempt.`,
    `To submit it, add --yes or name the cause as ${diagnosis.cause}.`,
  );
}

/** Words that the patterns do not match get the suggestions of the console's list. */
function possibleCauses(
  sentence: string,
  { causes }: Answer,
  offered: readonly IncidentCause[] = incidentCause.options,
): readonly IncidentCause[] {
  return causes.length > 0 ? causes : searchCauses(sentence, offered).slice(0, choicesMax);
}

function unclearAnswer(causes: readonly IncidentCause[]): CliFailure {
  if (causes.length > 0 && causes.length <= choicesMax)
    return usageFailure(
      'Which cause do you mean? This did not use an attempt.',
      `Choose one: ${causes.map((cause) => `"${causeLabels[cause].en}"`).join(', ')}.`,
    );
  return usageFailure(
    `That matches ${causes.length === 0 ? 'no known cause' : `${causes.length} causes`}. This did not use an attempt.`,
    cliMessage`Name one cause, such as "disk full". \`muster drill diagnose --help\` lists them all.`,
  );
}

/** Lists the root causes, one per line. */
export function causesText(causes: readonly IncidentCause[] = incidentCause.options): string {
  return table(causes.map((cause) => [`  ${cause}`, causeLabels[cause].en]));
}
