/** Command palette: fuzzy search over screens, commands, members, drills, settings and znode paths. */

import { Dialog as Radix } from 'radix-ui';
import { type KeyboardEvent, useId, useRef, useState } from 'react';
import { fuzzyScore } from '#renderer/format/fuzzy.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { withRecent } from '#renderer/store/preferences.ts';
import { selectPreferences } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useCan } from '../../shared/capabilities/use-can.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { useHelpItems } from './help-items.ts';
import { useEnsembleItems, useMemberItems } from './member-items.ts';
import { applyModifiers, type PaletteItem } from './palette-item.ts';
import { PaletteList } from './palette-list.tsx';
import { useRunningDrillItems } from './running-drill-items.ts';
import { useDrillItems, useRunbookItems, useScreenItems, useSettingItems } from './screen-items.ts';
import { useSwitchEnsembleItems } from './switch-ensemble-items.ts';
import { useTreeSearchItem, useZnodeItems } from './znode-items.ts';

export function Palette() {
  const t = useTranslate();
  const { dispatch, setPreferences } = useOperations();
  const { recent } = useSelect(selectPreferences);
  const selected = useRef<PaletteItem | null>(null);
  const [opener] = useState(document.activeElement);
  const [query, setQuery] = useState('');
  const close = () => dispatch({ kind: 'frame.changed', change: { palette: false } });
  return (
    <Radix.Root open onOpenChange={close}>
      <Radix.Portal>
        <Radix.Overlay className="fixed inset-0 z-40 bg-[rgb(8_12_18/30%)]" />
        <Radix.Content
          aria-describedby={undefined}
          // Restore focus before running the item, so that any dialog it opens returns focus there.
          onCloseAutoFocus={() => {
            if (opener instanceof HTMLElement) opener.focus();
            setTimeout(() => selected.current?.run());
          }}
          className={classNames(
            'fixed top-[10vh] left-1/2 z-50 flex max-h-[70vh] w-[min(40rem,94vw)] -translate-x-1/2',
            'animate-[appear_100ms_ease-out] flex-col overflow-hidden rounded-xl bg-surface',
            'shadow-overlay',
          )}
        >
          <Radix.Title className="sr-only">{t('shortcuts.palette')}</Radix.Title>
          <Search
            key={query.startsWith('/') ? 'path' : 'line'}
            query={query}
            onQuery={setQuery}
            onChoose={(item) => {
              selected.current = item;
              setPreferences({ recent: withRecent(recent, item.id) });
              close();
            }}
          />
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

interface SearchProps {
  readonly query: string;
  readonly onQuery: (query: string) => void;
  readonly onChoose: (item: PaletteItem) => void;
}

function Search(props: SearchProps) {
  return props.query.startsWith('/') ? <PathSearch {...props} /> : <ItemSearch {...props} />;
}

function PathSearch(props: SearchProps) {
  return <SearchBox {...props} items={useZnodeItems(props.query)} />;
}

const shownMax = 60;

function ItemSearch(props: SearchProps) {
  const { recent } = useSelect(selectPreferences);
  const commonItems = [
    ...useRunningDrillItems(),
    ...useScreenItems(),
    ...useSwitchEnsembleItems(),
    ...useSettingItems(),
    ...useRunbookItems(),
    ...useHelpItems(),
  ];
  const localItems = [...useEnsembleItems(), ...useMemberItems(), ...useDrillItems()];
  const items = useCan('members') ? [...commonItems, ...localItems] : commonItems;
  const treeSearch = useTreeSearchItem(props.query.trim());
  return (
    <SearchBox
      {...props}
      items={
        props.query.trim() === ''
          ? defaultItems(items, recent)
          : [...rankItems(items, props.query), treeSearch]
      }
    />
  );
}

/** Items for an empty query: recent ones first, omitting individual settings, runbook pages and terms. */
function defaultItems(items: readonly PaletteItem[], recent: readonly string[]): readonly PaletteItem[] {
  const recentItems = recent.flatMap((id) => items.filter((item) => item.id === id)).slice(0, 5);
  const first = recentItems.map((item): PaletteItem => ({ ...item, group: 'palette.group.recent' }));
  return [
    ...first,
    ...items.filter((item) => !recentItems.includes(item) && !/^(setting|runbook|term) /.test(item.id)),
  ];
}

function rankItems(items: readonly PaletteItem[], query: string): readonly PaletteItem[] {
  return items
    .flatMap((item) => {
      // Label matches rank above matches on the hint, the English ID or the keywords.
      const labelScore = fuzzyScore(query, item.label);
      const score =
        labelScore ?? fuzzyScore(query, `${item.label} ${item.hint ?? ''} ${item.id} ${item.keywords ?? ''}`);
      if (score === null) return [];
      // A term ranks below a screen or a command whose label matches as well.
      return { item, score: score - (labelScore === null ? 4 : 0) - (item.detail === undefined ? 0 : 0.5) };
    })
    .sort((a, b) => b.score - a.score)
    .slice(0, shownMax)
    .map(({ item }) => item);
}

function SearchBox(props: SearchProps & { readonly items: readonly PaletteItem[] }) {
  const t = useTranslate();
  const list = useId();
  const { items, query } = props;
  const [index, setIndex] = useState(0);
  const current = Math.min(index, Math.max(0, items.length - 1));
  const item = items[current];

  function handleKeyDown(event: KeyboardEvent): void {
    const steps: Readonly<Record<string, number>> = {
      ArrowDown: (current + 1) % Math.max(1, items.length),
      ArrowUp: (current - 1 + items.length) % Math.max(1, items.length),
      PageDown: Math.min(items.length - 1, current + 10),
      PageUp: Math.max(0, current - 10),
    };
    const step = steps[event.key];
    if (step !== undefined) setIndex(step);
    else if (event.key === 'Enter' && item !== undefined && (item.blocked ?? null) === null) {
      props.onChoose(applyModifiers(item, event));
    } else if (event.key === 'Tab' && query.startsWith('/') && item !== undefined) {
      props.onQuery(`${item.label}/`);
      setIndex(0);
    } else return;
    event.preventDefault();
  }

  return (
    <>
      <input
        // biome-ignore lint/a11y/noAutofocus: the palette is opened in order to type.
        autoFocus
        role="combobox"
        aria-expanded
        aria-controls={list}
        aria-activedescendant={item === undefined ? undefined : `${list}-${current}`}
        aria-label={t('shortcuts.palette')}
        placeholder={t('palette.placeholder')}
        autoComplete="off"
        spellCheck={false}
        value={query}
        onChange={({ target }) => {
          props.onQuery(target.value);
          setIndex(0);
        }}
        onKeyDown={handleKeyDown}
        className="h-12 shrink-0 border-b border-line bg-transparent px-4 text-md outline-none placeholder:text-ink-3"
      />
      <PaletteList id={list} items={items} current={current} onHover={setIndex} onChoose={props.onChoose} />
      <p className="shrink-0 border-t border-line px-4 py-1.5 text-xs text-ink-3">
        {query.startsWith('/') ? t('palette.helpPath') : t('palette.help')}
      </p>
    </>
  );
}
