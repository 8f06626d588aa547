/** Navigation rail with a link to each available screen. */
import { Keyboard } from 'lucide-react';
import { useTranslate } from '../../i18n/language-context.tsx';
import { selectAbilities } from '../../store/abilities.ts';
import { routeHash } from '../../store/route.ts';
import { selectRoute } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { classNames } from '../../ui/class-names.ts';
import { useOperations } from '../operations-context.tsx';
import { useEntryRoute } from './frame-shortcuts.tsx';
import { screenLabels } from './screen-labels.ts';
import { screens } from './screens.ts';

const itemClass =
  'flex w-full flex-col items-center gap-0.5 rounded-md py-1 text-center text-2xs font-medium hover:bg-hover hover:text-ink';

export function Rail() {
  const t = useTranslate();
  const { screen: current } = useSelect(selectRoute);
  const entry = useEntryRoute();
  const { screens: available } = useSelect(selectAbilities);
  const { dispatch } = useOperations();
  return (
    <nav
      aria-label={t('nav.label')}
      data-tour="rail"
      className="flex w-[4.5rem] shrink-0 flex-col gap-0.5 overflow-y-auto border-r border-line bg-surface p-1.5 [@media(max-height:45rem)]:gap-0"
    >
      {available.map((name) => {
        const { icon: Icon } = screens[name];
        return (
          <a
            key={name}
            href={routeHash(entry(name))}
            aria-current={name === current ? 'page' : undefined}
            className={classNames(itemClass, name === current ? 'bg-accent-soft text-accent' : 'text-ink-2')}
          >
            <Icon size="1.125rem" aria-hidden />
            {t(screenLabels[name])}
          </a>
        );
      })}
      <button
        type="button"
        onClick={() => dispatch({ kind: 'shortcuts.toggled', open: true })}
        className={classNames(itemClass, 'mt-auto text-ink-3')}
      >
        <Keyboard size="1.125rem" aria-hidden />
        {t('shortcuts.label')}
      </button>
    </nav>
  );
}
