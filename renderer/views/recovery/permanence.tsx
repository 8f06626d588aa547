/** Checkboxes with which the operator confirms that each data directory is permanently lost. */
import type { SurveyedMember } from '../../../cluster/api/recovery.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { LabelKey } from '../../i18n/translate.ts';
import { useBlocked } from '../../ui/blocked.tsx';
import { Checkbox } from '../../ui/checkbox.tsx';
import { useAge } from '../use-age.ts';
import { goneForGood, type Words } from './use-words.ts';

const findings = {
  absent: 'recovery.gone.absent',
  empty: 'recovery.gone.empty',
  unreadable: 'recovery.gone.unreadable',
  foreign: 'recovery.gone.foreign',
  readable: 'recovery.gone.unusable',
} as const satisfies Record<SurveyedMember['directory']['kind'], LabelKey>;

export function Permanence(props: { readonly members: readonly SurveyedMember[]; readonly words: Words }) {
  const t = useTranslate();
  const ageOf = useAge();
  const { members, words } = props;
  const blocked = useBlocked() !== null;
  return (
    <div className="flex flex-col gap-2">
      {members.map((member) => {
        const about = goneForGood(member);
        const word = words.given.find((one) => one.about === about);
        return (
          <div key={member.member}>
            <Checkbox
              disabled={blocked}
              checked={word !== undefined}
              onChange={(given) => words.give(about, given)}
              label={t('recovery.gone', { member: member.member })}
            />
            <p className="pl-6 text-xs text-ink-3">
              {t(findings[member.directory.kind])}{' '}
              <code className="font-mono break-all">{member.folder}</code>
              {word !== undefined && ` · ${t('recovery.wordGiven', { age: ageOf(word.atMs) })}`}
            </p>
          </div>
        );
      })}
      <p className="max-w-prose text-xs text-ink-2">{t('recovery.gone.otherwise')}</p>
    </div>
  );
}

export function unseenMembers(members: readonly SurveyedMember[]): readonly SurveyedMember[] {
  return members.filter(({ directory, standing }) => directory.kind !== 'readable' && standing !== 'lost');
}
