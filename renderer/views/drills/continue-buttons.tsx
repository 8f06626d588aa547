/** The buttons of a debrief that open the next drill's briefing, or start a surprise on the same engine and in the same mode. */

import { ArrowRight, Shuffle } from 'lucide-react';
import type { EngineName } from '../../../cluster/api/engines.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { selectPreferences } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { CommandError } from '../command-error.tsx';
import { useOperations } from '../operations-context.tsx';
import { useQuery } from '../use-query.ts';
import { hasDrill, openDrillOf } from './course/tracks.ts';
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

export function ContinueButtons(finished: FinishedRun) {
  const { engine, unassisted } = finished;
  const t = useTranslate();
  const { state, start, isStarting, isBusy } = useStartDrill();
  const { level } = useSelect(selectPreferences).surprise;
  const { navigate } = useOperations();
  const next = useNextDrill(finished);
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
      {next !== null && (
        <Button tone="primary" onClick={() => navigate(recommendationRoute(next))}>
          {t('drillReport.next', { drill: next.drill })}
          <ArrowRight size="0.875rem" aria-hidden />
        </Button>
      )}
      <CommandError state={state} />
    </>
  );
}

/** Continues the run's campaign, or else its track. After any other run, it is the recommended drill. */
function useNextDrill({ run, drill, engine, unassisted }: FinishedRun): Omit<FinishedRun, 'run'> | null {
  const recommended = useRecommendation();
  const campaigns = useQuery('drill.campaigns', {}).query.last?.value ?? [];
  const track = useCourse()?.tracks.find((progress) => hasDrill(progress, drill));
  const campaign = campaigns.find(({ drills }) => drills.some((row) => row.run === run));
  const inCampaign = campaign?.drills.find((row) => row.run === null);
  if (inCampaign !== undefined) return { drill: inCampaign.drill, engine, unassisted };
  const inTrack = track && openDrillOf(track);
  if (inTrack === undefined) return recommended;
  return {
    drill: inTrack.id,
    engine: inTrack.engines.includes(engine) ? engine : inTrack.engine,
    unassisted,
  };
}
