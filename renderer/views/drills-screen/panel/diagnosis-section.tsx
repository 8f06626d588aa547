/** Diagnosis form and the results of earlier submissions. */

import { Check, CircleDashed, X } from 'lucide-react';
import type { DrillRunView, SubmittedDiagnosis } from '#api/drills/drills.ts';
import { settingName } from '#drills/answers/setting-names.ts';
import { causesMessages } from '#i18n/messages/causes.en.ts';
import { capitalize } from '#i18n/template.ts';
import { stopwatch } from '#renderer/format/time.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useLocalText } from '../../shared/text/use-local-text.ts';
import { DiagnosisForm } from './diagnosis-form.tsx';
import { Section } from './section.tsx';

export function DiagnosisSection({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const localText = useLocalText();
  const isSolved = run.diagnoses.some(({ right }) => right);
  // The form's own hints replace the general question of an unassisted or surprise drill.
  const hasOwnQuestion = !run.unassisted && !run.isConcealed;
  return (
    <Section
      title={t('diagnosis.title')}
      aside={
        (!isSolved || (run.needsSetting && run.guessesLeft > 0)) && (
          <span className="text-xs text-ink-3">
            {t('diagnosis.attemptsLeft', { count: run.guessesLeft })}
          </span>
        )
      }
    >
      {hasOwnQuestion && !isSolved && <p className="mb-1.5">{localText(run.question)}</p>}
      <DiagnosisFields run={run} />
    </Section>
  );
}

export function DiagnosisFields({ run }: { readonly run: DrillRunView }) {
  const solved = run.diagnoses.find(({ right }) => right)?.diagnosis ?? null;
  return (
    <div className="flex flex-col gap-1.5">
      {(solved === null || run.needsSetting) && run.guessesLeft > 0 && (
        <DiagnosisForm run={run} solved={solved} />
      )}
      {run.diagnoses.toReversed().map((submission) => (
        <DiagnosisResult key={submission.atMs} submission={submission} />
      ))}
    </div>
  );
}

const verdicts = {
  right: { icon: Check, color: 'text-ok', label: 'diagnosis.correct' },
  wrongSetting: { icon: CircleDashed, color: 'text-warn', label: 'diagnosis.wrongSetting' },
  partly: { icon: CircleDashed, color: 'text-warn', label: 'diagnosis.partlyCorrect' },
  secondary: { icon: CircleDashed, color: 'text-warn', label: 'diagnosis.secondary' },
  consequence: { icon: CircleDashed, color: 'text-warn', label: 'diagnosis.consequence' },
  wrong: { icon: X, color: 'text-bad', label: 'diagnosis.incorrect' },
} as const;

function verdictOf({
  right,
  partly,
  isSecondary,
  isConsequence,
  isSettingRight,
}: SubmittedDiagnosis): keyof typeof verdicts {
  if (right) return isSettingRight === false ? 'wrongSetting' : 'right';
  if (isConsequence === true) return 'consequence';
  return isSecondary === true ? 'secondary' : partly ? 'partly' : 'wrong';
}

export function DiagnosisResult({ submission }: { readonly submission: SubmittedDiagnosis }) {
  const t = useTranslate();
  const localize = useLocalize();
  const { icon: Icon, color, label } = verdicts[verdictOf(submission)];
  const { members, cause, setting } = submission.diagnosis;
  return (
    <p role="status" className="flex gap-2">
      <Icon size="1rem" className={classNames('mt-0.5 shrink-0', color)} aria-hidden />
      <span className="min-w-0">
        <strong className={classNames('font-semibold', color)}>{t(label)}</strong>
        <span className="ml-2 text-xs text-ink-3">{stopwatch(submission.atMs)}</span>
        <span className="block text-xs break-words text-ink-2">
          {members.length > 0 && `${members.join(', ')}: `}
          {capitalize(localize(causesMessages[cause]))}
          {setting !== undefined && ` (${settingName(setting)})`}
        </span>
      </span>
    </p>
  );
}
