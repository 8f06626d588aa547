/** The tabs of a local ensemble's Overview: its members and the workload. */
import { Plus } from 'lucide-react';
import { lazy, type ReactNode, Suspense, useRef, useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEnsemble, selectIsLive, selectIsPractice } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { EvidenceMenu } from '../drills-screen/evidence-menu.tsx';
import { useUnavailableReason } from '../shared/capabilities/use-capability.ts';
import { ReplayState } from '../shared/replay/replay-view.tsx';
import type { Replay } from '../shared/replay/use-replay.ts';
import type { FailureTimeline } from '../shared/timeline/use-timeline.ts';
import { LazyChangeDialog } from './lazy-dialogs.tsx';
import { LazyWorkload } from './lazy-workload.tsx';
import { MemberTable } from './member-table.tsx';
import { type OverviewTab, OverviewTabs } from './overview-tabs.tsx';

const ApplicationSummary = lazy(async () => ({
  default: (await import('../shared/applications/application-summary.tsx')).ApplicationSummary,
}));

/** The experiment on locks has two clients, and the workload has one lane. */
const reservedClientLanes = 3;

export function LocalTabs(props: {
  readonly replay: Replay;
  readonly fitted: FailureTimeline;
  /** Above a drill's terminal, the account is a tab, and the tabs fill their column. */
  readonly account: ReactNode;
}) {
  const t = useTranslate();
  const { replay, fitted } = props;
  const isDrill = useSelect(({ run }) => run.facts?.purpose === 'drill');
  const isPractice = useSelect(selectIsPractice);
  const live = useSelect(selectIsLive);
  const memberCount = useSelect((state) => selectEnsemble(state)?.members.length ?? 0);
  const isLive = replay.atMs === null;
  // Reading the tree opens a session, which would add transactions to an idle ensemble.
  const hasApplication = useSelect(
    ({ workload: { view } }) => view?.state === 'running' && Boolean(view.application),
  );
  const members: OverviewTab = {
    value: 'members',
    label: t('lanes.members'),
    content: (
      <ReplayState replay={replay}>
        <div className="min-h-0 overflow-y-auto">
          <MemberTable />
        </div>
      </ReplayState>
    ),
    tools: isLive && <MemberTools />,
  };
  const workload = {
    value: 'workload',
    label: t('workload.title'),
    content: (
      <ReplayState replay={replay}>
        <div className="flex min-h-0 flex-col overflow-y-auto pt-2 *:shrink-0">
          <LazyWorkload />
          <Suspense>
            {isLive && isPractice && hasApplication && (
              <ApplicationSummary path="/" className="border-t border-line" />
            )}
          </Suspense>
        </div>
      </ReplayState>
    ),
  };
  const content = <div className="flex h-0 grow flex-col *:border-0">{props.account}</div>;
  const account = props.account ? [{ value: 'account', label: t('lanes.account'), content }] : [];
  return (
    <OverviewTabs
      replay={replay}
      fitted={fitted}
      tables={isPractice ? [members, workload] : isDrill ? [...account, members, workload] : [members]}
      laneCount={1 + memberCount + (isPractice ? reservedClientLanes : 1)}
      tools={isDrill && isLive && <EvidenceMenu />}
      isFilling={account.length > 0}
      className={classNames(!live && 'grayscale')}
    />
  );
}

function MemberTools() {
  const t = useTranslate();
  const button = useRef<HTMLButtonElement>(null);
  const canAdd = useUnavailableReason('membership') === null;
  const isDrill = useSelect((state) => state.run.facts?.purpose === 'drill');
  const [adding, setAdding] = useState(false);
  if (!canAdd || isDrill) return null;
  return (
    <>
      <Button
        ref={button}
        changes
        icon={<Plus size="0.875rem" aria-hidden />}
        onClick={() => setAdding(true)}
      >
        {t('overview.add')}
      </Button>
      {adding && (
        <LazyChangeDialog change={{ kind: 'add' }} returnTo={button} onClose={() => setAdding(false)} />
      )}
    </>
  );
}
