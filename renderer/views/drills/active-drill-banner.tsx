/** Banner for continuing or aborting a drill that was started from this console. */
import { stopwatch } from '../../format/time.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { entryRoutes } from '../../store/route.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Banner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import { FailureText } from '../failure-text.tsx';
import { useOperations } from '../operations-context.tsx';
import { useCommand } from '../use-command.ts';
import { useLocalText } from '../use-local-text.ts';
import { phaseLabels } from './panel/phase-labels.ts';
import { selectLaunchedRun } from './run-selectors.ts';

export function ActiveDrillBanner() {
  const t = useTranslate();
  const localText = useLocalText();
  const { visitConsole } = useOperations();
  const run = useSelect(selectLaunchedRun);
  const { state, send } = useCommand('drill.abort');
  if (run === null) return null;
  const isEnding = run.phase === 'debriefing';
  return (
    <Banner
      tone="info"
      action={
        <span className="flex gap-2">
          <Button changes disabled={isEnding || state.kind === 'running'} onClick={() => void send({})}>
            {t('abort.start')}
          </Button>
          <Button
            tone="primary"
            onClick={() => run.console !== null && visitConsole(run.console, entryRoutes.overview)}
          >
            {t('drills.continue')}
          </Button>
        </span>
      }
    >
      <strong className="font-semibold">{t('drillPanel.inProgress', { drill: run.drill })}</strong>{' '}
      {localText(run.title)} · {t(phaseLabels[run.phase])}{' '}
      {run.elapsedMs !== null && stopwatch(run.elapsedMs)}
      {state.kind === 'failed' && <FailureText failure={state.failure} />}
    </Banner>
  );
}
