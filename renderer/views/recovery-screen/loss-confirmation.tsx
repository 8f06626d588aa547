/** Checkboxes with which the operator confirms that each data directory is permanently lost. */

import type { ScannedMember } from '#api/recovery/recovery.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { useBlocked } from '#renderer/ui/blocked.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { useAge } from '../shared/text/use-age.ts';
import { type Confirmations, permanentLossKey } from './use-confirmations.ts';

const findings = {
  absent: 'recovery.loss.absent',
  empty: 'recovery.loss.empty',
  unreadable: 'recovery.loss.unreadable',
  foreign: 'recovery.loss.foreign',
  readable: 'recovery.loss.unusable',
  server: 'recovery.loss.unusable',
} as const satisfies Record<ScannedMember['directory']['kind'], LabelKey>;

export function LossConfirmation(props: {
  readonly members: readonly ScannedMember[];
  readonly confirmations: Confirmations;
}) {
  const t = useTranslate();
  const ageOf = useAge();
  const { members, confirmations } = props;
  const blocked = useBlocked() !== null;
  return (
    <div className="flex flex-col gap-2">
      {members.map((member) => {
        const key = permanentLossKey(member);
        const confirmation = confirmations.entries.find((entry) => entry.about === key);
        return (
          <div key={member.member}>
            <Checkbox
              disabled={blocked}
              checked={confirmation !== undefined}
              onChange={(checked) => confirmations.set(key, checked)}
              label={t('recovery.loss', { member: member.member })}
            />
            <p className="pl-6 text-xs text-ink-3">
              {t(findings[member.directory.kind])}{' '}
              <code className="font-mono break-all">{member.folder}</code>
              {confirmation !== undefined &&
                ` · ${t('recovery.confirmedAt', { age: ageOf(confirmation.atMs) })}`}
            </p>
          </div>
        );
      })}
      <p className="max-w-prose text-xs text-ink-2">{t('recovery.loss.otherwise')}</p>
    </div>
  );
}

export function unreadableMembers(members: readonly ScannedMember[]): readonly ScannedMember[] {
  return members.filter(
    ({ directory, membership }) => directory.kind !== 'readable' && membership !== 'lost',
  );
}
