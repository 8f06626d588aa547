import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { RecoveryScan, ScannedMember } from '#api/recovery/recovery.ts';
import { FindingActionButton } from '../shared/findings/finding-action-button.tsx';
import { FenceFacts } from './fence-facts.tsx';
import { LossConfirmation } from './loss-confirmation.tsx';
import type { MethodStep } from './step.ts';
import { type Confirmations, permanentLossKey } from './use-confirmations.ts';

export function confirmLossStep(
  unreadable: readonly ScannedMember[],
  confirmations: Confirmations,
): MethodStep {
  return {
    title: 'recovery.force.confirmLoss',
    why: 'recovery.force.confirmLossWhy',
    state: unreadable.every((member) => confirmations.has(permanentLossKey(member))) ? 'done' : 'now',
    by: 'word',
    open: true,
    content: <LossConfirmation members={unreadable} confirmations={confirmations} />,
  };
}

/** The recovery stops members and fences old directories itself. Only stray processes need the operator. */
export function fenceStep({ health }: EnsembleView, scan: RecoveryScan): MethodStep {
  const stray = health.reasons.find((reason) => reason.kind === 'removedMemberRunning');
  const running = scan.members.filter(({ runs }) => runs).map(({ member }) => member);
  return {
    title: 'recovery.force.fence',
    why: 'recovery.force.fenceWhy',
    state: stray === undefined ? 'itself' : 'failed',
    by: 'measured',
    content: (
      <div className="flex flex-col gap-2">
        <FenceFacts running={running} stray={stray?.member ?? null} />
        {stray !== undefined && (
          <FindingActionButton action={{ kind: 'repair', component: 'removedMembers', member: null }} />
        )}
      </div>
    ),
  };
}
