/** What the account shows before the first failure: how the ensemble works, and the experiments' questions. */
import type { NextStep } from '#api/recovery/next-step.ts';
import { majorityOf } from '#base/majority.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEnsemble } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { TextWithTerms } from '../../shared/text/term.tsx';
import { QuestionButtons } from './experiment-buttons.tsx';
import type { ShownFailure } from './use-shown-failure.ts';

export function isIntroduction({ shown, experiment }: ShownFailure, step: NextStep | null): boolean {
  return shown === undefined && experiment === null && step === null;
}

export function Introduction() {
  const t = useTranslate();
  const ensemble = useSelect(selectEnsemble);
  if (ensemble === null) return null;
  const {
    leader: member,
    health: { total },
  } = ensemble;
  return (
    <>
      <p className="text-xs text-ink-2">
        {member !== null && (
          <TextWithTerms text={t('overview.summary', { member, majority: majorityOf(total), total })} />
        )}
      </p>
      <QuestionButtons />
    </>
  );
}
