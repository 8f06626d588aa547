/** Authentication settings. Passwords can be set only from the CLI. */
import type { ReactNode } from 'react';
import type { RedactedSettings } from '#api/ensemble/settings.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { MusterCommand } from '../shared/context/host-context.tsx';

const args = 'settings --sasl-users FILE --super-digest DIGEST';

export function IdentitiesPanel({
  identities,
  children,
}: Pick<RedactedSettings, 'identities'> & { readonly children: ReactNode }) {
  const t = useTranslate();
  const { superUser, saslUsers } = identities;
  const rows = [
    [t('settingsScreen.superUser'), superUser ?? t('common.none')],
    [t('settingsScreen.saslUsers'), saslUsers.length === 0 ? t('common.none') : saslUsers.join(', ')],
  ] as const;
  return (
    <Panel title={t('settingsScreen.identities')}>
      <div className="px-3 pb-3">{children}</div>
      <dl className="flex flex-col gap-1 px-3 text-sm">
        {rows.map(([label, value]) => (
          <div key={label} className="flex justify-between gap-4">
            <dt className="shrink-0 text-ink-2">{label}</dt>
            <dd className="min-w-0 font-mono text-xs break-words">{value}</dd>
          </div>
        ))}
      </dl>
      <p className="px-3 pt-2 text-xs text-ink-3">{t('settingsScreen.identitiesHelp')}</p>
      <code className="px-3 pt-1 pb-3 font-mono text-xs break-words">
        <MusterCommand args={args} />
      </code>
    </Panel>
  );
}
