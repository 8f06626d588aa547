/** The Recovery screen: the next step, current problems, recovery options and the selected method's steps. */

import { ChevronDown } from 'lucide-react';
import { lazy, Suspense, useState } from 'react';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { RecoveryMethodName } from '#renderer/store/route.ts';
import { selectEnsemble, selectIsLive, selectNow, selectRoute } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Message } from '#renderer/ui/message.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { WithEffect } from '../overview-screen/with-effect.tsx';
import { useUnavailableReason } from '../shared/capabilities/use-capability.ts';
import { RunningJobs } from '../shared/commands/running-jobs.tsx';
import { useNextStep } from '../shared/next-step/use-next-step.ts';
import { BringBackMethod } from './bring-back-method.tsx';
import { ChangeSteps, isUnfinished } from './change-steps.tsx';
import { OpenCopiesPanel } from './copies/open-copies.tsx';
import { FileOperationsPanel } from './file-operations-panel.tsx';
import { ForceRecoveryMethod } from './force-recovery-method.tsx';
import { MembershipMethod } from './membership-method.tsx';
import { methodOf } from './method-link.tsx';
import { MethodsPanel } from './methods-panel.tsx';
import { ProblemsPanel } from './problems-panel.tsx';
import { RebuildMethod } from './rebuild-method.tsx';
import { RepairsPanel } from './repairs-panel.tsx';
import { ScanPanel } from './scan-panel.tsx';
import { StatusPanel } from './status-panel.tsx';
import { type ScanState, useScan } from './use-scan.ts';

/** A shorter outage is probably an election and does not justify reading every data directory. */
const electionMs = 2_000;

/** Loaded lazily because it includes the editor. */
const ServerRecovery = lazy(async () => ({
  default: (await import('./servers/server-recovery.tsx')).ServerRecovery,
}));

export function RecoveryScreen() {
  const t = useTranslate();
  const ensemble = useSelect(selectEnsemble);
  const hasServerFiles = useUnavailableReason('serverFiles') === null;
  const step = useNextStep();
  const isChosen = useSelect(({ route }) => route.screen === 'recovery' && route.method != null);
  if (ensemble === null) return <Message kind="waiting" title={t('app.loading')} />;
  return (
    <WithEffect needsRoom={!hasServerFiles && (isChosen || methodOf(step, ensemble) !== null)}>
      <Suspense fallback={<Message kind="waiting" title={t('app.opening')} />}>
        {hasServerFiles ? <ServerRecovery ensemble={ensemble} /> : <Recovery ensemble={ensemble} />}
      </Suspense>
    </WithEffect>
  );
}

function Recovery({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const live = useSelect(selectIsLive);
  const route = useSelect(selectRoute);
  const nowMs = useSelect(selectNow);
  const isServing = isEnsembleServing(ensemble);
  const recoveryRoute = route.screen === 'recovery' ? route : null;
  const scan = useScan(!isServing && nowMs - ensemble.health.sinceMs >= electionMs);
  const step = useNextStep();
  const recommended = methodOf(step, ensemble);
  // The method stays open while one of its steps takes effect.
  const [latest, setLatest] = useState(recommended);
  const current = step?.calls.length === 0 ? (recommended ?? latest) : recommended;
  if (current !== latest) setLatest(current);
  const method = recoveryRoute?.method ?? current;
  const hasProblems = ensemble.health.reasons.length > 0;
  const isIdle = method === null && step === null && !hasProblems && !ensemble.unassisted;
  const [areToolsOpen, setToolsOpen] = useState(false);
  return (
    <div className={classNames('@container flex grow flex-col gap-2.5 p-2.5', !live && 'grayscale')}>
      <StatusPanel ensemble={ensemble} step={step} />
      <RunningJobs except="planRecovery" />
      {method === null && hasProblems && !ensemble.unassisted && (
        <ProblemsPanel ensemble={ensemble} step={step} />
      )}
      <MethodsPanel recommended={current} shown={method} />
      <UnfinishedChange ensemble={ensemble} method={method} />
      {isIdle && (
        <Button
          tone="quiet"
          className="self-start"
          aria-expanded={areToolsOpen}
          onClick={() => setToolsOpen(!areToolsOpen)}
        >
          {t('recovery.tools')}
          <ChevronDown size="0.875rem" aria-hidden />
        </Button>
      )}
      <div hidden={isIdle && !areToolsOpen} className="flex flex-col gap-2.5">
        <SelectedMethod
          ensemble={ensemble}
          scan={scan}
          step={step}
          method={method}
          member={recoveryRoute?.member ?? null}
        />
        <div className="grid gap-2.5 @3xl:auto-cols-fr @3xl:grid-flow-col">
          {ensemble.unassisted ? (
            <RepairsPanel ensemble={ensemble} />
          ) : (
            method !== null && hasProblems && <ProblemsPanel ensemble={ensemble} step={step} />
          )}
          {!ensemble.unassisted && <OpenCopiesPanel />}
          <FileOperationsPanel ensemble={ensemble} />
        </div>
      </div>
    </div>
  );
}

/** An incomplete change blocks other membership changes. The `members` method already shows it as a step. */
function UnfinishedChange({
  ensemble,
  method,
}: {
  readonly ensemble: EnsembleView;
  readonly method: RecoveryMethodName | null;
}) {
  const t = useTranslate();
  const { change } = ensemble;
  if (!isUnfinished(change) || method === 'members') return null;
  return (
    <Panel title={t('recovery.change.title')}>
      <div className="px-3 pb-3">
        <ChangeSteps change={change} />
      </div>
    </Panel>
  );
}

function SelectedMethod(props: {
  readonly ensemble: EnsembleView;
  readonly scan: ScanState;
  readonly step: NextStep | null;
  readonly method: RecoveryMethodName | null;
  readonly member: number | null;
}) {
  const t = useTranslate();
  const { ensemble, scan, step, method } = props;
  const { found } = scan;
  switch (method) {
    case 'bringBack':
      return <BringBackMethod ensemble={ensemble} scan={found} />;
    case 'members':
      return <MembershipMethod ensemble={ensemble} step={step} member={props.member} />;
    case 'force':
      return <ForceRecoveryMethod ensemble={ensemble} scan={found} />;
    case 'rebuild':
      return <RebuildMethod ensemble={ensemble} scan={found} />;
    case null:
      return step?.kind === 'inspect' && scan.reading.kind !== 'failed' ? (
        <Message kind="waiting" title={t('recovery.inspecting')} />
      ) : (
        <ScanPanel scan={scan} />
      );
  }
}
