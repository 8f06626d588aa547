/**
 * The "Force quorum recovery" method, which is blocked while a quorum can still be started. Progress is
 * derived from the ensemble and its events, so it survives a page reload.
 */

import { useState } from 'react';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import type { RecoveryPreview, RecoveryScan } from '#api/recovery/recovery.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Failure } from '#renderer/store/failure.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { useFreshQuery } from '../shared/commands/use-fresh-query.ts';
import { FailureText } from '../shared/text/failure-text.tsx';
import { useBackupStep } from './backup-step.tsx';
import { DirectoriesTable } from './directories-table.tsx';
import { ForceApply } from './force-apply.tsx';
import { unreadableMembers } from './loss-confirmation.tsx';
import { confirmLossStep, fenceStep } from './loss-steps.tsx';
import { isCompletingRecovery, MethodLink, permittedMethod } from './method-link.tsx';
import { MethodPanel } from './method-panel.tsx';
import { PlanFacts } from './plan-facts.tsx';
import { usePostRecoverySteps } from './post-recovery-steps.tsx';
import { isInProgress, lastRecovery } from './recovery-run.ts';
import { RejectionNote, ServerRejectionNote } from './rejection-note.tsx';
import { RunProgress } from './run-progress.tsx';
import type { MethodStep } from './step.ts';
import { useConfirmations } from './use-confirmations.ts';

interface ForceProps {
  readonly ensemble: EnsembleView;
  readonly scan: RecoveryScan | null;
}

export function ForceRecoveryMethod({ ensemble, scan }: ForceProps) {
  const t = useTranslate();
  const run = lastRecovery(useSelect((state) => state.eventList.events));
  const isServing = isEnsembleServing(ensemble);
  const isPermitted = !isServing && scan !== null && !scan.unassisted && permittedMethod(scan) === 'force';
  const isCompleting = !ensemble.unassisted && isCompletingRecovery(ensemble);
  if (isInProgress(run) || isCompleting || (run.state === 'finished' && !isPermitted))
    return <AfterForce ensemble={ensemble} />;
  if (isServing) return <ForceRefused scan={null} />;
  if (scan === null) return <Message kind="waiting" title={t('recovery.inspecting')} />;
  return isPermitted || scan.unassisted ? (
    <BeforeForce ensemble={ensemble} scan={scan} />
  ) : (
    <ForceRefused scan={scan} />
  );
}

const titles = [
  ['recovery.force.confirmLoss', 'recovery.force.confirmLossWhy', 'word'],
  ['recovery.force.fence', 'recovery.force.fenceWhy', 'measured'],
  ['recovery.force.backup', 'recovery.force.backupWhy', 'measured'],
  ['recovery.force.survivor', 'recovery.force.survivorWhy', 'measured'],
  ['recovery.force.plan', 'recovery.force.planWhy', 'measured'],
  ['recovery.force.apply', 'recovery.force.applyWhy', 'word'],
] as const;

function ForceRefused({ scan }: Pick<ForceProps, 'scan'>) {
  const majority = scan?.majority ?? null;
  const t = useTranslate();
  return (
    <MethodPanel
      title={t('recovery.method.force')}
      purpose={t('recovery.force.purpose')}
      steps={titles.map(([title, why, by]) => ({ title, why, by, state: 'later' }))}
    >
      {scan !== null && permittedMethod(scan) === 'rebuild' ? (
        <RejectionNote reason={t('recovery.refusal.nothingThere')} detail={t('recovery.noDirectory')}>
          <MethodLink method="rebuild" />
        </RejectionNote>
      ) : (
        <RejectionNote
          reason={t('recovery.refusal.majorityStarts')}
          detail={
            majority === null
              ? t('recovery.majorityIntact')
              : t('recovery.majorityStarts', { members: majority.join(', ') })
          }
        >
          <MethodLink method="bringBack" />
        </RejectionNote>
      )}
    </MethodPanel>
  );
}

function BeforeForce(props: { readonly ensemble: EnsembleView; readonly scan: RecoveryScan }) {
  const t = useTranslate();
  const { ensemble, scan } = props;
  const confirmations = useConfirmations();
  const [chosen, choose] = useState<number | null>(null);
  const survivor = chosen ?? scan.recommended;
  const { response, query, refetch } = useFreshQuery('recovery.plan', { survivor });
  // An unassisted drill has no default survivor, so it shows no plan until the operator selects one.
  const preview = survivor === null ? null : response;
  const lossStep = confirmLossStep(unreadableMembers(scan.members), confirmations);
  const backup = useBackupStep(ensemble);
  const plan = preview?.plan ?? null;
  const steps: readonly MethodStep[] = [
    lossStep,
    fenceStep(ensemble, scan),
    backup,
    survivorStep({
      scan,
      preview,
      failure: survivor !== null && query.kind === 'failed' ? query.failure : null,
      chosen: survivor,
      choose,
    }),
    {
      title: 'recovery.force.plan',
      why: 'recovery.force.planWhy',
      state: plan === null ? 'later' : 'done',
      by: 'measured',
      open: true,
      ...(plan === null ? {} : { content: <PlanFacts plan={plan} scan={scan} /> }),
    },
    {
      title: 'recovery.force.apply',
      why: 'recovery.force.applyWhy',
      state: plan === null ? 'later' : 'now',
      by: 'word',
      open: lossStep.state === 'done',
      ...(plan === null
        ? {}
        : {
            content: (
              <ForceApply plan={plan} isLossConfirmed={lossStep.state === 'done'} onChanged={refetch} />
            ),
          }),
    },
  ];
  return (
    <MethodPanel title={t('recovery.method.force')} purpose={t('recovery.force.purpose')} steps={steps} />
  );
}

function survivorStep(props: {
  readonly scan: RecoveryScan;
  readonly preview: RecoveryPreview | null;
  readonly failure: Failure | null;
  readonly chosen: number | null;
  readonly choose: (member: number) => void;
}): MethodStep {
  const { scan, preview, failure, chosen, choose } = props;
  const [refusal] = preview?.refusals ?? [];
  return {
    title: 'recovery.force.survivor',
    why: 'recovery.force.survivorWhy',
    state: preview?.plan?.survivor === chosen ? 'done' : 'now',
    by: 'measured',
    open: true,
    content: (
      <div className="flex flex-col gap-2">
        <DirectoriesTable scan={scan} choice={{ chosen, onChoose: choose }} />
        {refusal !== undefined && <ServerRejectionNote refusal={refusal} />}
        {failure !== null && (
          <div role="alert" className="text-bad">
            <FailureText failure={failure} />
          </div>
        )}
      </div>
    ),
  };
}

/** The preparatory steps are left out, because the operator may have skipped them. */
function AfterForce({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const run = lastRecovery(useSelect((state) => state.eventList.events));
  const applied = !isInProgress(run);
  const after = usePostRecoverySteps(ensemble, { isRecovered: applied, recoveryId: `force ${run.atMs}` });
  const steps: readonly MethodStep[] = [
    {
      title: 'recovery.force.apply',
      why: 'recovery.force.applyWhy',
      state: applied ? 'done' : 'running',
      by: 'measured',
      content: <RunProgress run={run} />,
    },
    ...after,
  ];
  return (
    <MethodPanel title={t('recovery.method.force')} purpose={t('recovery.force.purpose')} steps={steps} />
  );
}
