/** Badge for the state of a client of a local ensemble. An end is no fault, so it has no colour. */
import { Plug, Unplug } from 'lucide-react';
import type { ClientView } from '#api/traffic/clients.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Tag } from '#renderer/ui/tag.tsx';

export function ClientState({ client: { state, perSecond } }: { readonly client: ClientView }) {
  const t = useTranslate();
  switch (state) {
    case 'connected':
      return (
        <Tag tone="ok" icon={<Plug size="0.75rem" aria-hidden />}>
          {t('sessions.connected')}
        </Tag>
      );
    case 'disconnected':
      return (
        <Tag tone="warn" icon={<Unplug size="0.75rem" aria-hidden />}>
          {t('sessions.disconnected')}
        </Tag>
      );
    case 'ended':
      return <Tag tone="idle">{t(perSecond > 0 ? 'clients.withoutSession' : 'clients.ended')}</Tag>;
    case 'exited':
      return <Tag tone="idle">{t('clients.exited')}</Tag>;
  }
}
