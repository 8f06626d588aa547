/** Steps after a forced recovery or rebuild: replace lost members, verify, and check the clients. */
import type { EnsembleView, MemberView } from '../../../cluster/api/ensemble.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { useBlocked } from '../../ui/blocked.tsx';
import { Checkbox } from '../../ui/checkbox.tsx';
import { CommandButton } from '../command-button.tsx';
import { ChangeSteps, isUnfinished } from './change-steps.tsx';
import { isSound } from './soundness.ts';
import { SoundnessList } from './soundness-list.tsx';
import type { PlainStep } from './step.ts';
import { useSoundness } from './use-soundness.ts';
import { useWords } from './use-words.ts';

/** `recoveryId` scopes the operator's confirmation to this recovery. */
export function useAfterSteps(
  ensemble: EnsembleView,
  { isBack, about }: { readonly isBack: boolean; readonly about: string },
): readonly PlainStep[] {
  const soundness = useSoundness(ensemble);
  const words = useWords();
  const missing = ensemble.members.filter(({ standing }) => standing !== 'voter');
  const isWhole = missing.length === 0;
  const proven = isBack && isWhole && isSound(soundness);
  const word = `clients ${about}`;
  return [
    {
      title: 'recovery.after.members',
      why: 'recovery.after.membersWhy',
      state: isBack ? (isWhole ? 'done' : 'now') : 'later',
      by: 'measured',
      content: <Missing ensemble={ensemble} missing={missing} />,
    },
    {
      title: 'recovery.after.verify',
      why: 'recovery.after.verifyWhy',
      state: proven ? 'done' : isBack ? 'now' : 'later',
      by: 'measured',
      open: isBack,
      content: <SoundnessList soundness={soundness} />,
    },
    {
      title: 'recovery.after.clients',
      why: 'recovery.after.clientsWhy',
      state: words.has(word) ? 'done' : isBack ? 'now' : 'later',
      by: 'word',
      open: isBack && isWhole,
      content: (
        <ClientsBack
          ensemble={ensemble}
          isGiven={words.has(word)}
          onChange={(given) => words.give(word, given)}
        />
      ),
    },
  ];
}

/** The buttons are disabled during a membership change, because only one can run at a time. */
function Missing(props: { readonly ensemble: EnsembleView; readonly missing: readonly MemberView[] }) {
  const t = useTranslate();
  const { ensemble, missing } = props;
  const { change } = ensemble;
  const isBusy = change !== null && (change.state === 'running' || isUnfinished(change));
  const waiting = missing.filter(({ id }) => !isBusy || change.member !== id);
  return (
    <div className="flex flex-col gap-3">
      {missing.length === 0 && <p>{t('recovery.after.allThere')}</p>}
      {isBusy && <ChangeSteps change={change} />}
      {waiting.map(({ id }) => (
        <CommandButton
          key={id}
          name="change.begin"
          input={{ change: { kind: 'replace', member: id } }}
          tone={isBusy ? 'plain' : 'primary'}
          disabled={isBusy}
        >
          {t('recovery.after.takeIn', { member: id })}
        </CommandButton>
      ))}
    </div>
  );
}

function ClientsBack(props: {
  readonly ensemble: EnsembleView;
  readonly isGiven: boolean;
  readonly onChange: (given: boolean) => void;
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
        <li>{t('recovery.after.higherZxids')}</li>
      </ul>
      <div className="flex flex-wrap items-center gap-3">
        <Checkbox
          disabled={blocked}
          checked={props.isGiven}
          onChange={props.onChange}
          label={t('recovery.after.clientsWord')}
        />
      </div>
    </div>
  );
}
