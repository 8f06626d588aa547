/** Tree toolbar: name filter for one znode's children, and the sort menu. */
import { ArrowDownWideNarrow, ChevronsDownUp, Eye, X } from 'lucide-react';
import { useEffect, useState } from 'react';
import { childOrder } from '#api/tree/tree-listing.ts';
import { parentPath } from '#base/path.ts';
import { baseName } from '#renderer/format/znode-path.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectPath } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { TextInput } from '#renderer/ui/field.tsx';
import { Menu, MenuChoice, MenuHeading, MenuItem, MenuSeparator } from '#renderer/ui/menu.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';

const filterDebounceMs = 150;

export function TreeToolbar() {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const order = useSelect((state) => state.tree.order);
  const expanded = useSelect((state) => state.tree.expanded);
  return (
    <div className="flex shrink-0 items-center gap-1 border-b border-line px-2 py-1">
      <FilterField />
      <Menu
        trigger={
          <IconButton label={t('tree.arrange')}>
            <ArrowDownWideNarrow size="0.875rem" aria-hidden />
          </IconButton>
        }
      >
        <MenuHeading>{t('tree.order')}</MenuHeading>
        <MenuChoice
          value={order}
          choices={[
            { value: 'name', label: t('tree.order.name') },
            { value: 'changed', label: t('tree.order.changed') },
            { value: 'size', label: t('tree.order.size') },
          ]}
          onChoose={(selected) => dispatch({ kind: 'tree.ordered', order: childOrder.parse(selected) })}
        />
        <MenuSeparator />
        <MenuItem
          icon={<Eye size="0.875rem" />}
          label={t('tree.markSeen')}
          onSelect={() => {
            for (const path of expanded) dispatch({ kind: 'directory.marksCleared', path });
          }}
        />
        <MenuItem
          icon={<ChevronsDownUp size="0.875rem" />}
          label={t('tree.closeAll')}
          onSelect={() => {
            for (const path of expanded) if (path !== '/') dispatch({ kind: 'directory.collapsed', path });
          }}
        />
      </Menu>
    </div>
  );
}

function FilterField() {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const filter = useSelect((state) => state.tree.filter);
  const selected = useSelect(selectPath);
  const isOpen = useSelect((state) => state.tree.expanded.has(selected));
  // An active filter keeps its path when the selection changes.
  const path = filter?.path ?? (isOpen ? selected : parentPath(selected));
  const [input, setInput] = useState(filter?.text ?? '');
  const appliedText = filter?.text ?? '';
  useEffect(() => {
    setInput(appliedText);
  }, [appliedText]);
  useEffect(() => {
    if (input === appliedText) return;
    const timer = setTimeout(
      () => dispatch({ kind: 'tree.filtered', filter: input === '' ? null : { path, text: input } }),
      filterDebounceMs,
    );
    return () => clearTimeout(timer);
  }, [input, appliedText, path, dispatch]);
  const name = path === '/' ? '/' : baseName(path);
  return (
    <div className="relative min-w-0 grow">
      <TextInput
        type="text"
        aria-label={t('tree.filter', { name })}
        placeholder={t('tree.filter', { name })}
        title={path}
        value={input}
        onChange={({ target }) => setInput(target.value)}
        onKeyDown={(event) => {
          if (event.key !== 'Escape' || input === '') return;
          event.stopPropagation();
          setInput('');
        }}
        className="w-full pr-7 text-xs"
      />
      {input !== '' && (
        <button
          type="button"
          aria-label={t('tree.filterClear')}
          onClick={() => setInput('')}
          className="absolute top-1 right-1 flex size-5 items-center justify-center rounded text-ink-3 hover:bg-hover hover:text-ink"
        >
          <X size="0.75rem" aria-hidden />
        </button>
      )}
    </div>
  );
}
