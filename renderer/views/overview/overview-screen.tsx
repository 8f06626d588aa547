/** The Overview screen: the live ensemble, or a replay of the last 30 minutes. */
import { lazy, Suspense, useEffect, useState } from 'react';
import { useTranslate } from '../../i18n/language-context.tsx';
import { selectHidesDetails } from '../../store/abilities.ts';
import { lastInstance } from '../../store/connection.ts';
import { selectEnsemble, selectNow, selectRoute } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Message } from '../../ui/message.tsx';
import { useOperations } from '../operations-context.tsx';
import { IncidentOffer, selectHasOutageToDiagnose } from '../recovery/incident-offer.tsx';
import { ReplayView } from '../replay/replay-view.tsx';
import { useReplay } from '../replay/use-replay.ts';
import { EnsembleDashboard } from './ensemble-dashboard.tsx';

const EnsemblePlayback = lazy(async () => ({
  default: (await import('../replay/ensemble-playback.tsx')).EnsemblePlayback,
}));
const EvidenceBar = lazy(async () => ({ default: (await import('../drills/evidence-bar.tsx')).EvidenceBar }));
const ReplaySteps = lazy(async () => ({ default: (await import('../replay/replay-steps.tsx')).ReplaySteps }));

/** Allowed error in the console's estimate of the server clock. */
const clockToleranceMs = 2_000;

/** Keyed by instance, so that a server restart discards the replay state. */
export function OverviewScreen() {
  const instance = useSelect((state) => lastInstance(state.connection));
  return <ReplayableOverview key={instance} />;
}

function ReplayableOverview() {
  const t = useTranslate();
  const { navigate, replace } = useOperations();
  const isLoaded = useSelect((state) => selectEnsemble(state) !== null);
  const route = useSelect(selectRoute);
  const [routeMs, member] = route.screen === 'overview' ? [route.at ?? null, route.member] : [null, null];
  const replay = useReplay(null, {
    routeMs,
    onMove: (at, isNew) =>
      (isNew ? navigate : replace)({ screen: 'overview', member, ...(at === null ? {} : { at }) }),
  });
  const hasOutage = useSelect(selectHasOutageToDiagnose);
  const hidesDetails = useSelect(selectHidesDetails);
  const isDrill = useSelect(({ run }) => run.facts?.purpose === 'drill');
  const [wantsReplay, setWantsReplay] = useState(false);
  const nowMs = useSelect(selectNow);
  const isFuture = replay.atMs !== null && replay.atMs > nowMs + clockToleranceMs;
  useEffect(() => {
    if (isFuture) replay.seek(null);
  }, [isFuture, replay.seek]);
  if (!isLoaded) return <Message kind="waiting" title={t('app.loading')} />;
  const { atMs, shownAtMs, seek } = replay;
  const showsReplay = isDrill ? wantsReplay || atMs !== null : !hidesDetails;
  const toggleReplay = () => {
    setWantsReplay(!showsReplay);
    if (atMs !== null) seek(null);
  };
  return (
    <div className="flex min-h-full flex-col">
      <Suspense>
        {isDrill && <EvidenceBar showsReplay={showsReplay} onToggleReplay={toggleReplay} />}
      </Suspense>
      <Suspense>{showsReplay && <EnsemblePlayback replay={replay} />}</Suspense>
      {hasOutage && atMs === null && (
        <div className="px-2.5 pt-2.5">
          <IncidentOffer />
        </div>
      )}
      <ReplayView replay={replay} hasLiveState>
        <EnsembleDashboard
          aside={
            atMs !== null && (
              <Suspense>
                <ReplaySteps replay={replay} atMs={shownAtMs ?? atMs} />
              </Suspense>
            )
          }
        />
      </ReplayView>
    </div>
  );
}
