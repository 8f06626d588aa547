/** The ring with either the experiments or the details: the workload and the members' table. Live or in replay. */

import { Copy, Plus, Zap } from 'lucide-react';
import { lazy, type ReactNode, Suspense, useRef, useState } from 'react';
import type { EnsembleView } from '../../../cluster/api/ensemble/ensemble.ts';
import { majorityOf } from '../../../cluster/base/majority.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { selectHidesDetails } from '../../store/abilities.ts';
import { entryRoutes } from '../../store/route.ts';
import { selectEnsemble, selectIsLive, selectIsPractice, selectPreferences } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Button, IconButton } from '../../ui/button.tsx';
import { classNames } from '../../ui/class-names.ts';
import { Message } from '../../ui/message.tsx';
import { Panel } from '../../ui/panel.tsx';
import { Switch } from '../../ui/switch.tsx';
import { useOperations } from '../operations-context.tsx';
import { useIsReplay } from '../replay-context.tsx';
import { useUnavailableReason } from '../use-capability.ts';
import { EnsembleDiagram } from './ensemble-diagram.tsx';
import { LazyChangeDialog } from './lazy-dialogs.tsx';
import { LinkLegend } from './link-legend.tsx';

const MemberTable = lazy(async () => ({ default: (await import('./member-table.tsx')).MemberTable }));

const ChangeProgress = lazy(async () => ({
  default: (await import('./change-progress.tsx')).ChangeProgress,
}));

/** Loaded lazily so that the chart library does not delay the diagram. */
const WorkloadPanel = lazy(async () => ({
  default: (await import('./workload-panel.tsx')).WorkloadPanel,
}));

const ApplicationSummary = lazy(async () => ({
  default: (await import('../application-summary.tsx')).ApplicationSummary,
}));

const ExperimentsPanel = lazy(async () => ({
  default: (await import('../experiments/experiments-panel.tsx')).ExperimentsPanel,
}));
const OutcomePanel = lazy(async () => ({
  default: (await import('../experiments/outcome-panel.tsx')).OutcomePanel,
}));

/** `aside` is rendered above the workload panel. */
export function EnsembleDashboard({ aside }: { readonly aside: ReactNode }) {
  const ensemble = useSelect(selectEnsemble);
  return ensemble === null ? null : <Content ensemble={ensemble} aside={aside} />;
}

function Content({ ensemble, aside }: { readonly ensemble: EnsembleView; readonly aside: ReactNode }) {
  const t = useTranslate();
  const live = useSelect(selectIsLive);
  const isPast = useIsReplay();
  const showsDetails = !useSelect(selectHidesDetails) || isPast;
  // A drill explains its failure only in the debrief.
  const isPractice = useSelect(selectIsPractice) && !isPast;
  const toolbar = !isPast && (
    <div className="flex min-w-0 items-center gap-1.5 text-xs">
      <span className="whitespace-nowrap text-ink-3 @max-6xl:sr-only">{t('overview.connect')}</span>
      <code title={`${t('overview.connect')} ${ensemble.connect}`} className="truncate font-mono select-all">
        {ensemble.connect}
      </code>
      {showsDetails && <DiagramToolbar connect={ensemble.connect} />}
      {isPractice && <DetailsSwitch />}
    </div>
  );
  // Above a drill's terminal, there is room only for the table.
  const isAboveTerminal = useSelect(
    ({ run, frame }) => run.facts?.purpose === 'drill' && frame.terminal !== null,
  );
  const hasTerminal = useSelect(({ frame }) => frame.terminal !== null);
  // An unassisted drill withholds the link states, so its diagram would only repeat the table.
  const hasDiagram = isPast || !(ensemble.unassisted || isAboveTerminal);
  const hasWorkload = useSelect(({ run }) => run.facts?.purpose !== 'rehearsal');
  const workload = hasWorkload && showsDetails && (
    <Suspense fallback={<Message kind="waiting" title={t('app.opening')} />}>
      <WorkloadPanel />
    </Suspense>
  );
  const hasSideColumn = hasWorkload || Boolean(aside);
  // Reading the tree opens a session, which would add transactions to an idle ensemble.
  const hasApplication = useSelect(
    ({ workload: { view } }) => view?.state === 'running' && Boolean(view.application),
  );
  return (
    <div
      className={classNames(
        '@container flex grow flex-col gap-2.5 p-2.5',
        !live && 'grayscale',
        isPast && 'bg-warn-soft bg-hatched',
      )}
    >
      <Suspense>{!showsDetails && <ExperimentsPanel ensemble={ensemble} />}</Suspense>
      {hasDiagram ? (
        <div
          className={classNames(
            'grid grow',
            hasTerminal && !showsDetails
              ? 'min-h-56'
              : 'min-h-[21rem] [@media(max-height:47rem)]:min-h-[18.5rem]',
            'grid-cols-[minmax(0,1fr)] grid-rows-[21rem_auto] gap-2.5',
            '@[38rem]:grid-rows-[auto]',
            hasSideColumn && showsDetails && '@[38rem]:grid-cols-[minmax(0,1fr)_15rem]',
            hasSideColumn &&
              showsDetails &&
              '@3xl:grid-cols-[minmax(0,1fr)_19rem] @[90rem]:grid-cols-[minmax(0,1fr)_25rem]',
            !showsDetails && '@[38rem]:grid-cols-[minmax(0,1fr)_clamp(21rem,41%,36rem)]',
          )}
        >
          <Panel title={t('overview.diagram')} aside={toolbar}>
            {!showsDetails && !hasTerminal && <RingSummary ensemble={ensemble} />}
            <div className="relative min-h-0 grow">
              <div className="absolute inset-0 px-2">
                <EnsembleDiagram ensemble={ensemble} />
              </div>
            </div>
            <LinkLegend hasClients={isPractice} />
          </Panel>
          <div className="@[38rem]:relative" hidden={!hasSideColumn}>
            <div className="flex flex-col gap-2.5 @[38rem]:absolute @[38rem]:inset-0">
              {aside}
              <Suspense>{isPractice && <OutcomePanel isBrief={showsDetails} />}</Suspense>
              {workload}
            </div>
          </div>
        </div>
      ) : (
        <div className="max-w-full self-end" hidden={isAboveTerminal}>
          {toolbar}
        </div>
      )}
      {!isPast && ensemble.change !== null && (
        <Suspense>
          <ChangeProgress change={ensemble.change} />
        </Suspense>
      )}
      <Suspense>{showsDetails && <MemberTable ensemble={ensemble} />}</Suspense>
      {!hasDiagram && !isAboveTerminal && workload}
      {!isPast && showsDetails && hasApplication && (
        <Suspense>
          <ApplicationSummary path="/" className="rounded-lg border border-line bg-surface" />
        </Suspense>
      )}
    </div>
  );
}

function RingSummary({ ensemble: { leader, health } }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const counts = { majority: majorityOf(health.total), total: health.total };
  return (
    <p className="px-3 pb-2 text-ink-2">
      {leader === null
        ? t('overview.summaryNoLeader', counts)
        : t('overview.summary', { ...counts, member: leader })}
    </p>
  );
}

function DetailsSwitch() {
  const t = useTranslate();
  const { setPreferences } = useOperations();
  const { showsDetails } = useSelect(selectPreferences);
  return (
    <Switch
      label={t('overview.details')}
      on={showsDetails}
      onChange={(on) => setPreferences({ showsDetails: on })}
    />
  );
}

function DiagramToolbar({ connect }: { readonly connect: string }) {
  const t = useTranslate();
  const { copyText, navigate } = useOperations();
  const addButton = useRef<HTMLButtonElement>(null);
  const canAdd = useUnavailableReason('membership') === null;
  const isDrill = useSelect((state) => state.run.facts?.purpose === 'drill');
  const [adding, setAdding] = useState(false);
  return (
    <>
      <IconButton label={t('common.copy')} onClick={() => void copyText(connect)}>
        <Copy size="0.875rem" aria-hidden />
      </IconButton>
      {!isDrill && (
        <Button icon={<Zap size="0.875rem" aria-hidden />} onClick={() => navigate(entryRoutes.faults)}>
          {t('overview.injectFault')}
        </Button>
      )}
      {canAdd && !isDrill && (
        <Button
          ref={addButton}
          changes
          icon={<Plus size="0.875rem" aria-hidden />}
          onClick={() => setAdding(true)}
        >
          {t('overview.add')}
        </Button>
      )}
      {adding && (
        <LazyChangeDialog change={{ kind: 'add' }} returnTo={addButton} onClose={() => setAdding(false)} />
      )}
    </>
  );
}
