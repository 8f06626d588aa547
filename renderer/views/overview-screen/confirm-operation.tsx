/** Confirmation dialog that shows how a member operation affects the process and the quorum. */

import type { RefObject } from 'react';
import { unresponsiveAfterMs } from '#api/engine/engine-terms.ts';
import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import { toleranceOf } from '#api/findings/tolerance.ts';
import { majorityOf } from '#base/majority.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEnsemble } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { ConfirmButtons } from '#renderer/ui/confirmation.tsx';
import { Dialog } from '#renderer/ui/dialog.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import type { ConfirmedOperation } from './confirmed-operation.ts';

const messageKeys = {
  stop: {
    title: 'confirm.stop',
    effect: 'confirm.effect.stop',
    undo: 'confirm.undo.start',
    submit: 'member.stop',
  },
  kill: {
    title: 'confirm.kill',
    effect: 'confirm.effect.kill',
    undo: 'confirm.undo.start',
    submit: 'member.kill',
  },
  pause: {
    title: 'confirm.pause',
    effect: 'confirm.effect.pause',
    undo: 'confirm.undo.resume',
    submit: 'member.pause',
  },
  restart: {
    title: 'confirm.restart',
    effect: 'confirm.effect.restart',
    undo: 'confirm.undo.none',
    submit: 'member.restart',
  },
  isolate: {
    title: 'confirm.isolate',
    effect: 'confirm.effect.isolate',
    undo: 'confirm.undo.heal',
    submit: 'member.isolate',
  },
} as const satisfies Record<ConfirmedOperation, unknown>;

export function ConfirmOperation(props: {
  readonly operation: ConfirmedOperation;
  readonly member: MemberView;
  readonly returnTo: RefObject<HTMLElement | null>;
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const { operateMember } = useOperations();
  const { operation, member, onClose } = props;
  const { title, undo, submit } = messageKeys[operation];
  return (
    <Dialog
      title={t(title, { member: member.id })}
      closeLabel={t('common.close')}
      open
      returnTo={props.returnTo}
      onClose={onClose}
    >
      <ul className="flex list-disc flex-col gap-1.5 pl-4 text-ink-2">
        <li className="text-ink">
          <ProcessEffect operation={operation} member={member} />
        </li>
        <QuorumImpact member={member} />
        <li>{t(undo)}</li>
      </ul>
      <ConfirmButtons
        action={t(submit)}
        onConfirm={() => {
          operateMember(operation, member.id);
          onClose();
        }}
        onCancel={onClose}
      />
    </Dialog>
  );
}

function ProcessEffect({
  operation,
  member,
}: {
  readonly operation: ConfirmedOperation;
  readonly member: MemberView;
}) {
  const t = useTranslate();
  const pid = 'pid' in member.process ? String(member.process.pid) : t('common.unknown');
  if (operation === 'isolate') return t(messageKeys[operation].effect, { member: member.id });
  return t(messageKeys[operation].effect, { pid });
}

function QuorumImpact({ member }: { readonly member: MemberView }) {
  const t = useTranslate();
  const ensemble = useSelect(selectEnsemble);
  if (ensemble === null) return null;
  const { isLeader, clients, working, total, needed, tolerance } = predictLossImpact(ensemble, member);
  return (
    <>
      {isLeader && <li>{tolerance < 0 ? t('confirm.leaderNoOther') : t('confirm.leader')}</li>}
      {clients > 0 && <li>{t('confirm.clients', { count: clients })}</li>}
      <li className={tolerance < 0 ? 'font-medium text-bad' : ''}>
        {tolerance < 0
          ? t('confirm.afterNoQuorum', { working, total, needed })
          : t('confirm.after', { working, total, tolerance })}
      </li>
    </>
  );
}

interface LossImpact {
  readonly isLeader: boolean;
  readonly clients: number;
  /** Voters that would remain available. */
  readonly working: number;
  readonly total: number;
  readonly needed: number;
  /** Further failures tolerated. Negative if quorum would be lost. */
  readonly tolerance: number;
}

/** Predicts the impact of losing a member. */
function predictLossImpact(ensemble: EnsembleView, member: MemberView): LossImpact {
  const total = ensemble.health.total;
  const needed = majorityOf(total);
  const remaining = ensemble.members.flatMap((other) =>
    other.id !== member.id && isAvailableVoter(ensemble, other) ? [other.id] : [],
  );
  return {
    isLeader: ensemble.leader === member.id,
    clients: member.report?.connections ?? 0,
    working: remaining.length,
    total,
    needed,
    tolerance: toleranceOf({ working: remaining, needed, reasons: ensemble.health.reasons }),
  };
}

/** Uses the same criteria for an available voter as the server's health rules. */
function isAvailableVoter(
  { health, leader, members, unassisted }: EnsembleView,
  { id, membership, process, report, reportedAtMs }: MemberView,
): boolean {
  if (membership !== 'voter') return false;
  if (process.kind !== 'up' || report === null || !report.serving || report.leader !== leader) return false;
  // Without findings, only the age of its last report identifies an unresponsive member.
  if (unassisted)
    return members.every((other) => (other.reportedAtMs ?? 0) - (reportedAtMs ?? 0) <= unresponsiveAfterMs);
  return !health.reasons.some(
    (reason) =>
      (reason.kind === 'memberUnresponsive' || reason.kind === 'memberLagging') && reason.member === id,
  );
}
