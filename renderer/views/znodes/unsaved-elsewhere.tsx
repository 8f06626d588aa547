/** Reminder of unsaved drafts for znodes that are not open in any pane. */
import { useTranslate } from '../../i18n/language-context.tsx';
import { routeHash } from '../../store/route.ts';
import { pathOf } from '../../store/selection.ts';
import { useSelect } from '../../store/store-context.tsx';
import { isChanged } from '../../store/znode-edit.ts';

export function UnsavedElsewhere() {
  const t = useTranslate();
  const drafts = useSelect((state) => state.drafts);
  const panes = useSelect((state) => state.selection.panes);
  const others = [...drafts]
    .filter(([path, draft]) => isChanged(draft) && panes.every(({ znode }) => pathOf(znode) !== path))
    .map(([path]) => path);
  const first = others[0];
  if (first === undefined) return null;
  return (
    <p className="flex min-w-0 items-center gap-1.5 text-xs text-warn">
      <span className="whitespace-nowrap">{t('znodes.unsavedElsewhere', { count: others.length })}</span>
      <a
        href={routeHash({ screen: 'znodes', path: first })}
        className="truncate font-mono underline underline-offset-2"
      >
        {first}
      </a>
    </p>
  );
}
