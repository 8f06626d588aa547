/** The "Replace a member" method, which also promotes, removes and adds members. It requires a quorum. */
import { useState } from 'react';
import type { ChangeRequest } from '../../../cluster/api/changes.ts';
import type { EnsembleView } from '../../../cluster/api/ensemble.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { serves } from './aid.ts';
import { ChangePlanView } from './change-plan.tsx';
import { ChangeSteps, isUnfinished } from './change-steps.tsx';
import { RefusalNote } from './refusal-note.tsx';
import { isSound } from './soundness.ts';
import { SoundnessList } from './soundness-list.tsx';
import type { PlainStep } from './step.ts';
import { useSoundness } from './use-soundness.ts';
import type { Verdict } from './verdict.ts';
import { WayLink } from './way-link.tsx';
import { WayPanel } from './way-panel.tsx';

type Wish = 'replace' | 'promote' | 'remove' | 'add';

export function MembersWay(props: {
  readonly ensemble: EnsembleView;
  readonly verdict: Verdict;
  /** Member preselected in the URL. */
  readonly member: number | null;
}) {
  const t = useTranslate();
  const { ensemble, verdict } = props;
  const advised = verdict.kind === 'members' ? (verdict.members[0] ?? null) : null;
  const [wish, setWish] = useState<Wish>('replace');
  const [chosen, choose] = useState<number | null>(null);
  const member = chosen ?? props.member ?? advised ?? ensemble.members[0]?.id ?? null;
  const soundness = useSoundness(ensemble);
  const { change } = ensemble;
  const isBusy = change !== null && (change.state === 'running' || isUnfinished(change));
  const steps: readonly PlainStep[] = [
    {
      title: 'recovery.members.choose',
      why: 'recovery.members.chooseWhy',
      state: isBusy ? 'done' : 'now',
      by: 'word',
      content: <Choice {...{ ensemble, wish, member }} onWish={setWish} onMember={choose} />,
    },
    {
      title: 'recovery.members.plan',
      why: 'recovery.members.planWhy',
      state: isBusy ? 'done' : 'later',
      by: 'measured',
      open: !isBusy,
      content: <ChangePlanView request={requestOf(wish, member)} />,
    },
    {
      title: 'recovery.members.carryOut',
      why: 'recovery.members.carryOutWhy',
      state: change === null ? 'later' : change.state === 'running' ? 'running' : isBusy ? 'failed' : 'done',
      by: 'measured',
      ...(change === null ? {} : { content: <ChangeSteps change={change} /> }),
    },
    {
      title: 'recovery.after.verify',
      why: 'recovery.after.verifyWhy',
      state: isSound(soundness) ? 'done' : 'later',
      by: 'measured',
      content: <SoundnessList soundness={soundness} />,
    },
  ];
  return (
    <WayPanel title={t('recovery.way.members')} purpose={t('recovery.members.purpose')} steps={steps}>
      {!serves(ensemble) && (
        <RefusalNote code="changing" about={t('recovery.members.noMajority')}>
          {(verdict.kind === 'assemble' || verdict.kind === 'force' || verdict.kind === 'refound') && (
            <WayLink way={verdict.kind} />
          )}
        </RefusalNote>
      )}
    </WayPanel>
  );
}

function requestOf(wish: Wish, member: number | null): ChangeRequest | null {
  if (wish === 'add') return { kind: 'add', promote: true };
  return member === null ? null : { kind: wish, member };
}

function Choice(props: {
  readonly ensemble: EnsembleView;
  readonly wish: Wish;
  readonly member: number | null;
  readonly onWish: (wish: Wish) => void;
  readonly onMember: (member: number) => void;
}) {
  const t = useTranslate();
  const { ensemble, wish, member } = props;
  return (
    <div className="flex flex-wrap items-center gap-3">
      <Segmented<Wish>
        label={t('recovery.members.choose')}
        value={wish}
        onChoose={props.onWish}
        choices={[
          { value: 'replace', label: t('recovery.members.replace') },
          { value: 'promote', label: t('recovery.members.promote') },
          { value: 'remove', label: t('recovery.members.remove') },
          { value: 'add', label: t('recovery.members.add') },
        ]}
      />
      {wish !== 'add' && (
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
