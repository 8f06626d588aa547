/** The "Replace a member" method, which also promotes, removes and adds members. It requires a quorum. */

import { useState } from 'react';
import type { ChangeRequest } from '#api/ensemble/changes.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { ChangePlanView } from './change-plan.tsx';
import { ChangeSteps, isUnfinished } from './change-steps.tsx';
import { MethodLink, methodOf } from './method-link.tsx';
import { MethodPanel } from './method-panel.tsx';
import { RecoveryCheckList } from './recovery-check-list.tsx';
import { allChecksPassed } from './recovery-checks.ts';
import { RejectionNote } from './rejection-note.tsx';
import type { MethodStep } from './step.ts';
import { useRecoveryChecks } from './use-recovery-checks.ts';

type MembershipAction = 'replace' | 'promote' | 'remove' | 'add';

export function MembershipMethod(props: {
  readonly ensemble: EnsembleView;
  readonly step: NextStep | null;
  /** Member preselected in the URL. */
  readonly member: number | null;
}) {
  const t = useTranslate();
  const { ensemble, step } = props;
  const method = methodOf(step, ensemble);
  const recommended = method === 'members' ? step?.member : null;
  const [changeKind, setChangeKind] = useState<MembershipAction>('replace');
  const [chosen, choose] = useState<number | null>(null);
  const fallback = ensemble.unassisted ? null : (ensemble.members[0]?.id ?? null);
  const wanted = chosen ?? props.member ?? recommended ?? fallback;
  // No other member takes the place of one that was removed.
  const member = ensemble.members.some(({ id }) => id === wanted) ? wanted : null;
  const checks = useRecoveryChecks(ensemble);
  const { change } = ensemble;
  const isBusy = change !== null && (change.state === 'running' || isUnfinished(change));
  const steps: readonly MethodStep[] = [
    {
      title: 'recovery.members.choose',
      why: 'recovery.members.chooseWhy',
      state: isBusy ? 'done' : 'now',
      by: 'word',
      content: (
        <ChangePicker
          ensemble={ensemble}
          changeKind={changeKind}
          member={member}
          onKindChange={(kind) => {
            setChangeKind(kind);
            choose(wanted);
          }}
          onMember={choose}
        />
      ),
    },
    {
      title: 'recovery.members.plan',
      why: 'recovery.members.planWhy',
      state: isBusy ? 'done' : 'later',
      by: 'measured',
      open: !isBusy,
      content: <ChangePlanView request={requestOf(changeKind, member)} />,
    },
    {
      title: 'recovery.members.apply',
      why: 'recovery.members.applyWhy',
      state: change === null ? 'later' : change.state === 'running' ? 'running' : isBusy ? 'failed' : 'done',
      by: 'measured',
      ...(change === null ? {} : { content: <ChangeSteps change={change} /> }),
    },
    {
      title: 'recovery.after.verify',
      why: 'recovery.after.verifyWhy',
      state: allChecksPassed(checks) ? 'done' : 'later',
      by: 'measured',
      content: <RecoveryCheckList checks={checks} />,
    },
  ];
  return (
    <MethodPanel title={t('recovery.method.members')} purpose={t('recovery.members.purpose')} steps={steps}>
      {!isEnsembleServing(ensemble) && (
        <RejectionNote reason={t('recovery.refusal.changing')} detail={t('recovery.members.noMajority')}>
          {method !== null && <MethodLink method={method} />}
        </RejectionNote>
      )}
    </MethodPanel>
  );
}

function requestOf(changeKind: MembershipAction, member: number | null): ChangeRequest | null {
  if (changeKind === 'add') return { kind: 'add', promote: true };
  return member === null ? null : { kind: changeKind, member };
}

function ChangePicker(props: {
  readonly ensemble: EnsembleView;
  readonly changeKind: MembershipAction;
  readonly member: number | null;
  readonly onKindChange: (changeKind: MembershipAction) => void;
  readonly onMember: (member: number) => void;
}) {
  const t = useTranslate();
  const { ensemble, changeKind, member } = props;
  return (
    <div className="flex flex-wrap items-center gap-3">
      <Segmented<MembershipAction>
        label={t('recovery.members.choose')}
        value={changeKind}
        onChoose={props.onKindChange}
        choices={[
          { value: 'replace', label: t('recovery.members.replace') },
          { value: 'promote', label: t('recovery.members.promote') },
          { value: 'remove', label: t('recovery.members.remove') },
          { value: 'add', label: t('recovery.members.add') },
        ]}
      />
      {changeKind !== 'add' && (
        <Segmented<string>
          label={t('table.member')}
          value={String(member)}
          onChoose={(id) => props.onMember(Number(id))}
          choices={ensemble.members.map(({ id }) => ({
            value: String(id),
            label: t('common.member', { id }),
          }))}
        />
      )}
    </div>
  );
}
