/** The tabs of a screen. They are links, because each has its own route. */
import type { ReactNode } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { type Route, routeHash } from '#renderer/store/route.ts';
import { parentOf, screens } from '#renderer/store/screens.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useDestinations } from './use-navigation.ts';

export function SectionLinks(props: {
  readonly label: string;
  readonly links: readonly { readonly label: LabelKey; readonly route: Route; readonly isCurrent: boolean }[];
  readonly action?: ReactNode;
}) {
  const t = useTranslate();
  return (
    <nav aria-label={props.label} className="flex h-9 shrink-0 gap-5 border-b border-line bg-surface px-4">
      {props.links.map(({ label, route, isCurrent }) => (
        <a
          key={label}
          href={routeHash(route)}
          aria-current={isCurrent ? 'page' : undefined}
          className={classNames(
            '-mb-px flex items-center border-b-2 font-medium whitespace-nowrap',
            isCurrent ? 'border-accent text-ink' : 'border-transparent text-ink-2 hover:text-ink',
          )}
        >
          {t(label)}
        </a>
      ))}
      {props.action && <div className="ml-auto flex items-center">{props.action}</div>}
    </nav>
  );
}

/** The screens that share the current screen's entry in the sidebar. */
export function ScreenTabs() {
  const t = useTranslate();
  const current = useSelect((state) => state.route.screen);
  const links = useDestinations()
    .filter(({ screen }) => parentOf(screen) === parentOf(current))
    .map(({ screen, route }) => ({ label: screens[screen].label, route, isCurrent: screen === current }));
  return links.length < 2 || screens[current].hasOwnTabs ? null : (
    <SectionLinks label={t('nav.tabs')} links={links} />
  );
}
