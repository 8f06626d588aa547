/** The Overview screen: the experiments, the ring, the account of a failure and the timeline. Live or in replay. */
import { lazy, Suspense, useDeferredValue, useEffect } from 'react';
import { useTranslate } from '../../i18n/language-context.tsx';
import { lastInstance } from '../../store/connection.ts';
import {
  selectEnsemble,
  selectIsPractice,
  selectIsUnassisted,
  selectNow,
  selectRoute,
} from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Message } from '../../ui/message.tsx';
import { useOperations } from '../context/operations-context.tsx';
import { useShownFailure } from '../experiments/use-shown-failure.ts';
import { IncidentOffer, selectHasOutageToDiagnose } from '../recovery/incident-offer.tsx';
import { ReplayView } from '../replay/replay-view.tsx';
import { type Replay, useReplay } from '../replay/use-replay.ts';
import { EnsembleDashboard } from './ensemble-dashboard.tsx';
import { LazyWorkloadPanel } from './lazy-workload.tsx';

const OverviewBanner = lazy(async () => ({
  default: (await import('../replay/overview-replay.tsx')).OverviewBanner,
}));
const OverviewSteps = lazy(async () => ({
  default: (await import('../replay/overview-replay.tsx')).OverviewSteps,
}));
const EvidenceBar = lazy(async () => ({ default: (await import('../drills/evidence-bar.tsx')).EvidenceBar }));
const ExperimentsBar = lazy(async () => ({
  default: (await import('../experiments/experiments-bar.tsx')).ExperimentsBar,
}));
const OutcomePanel = lazy(async () => ({
  default: (await import('../experiments/outcome-panel.tsx')).OutcomePanel,
}));
const ChangeProgress = lazy(async () => ({
  default: (await import('./change-progress.tsx')).ChangeProgress,
}));
const LocalTabs = lazy(async () => ({ default: (await import('./local-tabs.tsx')).LocalTabs }));

/** Allowed error in the console's estimate of the server clock. */
const clockToleranceMs = 2_000;

/** Keyed by instance, so that a server restart discards the replay state. */
export function OverviewScreen() {
  const t = useTranslate();
  const instance = useSelect((state) => lastInstance(state.connection));
  const isLoaded = useSelect((state) => selectEnsemble(state) !== null);
  return isLoaded ? <Overview key={instance} /> : <Message kind="waiting" title={t('app.loading')} />;
}

function Overview() {
  const replay = useOverviewReplay();
  const account = useShownFailure();
  const hasOutage = useSelect(selectHasOutageToDiagnose);
  const change = useSelect((state) => selectEnsemble(state)?.change ?? null);
  // A drill explains its failure only in the debrief.
  const isPractice = useSelect(selectIsPractice);
  const isDrill = useSelect(({ run }) => run.facts?.purpose === 'drill');
  // Above a drill's terminal, there is room only for the tabs.
  const isAboveTerminal = useSelect(({ frame }) => isDrill && frame.terminal !== null);
  // An unassisted drill withholds the link states, so its ring would only repeat the table.
  const isUnassisted = useSelect(selectIsUnassisted);
  // Entering or leaving a replay replaces two panels. That update is deferred to avoid a long task.
  const pastMs = useDeferredValue(replay.atMs === null ? null : (replay.shownAtMs ?? replay.atMs));
  const hasRing = pastMs !== null || !(isUnassisted || isAboveTerminal);
  const liveAside = isPractice ? <OutcomePanel {...account} /> : isDrill && <LazyWorkloadPanel />;
  return (
    <div className="@container flex min-h-full flex-col gap-2 p-2">
      <Suspense fallback={<div className="h-10" />}>
        {pastMs !== null && <OverviewBanner replay={replay} atMs={pastMs} />}
        {pastMs === null && isPractice && <ExperimentsBar />}
        {pastMs === null && isDrill && <EvidenceBar />}
      </Suspense>
      {hasOutage && isDrill && pastMs === null && <IncidentOffer />}
      {hasRing && (
        <ReplayView replay={replay} hasLiveState>
          <EnsembleDashboard
            aside={pastMs === null ? liveAside : <OverviewSteps replay={replay} atMs={pastMs} />}
          />
        </ReplayView>
      )}
      <Suspense>{pastMs === null && change !== null && <ChangeProgress change={change} />}</Suspense>
      <Suspense fallback={<div className="h-56" />}>
        <LocalTabs replay={replay} failure={account.shown} />
      </Suspense>
      {!hasRing && !isAboveTerminal && <LazyWorkloadPanel />}
    </div>
  );
}

function useOverviewReplay(): Replay {
  const { navigate, replace } = useOperations();
  const route = useSelect(selectRoute);
  const [routeMs, member] = route.screen === 'overview' ? [route.at ?? null, route.member] : [null, null];
  const replay = useReplay(null, {
    routeMs,
    onMove: (at, isNew) =>
      (isNew ? navigate : replace)({ screen: 'overview', member, ...(at === null ? {} : { at }) }),
  });
  const isFuture = useSelect(
    (state) => replay.atMs !== null && replay.atMs > selectNow(state) + clockToleranceMs,
  );
  useEffect(() => {
    if (isFuture) replay.seek(null);
  }, [isFuture, replay.seek]);
  return replay;
}
