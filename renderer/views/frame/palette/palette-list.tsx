/** Palette results with group headings and keyboard shortcuts. */
import { Fragment, type MouseEvent, useEffect, useRef } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectPreferences } from '#renderer/store/selectors.ts';
import { shortcutKeys } from '#renderer/store/shortcuts.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { KeyCaps } from '#renderer/ui/key-caps.tsx';
import { applyModifiers, type PaletteItem } from './palette-item.ts';

export function PaletteList(props: {
  readonly id: string;
  readonly items: readonly PaletteItem[];
  readonly current: number;
  readonly onHover: (index: number) => void;
  readonly onChoose: (item: PaletteItem) => void;
}) {
  const t = useTranslate();
  const { id, items, current } = props;
  const list = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll when the active item changes.
  useEffect(() => {
    list.current?.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' });
  }, [current, items[current]?.id]);
  return (
    <div
      ref={list}
      id={id}
      role="listbox"
      aria-label={t('palette.results')}
      className="min-h-0 overflow-y-auto p-1.5"
    >
      {items.map((item, index) => (
        <Fragment key={`${item.group} ${item.id}`}>
          {item.group !== items[index - 1]?.group && (
            <div role="presentation" className="px-2.5 pt-2 pb-1 text-xs font-medium text-ink-3">
              {t(item.group)}
            </div>
          )}
          <ItemRow
            id={`${id}-${index}`}
            item={item}
            isCurrent={index === current}
            onHover={() => props.onHover(index)}
            onChoose={(event) => props.onChoose(applyModifiers(item, event))}
          />
        </Fragment>
      ))}
    </div>
  );
}

function ItemRow(props: {
  readonly id: string;
  readonly item: PaletteItem;
  readonly isCurrent: boolean;
  readonly onHover: () => void;
  readonly onChoose: (event: MouseEvent) => void;
}) {
  const { item, isCurrent } = props;
  const { shortcuts } = useSelect(selectPreferences);
  const { icon: Icon } = item;
  const blockedReason = item.blocked ?? null;
  const keys = item.shortcut === undefined ? '' : shortcutKeys(item.shortcut, shortcuts);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the input keeps focus and handles keys.
    <div
      id={props.id}
      role="option"
      tabIndex={-1}
      aria-selected={isCurrent}
      aria-disabled={blockedReason !== null}
      onMouseMove={props.onHover}
      onClick={(event) => blockedReason === null && props.onChoose(event)}
      className={classNames(
        'flex cursor-pointer items-center gap-2.5 rounded-md px-2.5 py-1',
        isCurrent && 'bg-accent-soft',
        blockedReason !== null && 'cursor-not-allowed text-ink-3',
      )}
    >
      <Icon size="1rem" className="shrink-0 text-ink-3" aria-hidden />
      <span
        className={classNames(
          'min-w-0 truncate',
          (blockedReason !== null || item.detail !== undefined) && 'shrink-0',
          item.group === 'palette.group.znodes' && 'font-mono text-xs',
        )}
      >
        {item.label}
      </span>
      <span title={blockedReason ?? undefined} className="ml-auto truncate text-xs text-ink-3">
        {blockedReason ?? item.hint ?? item.detail}
      </span>
      {keys !== '' && <KeyCaps keys={keys} />}
    </div>
  );
}
