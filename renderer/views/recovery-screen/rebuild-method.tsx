/** The "Rebuild from a backup" method, which is blocked while any data directory is readable. */

import { useState } from 'react';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import type { BackupView } from '#api/recovery/backups.ts';
import type { RecoveryScan } from '#api/recovery/recovery.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { unreadableMembers } from './loss-confirmation.tsx';
import { confirmLossStep, fenceStep } from './loss-steps.tsx';
import { MethodLink, permittedMethod } from './method-link.tsx';
import { MethodPanel } from './method-panel.tsx';
import { usePostRecoverySteps } from './post-recovery-steps.tsx';
import { RebuildConfirmation } from './rebuild-confirmation.tsx';
import { RebuildSource } from './rebuild-source.tsx';
import { isInProgress, lastRebuild } from './recovery-run.ts';
import { RejectionNote } from './rejection-note.tsx';
import type { MethodStep } from './step.ts';
import { useConfirmations } from './use-confirmations.ts';

interface RebuildProps {
  readonly ensemble: EnsembleView;
  readonly scan: RecoveryScan | null;
}

const titles = [
  ['recovery.force.confirmLoss', 'recovery.force.confirmLossWhy', 'word'],
  ['recovery.force.fence', 'recovery.rebuild.fenceWhy', 'measured'],
  ['recovery.rebuild.source', 'recovery.rebuild.sourceWhy', 'measured'],
  ['recovery.rebuild.apply', 'recovery.rebuild.applyWhy', 'word'],
] as const;

export function RebuildMethod({ ensemble, scan }: RebuildProps) {
  const t = useTranslate();
  const run = lastRebuild(useSelect((state) => state.eventList.events));
  const isServing = isEnsembleServing(ensemble);
  const permitted = isServing || scan === null || scan.unassisted ? null : permittedMethod(scan);
  if (isInProgress(run) || (run.state === 'finished' && permitted !== 'rebuild'))
    return <AfterRebuild ensemble={ensemble} />;
  if (!isServing && scan === null) return <Message kind="waiting" title={t('recovery.inspecting')} />;
  if (!isServing && scan !== null && (permitted === 'rebuild' || scan.unassisted))
    return <BeforeRebuild ensemble={ensemble} scan={scan} />;
  const isMajority = permitted !== 'force';
  return (
    <MethodPanel
      title={t('recovery.method.rebuild')}
      purpose={t('recovery.rebuild.purpose')}
      steps={titles.map(([title, why, by]) => ({ title, why, by, state: 'later' }))}
    >
      <RejectionNote
        reason={t(isMajority ? 'recovery.refusal.majorityStarts' : 'recovery.refusal.survivorLeft')}
        detail={
          isMajority
            ? t('recovery.majorityIntact')
            : t('recovery.directoryLeft', { member: scan?.recommended ?? 0 })
        }
      >
        <MethodLink method={isMajority ? 'bringBack' : 'force'} />
      </RejectionNote>
    </MethodPanel>
  );
}

function BeforeRebuild(props: { readonly ensemble: EnsembleView; readonly scan: RecoveryScan }) {
  const t = useTranslate();
  const { ensemble, scan } = props;
  const confirmations = useConfirmations();
  const { query } = useQuery('backup.list', {}, { everyMs: 5_000 });
  const backups = query.last?.value.backups ?? [];
  const [chosen, choose] = useState<string | null>(null);
  const source =
    backups.find(({ name }) => name === chosen) ??
    latestIntactBackup(backups, query.last?.value.cluster ?? null);
  const lossStep = confirmLossStep(unreadableMembers(scan.members), confirmations);
  const steps: readonly MethodStep[] = [
    lossStep,
    { ...fenceStep(ensemble, scan), why: 'recovery.rebuild.fenceWhy' },
    {
      title: 'recovery.rebuild.source',
      why: 'recovery.rebuild.sourceWhy',
      state: source === null ? 'now' : 'done',
      by: 'measured',
      open: true,
      content: <RebuildSource backups={backups} chosen={source} onChoose={choose} />,
    },
    {
      title: 'recovery.rebuild.apply',
      why: 'recovery.rebuild.applyWhy',
      state: source === null ? 'later' : 'now',
      by: 'word',
      open: lossStep.state === 'done',
      ...(source === null
        ? {}
        : {
            content: (
              <RebuildConfirmation
                key={source.name}
                backup={source.name}
                isLossConfirmed={lossStep.state === 'done'}
              />
            ),
          }),
    },
  ];
  return (
    <MethodPanel title={t('recovery.method.rebuild')} purpose={t('recovery.rebuild.purpose')} steps={steps} />
  );
}

/** Skips damaged backups and prefers those of this ensemble to imported ones. */
function latestIntactBackup(backups: readonly BackupView[], ownCluster: string | null): BackupView | null {
  const intact = backups.filter(({ verified }) => verified?.problem == null);
  return intact.findLast(({ cluster }) => cluster === ownCluster) ?? intact.at(-1) ?? null;
}

function AfterRebuild({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const run = lastRebuild(useSelect((state) => state.eventList.events));
  const isRecovered = !isInProgress(run);
  const after = usePostRecoverySteps(ensemble, { isRecovered, recoveryId: `rebuild ${run.atMs}` });
  const steps: readonly MethodStep[] = [
    {
      title: 'recovery.rebuild.apply',
      why: 'recovery.rebuild.applyWhy',
      state: isRecovered ? 'done' : 'running',
      by: 'measured',
      content: <p>{t(isRecovered ? 'recovery.rebuild.done' : 'recovery.rebuild.running')}</p>,
    },
    ...after,
  ];
  return (
    <MethodPanel title={t('recovery.method.rebuild')} purpose={t('recovery.rebuild.purpose')} steps={steps} />
  );
}
