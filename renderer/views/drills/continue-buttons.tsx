/** The buttons of a debrief that start another drill on the same engine and in the same mode. */

import { ArrowRight, Shuffle } from 'lucide-react';
import type { EngineName } from '../../../cluster/api/engines.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { selectPreferences } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { CommandError } from '../command-error.tsx';
import { useQuery } from '../use-query.ts';
import { useRecommendation } from './use-recommendation.ts';
import { useStartDrill } from './use-start-drill.ts';

export function ContinueButtons({
  run,
  engine,
  unassisted,
}: {
  readonly run: string;
  readonly engine: EngineName;
  readonly unassisted: boolean;
}) {
  const t = useTranslate();
  const { state, start, isStarting, isBusy } = useStartDrill();
  const { level } = useSelect(selectPreferences).surprise;
  const recommended = useRecommendation(engine);
  const campaigns = useQuery('drill.campaigns', {}).query.last?.value ?? [];
  const campaign = campaigns.find(({ drills }) => drills.some((row) => row.run === run));
  const drill = campaign?.drills.find((row) => row.run === null)?.drill ?? recommended?.drill;
  const disabled = isStarting || isBusy;
  return (
    <>
      <Button
        changes
        icon={<Shuffle size="0.875rem" aria-hidden />}
        disabled={disabled}
        onClick={() => void start({ engine, unassisted, ...(level === null ? {} : { level }) })}
      >
        {t('drillReport.surprise')}
      </Button>
      {drill !== undefined && (
        <Button
          changes
          tone="primary"
          disabled={disabled}
          onClick={() => void start({ drill, engine, unassisted })}
        >
          {isStarting ? t('start.creating') : t('drillReport.next', { drill })}
          <ArrowRight size="0.875rem" aria-hidden />
        </Button>
      )}
      <CommandError state={state} />
    </>
  );
}
