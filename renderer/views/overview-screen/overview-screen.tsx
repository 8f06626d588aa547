/** The Overview screen: the experiments, the ring, the account of a failure and the timeline. Live or in replay. */
import { useDeferredValue, useEffect } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { lastInstance } from '#renderer/store/connection.ts';
import { selectEnsemble, selectIsPractice, selectNow, selectRoute } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { OverviewBanner, OverviewSteps } from '../shared/replay/overview-replay.tsx';
import { ReplayView } from '../shared/replay/replay-view.tsx';
import { type Replay, useReplay } from '../shared/replay/use-replay.ts';
import { useTimeline } from '../shared/timeline/use-timeline.ts';
import { ChangeProgress } from './change-progress.tsx';
import { CompactPicture } from './compact-picture.tsx';
import { EnsembleDashboard } from './ensemble-dashboard.tsx';
import { ExperimentsBar } from './experiments/experiments-bar.tsx';
import { useShownFailure } from './experiments/use-shown-failure.ts';
import { LocalAccount } from './local-account.tsx';
import { LocalTabs } from './local-tabs.tsx';
import { OverviewLayout } from './overview-layout.tsx';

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
  const fitted = useTimeline(account.shown);
  const change = useSelect((state) => selectEnsemble(state)?.change ?? null);
  const isPractice = useSelect(selectIsPractice);
  const isDrill = useSelect(({ run }) => run.facts?.purpose === 'drill');
  const isAboveTerminal = useSelect(({ frame }) => isDrill && frame.terminal !== null);
  // Entering or leaving a replay replaces two panels. That update is deferred to avoid a long task.
  const pastMs = useDeferredValue(replay.atMs === null ? null : (replay.shownAtMs ?? replay.atMs));
  const isCompact = isAboveTerminal && pastMs === null;
  return (
    <OverviewLayout>
      {pastMs !== null && <OverviewBanner replay={replay} atMs={pastMs} />}
      {pastMs === null && isPractice && <ExperimentsBar account={account} />}
      {!isCompact && (
        <ReplayView replay={replay} hasLiveState>
          <EnsembleDashboard
            aside={
              pastMs === null ? (
                (isPractice || isDrill) && <LocalAccount account={account} fitted={fitted} />
              ) : (
                <OverviewSteps replay={replay} atMs={pastMs} />
              )
            }
          />
        </ReplayView>
      )}
      {pastMs === null && change !== null && <ChangeProgress change={change} />}
      <div
        className={
          isCompact
            ? 'grid grow grid-rows-[auto_1fr] gap-x-2 gap-y-1.5 @[38rem]:grid-cols-[clamp(15rem,36%,28rem)_minmax(0,1fr)]'
            : 'contents'
        }
      >
        {isCompact && <CompactPicture fitted={fitted} />}
        <LocalTabs
          replay={replay}
          fitted={fitted}
          account={isCompact && <LocalAccount account={account} fitted={fitted} isReadOnly />}
        />
      </div>
    </OverviewLayout>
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
