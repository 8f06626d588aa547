/** Badge for a session's connection state, with an expiry countdown while it is disconnected. */
import { CircleHelp, Plug, Timer } from 'lucide-react';
import type { SessionView } from '#api/tree/sessions.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { useFormats } from '../text/use-formats.ts';

/** `atMs` is the time at which the session was sampled. */
export function SessionState({ session, atMs }: { readonly session: SessionView; readonly atMs: number }) {
  const t = useTranslate();
  const { elapsed } = useFormats();
  const nowMs = useSelect(selectNow);
  const { client, expiresInMs } = session;
  switch (client.kind) {
    case 'connected':
      return (
        <Tag tone="ok" icon={<Plug size="0.75rem" aria-hidden />}>
          {t('sessions.connected')}
        </Tag>
      );
    case 'unknown':
      return (
        <Tag tone="idle" icon={<CircleHelp size="0.75rem" aria-hidden />}>
          {t('sessions.unknown')}
        </Tag>
      );
    case 'gone':
      return (
        <Tag tone="warn" icon={<Timer size="0.75rem" aria-hidden />}>
          {expiresInMs === null
            ? t('sessions.disconnected')
            : t('sessions.expiresIn', { span: elapsed(Math.max(0, expiresInMs - (nowMs - atMs))) })}
        </Tag>
      );
  }
}
