/** The buttons of a debrief that open the next step, or start a surprise on the same engine and in the same mode. */

import { ArrowRight, Shuffle } from 'lucide-react';
import type { EngineName } from '#api/engine/engines.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectPreferences } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { NextStepButton } from './course/course-step.tsx';
import { useCourse } from './course/use-course.ts';
import { recommendationRoute } from './skill-table.tsx';
import { useRecommendation } from './use-recommendation.ts';
import { useStartDrill } from './use-start-drill.ts';

interface FinishedRun {
  readonly run: string;
  readonly drill: string;
  readonly engine: EngineName;
  readonly unassisted: boolean;
}

/** After a failure, they leave the emphasis to the button that repeats the drill. */
export function ContinueButtons({ isPrimary, ...finished }: FinishedRun & { readonly isPrimary: boolean }) {
  const { engine, unassisted } = finished;
  const t = useTranslate();
  const { state, start, isStarting, isBusy } = useStartDrill();
  const { level } = useSelect(selectPreferences).surprise;
  const { navigate } = useOperations();
  const recommended = useRecommendation();
  const inCampaign = useNextInCampaign(finished);
  const course = useCourse();
  const step = inCampaign === null ? course?.next : undefined;
  const next = inCampaign ?? (course !== null && step === undefined ? recommended : null);
  return (
    <>
      <Button
        changes
        icon={<Shuffle size="0.875rem" aria-hidden />}
        disabled={isStarting || isBusy}
        onClick={() => void start({ engine, unassisted, ...(level === null ? {} : { level }) })}
      >
        {t(isStarting ? 'start.creating' : 'drillReport.surprise')}
      </Button>
      {step !== undefined && <NextStepButton step={step} isPrimary={isPrimary} />}
      {next !== null && (
        <Button {...(isPrimary && { tone: 'primary' })} onClick={() => navigate(recommendationRoute(next))}>
          {t('drillReport.next', { drill: next.drill })}
          <ArrowRight size="0.875rem" aria-hidden />
        </Button>
      )}
      <CommandError state={state} />
    </>
  );
}

function useNextInCampaign({ run, engine, unassisted }: FinishedRun): Omit<FinishedRun, 'run'> | null {
  const campaigns = useQuery('drill.campaigns', {}).query.last?.value ?? [];
  const campaign = campaigns.find(({ drills }) => drills.some((row) => row.run === run));
  const drill = campaign?.drills.find((row) => row.run === null)?.drill;
  return drill === undefined ? null : { drill, engine, unassisted };
}
