/** Placeholder for screens that are unavailable on a remote ensemble. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes, routeHash, type Screen } from '#renderer/store/route.ts';
import { screens } from '#renderer/store/screens.ts';
import { selectShowsFiles } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Message } from '#renderer/ui/message.tsx';

export function UnavailableScreen({ screen }: { readonly screen: Screen }) {
  const t = useTranslate();
  const showsFiles = useSelect(selectShowsFiles);
  return (
    <Message
      kind="empty"
      title={
        showsFiles ? t(screens[screen].label) : t('remote.unavailable', { screen: t(screens[screen].label) })
      }
      detail={t(showsFiles ? 'copies.readOnly' : 'remote.unsupported')}
    >
      <a href={routeHash(entryRoutes.overview)} className="text-accent underline underline-offset-2">
        {t('nav.overview')}
      </a>
    </Message>
  );
}
