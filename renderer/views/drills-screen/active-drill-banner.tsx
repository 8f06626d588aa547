/** The banners for a drill that was started from this console: to continue or abort it, and to open its debrief. */

import { stopwatch } from '#renderer/format/time.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes } from '#renderer/store/route.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { useLocalText } from '../shared/text/use-local-text.ts';
import { AbortButton } from './panel/end-section.tsx';
import { phaseLabels } from './panel/phase-labels.ts';
import { reportRoute, selectEndedRun, selectLaunchedRun } from './run-selectors.ts';

export function ActiveDrillBanner() {
  const t = useTranslate();
  const localText = useLocalText();
  const { visitConsole } = useOperations();
  const run = useSelect(selectLaunchedRun);
  if (run === null || run.checked !== undefined) return null;
  const isEnding = run.phase === 'debriefing';
  return (
    <Banner
      tone="info"
      action={
        <span className="flex gap-2">
          <AbortButton disabled={isEnding} />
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
    </Banner>
  );
}

/** For a page that was closed or disconnected when the drill ended. */
export function EndedDrillBanner() {
  const t = useTranslate();
  const localText = useLocalText();
  const { navigate } = useOperations();
  const run = useSelect(selectEndedRun);
  const shownRun = useSelect(({ route }) => (route.screen === 'drills' && 'run' in route ? route.run : null));
  if (run === null || run.run === shownRun) return null;
  const open = <Button onClick={() => navigate(reportRoute(run.run))}>{t('drillPanel.openDebrief')}</Button>;
  return (
    <Banner tone="info" action={open}>
      <strong className="font-semibold">{t('drillOutcome.title')}</strong> {localText(run.title)}
    </Banner>
  );
}
