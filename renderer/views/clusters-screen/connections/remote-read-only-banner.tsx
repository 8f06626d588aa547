/** Warns on every screen that the session is on a server without quorum. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';

export function ReadOnlyServerBanner({ server }: { readonly server: string }) {
  const t = useTranslate();
  return <Banner tone="warn">{t('remote.readOnlySession', { server })}</Banner>;
}
