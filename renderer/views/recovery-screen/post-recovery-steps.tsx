/** Steps after a forced recovery or rebuild: replace lost members, verify, and check the clients. */

import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useBlocked } from '#renderer/ui/blocked.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { CommandButton } from '../shared/commands/command-button.tsx';
import { ChangeSteps, isUnfinished } from './change-steps.tsx';
import { RecoveryCheckList } from './recovery-check-list.tsx';
import { allChecksPassed } from './recovery-checks.ts';
import type { MethodStep } from './step.ts';
import { useConfirmations } from './use-confirmations.ts';
import { useRecoveryChecks } from './use-recovery-checks.ts';

/** `recoveryId` scopes the operator's confirmation to this recovery. */
export function usePostRecoverySteps(
  ensemble: EnsembleView,
  { isRecovered, recoveryId }: { readonly isRecovered: boolean; readonly recoveryId: string },
): readonly MethodStep[] {
  const checks = useRecoveryChecks(ensemble);
  const confirmations = useConfirmations();
  const missing = ensemble.members.filter(({ membership }) => membership !== 'voter');
  const allVoters = missing.length === 0;
  const isVerified = isRecovered && allVoters && allChecksPassed(checks);
  const confirmationKey = `clients ${recoveryId}`;
  return [
    {
      title: 'recovery.after.members',
      why: 'recovery.after.membersWhy',
      state: isRecovered ? (allVoters ? 'done' : 'now') : 'later',
      by: 'measured',
      content: <MissingMembers ensemble={ensemble} missing={missing} />,
    },
    {
      title: 'recovery.after.verify',
      why: 'recovery.after.verifyWhy',
      state: isVerified ? 'done' : isRecovered ? 'now' : 'later',
      by: 'measured',
      open: isRecovered,
      content: <RecoveryCheckList checks={checks} />,
    },
    {
      title: 'recovery.after.clients',
      why: 'recovery.after.clientsWhy',
      state: confirmations.has(confirmationKey) ? 'done' : isRecovered ? 'now' : 'later',
      by: 'word',
      open: isRecovered && allVoters,
      content: (
        <ClientCheck
          ensemble={ensemble}
          isConfirmed={confirmations.has(confirmationKey)}
          onChange={(checked) => confirmations.set(confirmationKey, checked)}
        />
      ),
    },
  ];
}

/** The buttons are disabled during a membership change, because only one can run at a time. */
function MissingMembers(props: { readonly ensemble: EnsembleView; readonly missing: readonly MemberView[] }) {
  const t = useTranslate();
  const { ensemble, missing } = props;
  const { change } = ensemble;
  const isBusy = change !== null && (change.state === 'running' || isUnfinished(change));
  const waiting = missing.filter(({ id }) => !isBusy || change.member !== id);
  return (
    <div className="flex flex-col gap-3">
      {missing.length === 0 && <p>{t('recovery.after.allVoters')}</p>}
      {isBusy && <ChangeSteps change={change} />}
      {waiting.map(({ id }) => (
        <CommandButton
          key={id}
          name="change.start"
          input={{ change: { kind: 'replace', member: id } }}
          tone={isBusy ? 'plain' : 'primary'}
          disabled={isBusy}
        >
          {t('recovery.after.replace', { member: id })}
        </CommandButton>
      ))}
    </div>
  );
}

function ClientCheck(props: {
  readonly ensemble: EnsembleView;
  readonly isConfirmed: boolean;
  readonly onChange: (checked: boolean) => void;
}) {
  const t = useTranslate();
  const blocked = useBlocked() !== null;
  const { members } = props.ensemble;
  const connections = members.reduce((sum, { report }) => sum + (report?.connections ?? 0), 0);
  const sessions = Math.max(0, ...members.map(({ report }) => report?.sessions ?? 0));
  return (
    <div className="flex flex-col gap-2">
      <p>{t('recovery.after.connected', { count: connections, sessions })}</p>
      <ul className="flex max-w-prose list-disc flex-col gap-1 pl-4 text-ink-2">
        <li>{t('recovery.after.sessionsGone')}</li>
        <li>{t('recovery.after.staleCaches')}</li>
      </ul>
      <div className="flex flex-wrap items-center gap-3">
        <Checkbox
          disabled={blocked}
          checked={props.isConfirmed}
          onChange={props.onChange}
          label={t('recovery.after.clientsChecked')}
        />
      </div>
    </div>
  );
}
