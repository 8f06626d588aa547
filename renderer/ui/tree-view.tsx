/**
 * A virtualized WAI-ARIA tree. It uses `aria-activedescendant`, so that focus survives when rows are
 * unmounted.
 */
import { useVirtualizer } from '@tanstack/react-virtual';
import { ChevronRight } from 'lucide-react';
import { type MouseEvent, useEffect, useId, useRef, useState } from 'react';
import { classNames } from './class-names.ts';
import type { TreeItem, TreeViewProps } from './tree-item.ts';
import { handleTreeKey, type TreeCursor } from './tree-keys.ts';
import { useRowHeight } from './use-row-height.ts';

export function TreeView(props: TreeViewProps) {
  const { count, revealed, onRange } = props;
  const id = useId();
  const localRef = useRef<HTMLDivElement>(null);
  const scroller = props.treeRef ?? localRef;
  const rowHeight = useRowHeight(1.5);
  const [cursor, setCursor] = useState(0);
  const anchor = useRef(0);
  const typed = useRef({ text: '', atMs: 0 });
  const active = Math.min(cursor, Math.max(0, count - 1));
  const rows = useVirtualizer({
    count,
    getScrollElement: () => scroller.current,
    estimateSize: () => rowHeight,
    overscan: 10,
  });
  const visible = rows.getVirtualItems();
  const first = visible[0]?.index ?? 0;
  const last = visible.at(-1)?.index ?? 0;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new count can put different rows in the same range.
  useEffect(() => {
    onRange(first, last);
  }, [first, last, count, onRange]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the virtualizer is stable.
  useEffect(() => {
    if (revealed === null) return;
    setCursor(revealed);
    rows.scrollToIndex(revealed, { align: 'auto' });
  }, [revealed]);

  function moveTo(row: number): void {
    const target = Math.min(count - 1, Math.max(0, row));
    setCursor(target);
    rows.scrollToIndex(target, { align: 'auto' });
  }

  function openMenuBelow(row: number): void {
    const rect = document.getElementById(`${id}-${row}`)?.getBoundingClientRect();
    if (rect !== undefined) props.onMenu?.(row, { x: rect.left + 40, y: rect.bottom });
  }

  const keys: TreeCursor = { active, moveTo, anchor, typed, openMenu: () => openMenuBelow(active) };

  const pointer = pointerActions(props, { id, anchor, setCursor });

  return (
    <div
      ref={scroller}
      role="tree"
      {...(props.onChoose === undefined ? {} : { 'aria-multiselectable': true })}
      tabIndex={0}
      aria-label={props.label}
      aria-activedescendant={`${id}-${active}`}
      onKeyDown={(event) => {
        if (handleTreeKey(event, props, keys)) event.preventDefault();
      }}
      onContextMenu={pointer.onContextMenu}
      className="group min-h-0 grow overflow-auto -outline-offset-2"
    >
      <div className="relative" style={{ height: rows.getTotalSize() }}>
        {visible.map(({ index, start }) => {
          const item = props.itemAt(index);
          return item === null ? null : (
            <TreeRowView
              key={item.key}
              id={`${id}-${index}`}
              item={item}
              active={index === active}
              top={start}
              height={rowHeight}
              onClick={(event) => pointer.onClick(event, index)}
              onToggle={() => {
                setCursor(index);
                props.onToggle(index);
              }}
            />
          );
        })}
      </div>
    </div>
  );
}

function pointerActions(
  props: TreeViewProps,
  tree: {
    readonly id: string;
    readonly anchor: { current: number };
    readonly setCursor: (row: number) => void;
  },
) {
  const { onChoose, onMenu, onSelect } = props;
  const { id, anchor, setCursor } = tree;
  return {
    onContextMenu(event: MouseEvent): void {
      if (onMenu === undefined) return;
      event.preventDefault();
      const row = rowUnder(event.target, id);
      // A keyboard-triggered event targets the tree, and the key handler has already opened the menu.
      if (row === null) return;
      setCursor(row);
      onMenu(row, { x: event.clientX, y: event.clientY });
    },
    onClick(event: MouseEvent, row: number): void {
      setCursor(row);
      if (onChoose !== undefined && event.shiftKey)
        return onChoose({ kind: 'range', from: anchor.current, to: row });
      anchor.current = row;
      if (onChoose !== undefined && (event.ctrlKey || event.metaKey))
        return onChoose({ kind: 'toggle', row });
      onChoose?.({ kind: 'none' });
      onSelect(row);
    },
  };
}

function rowUnder(target: EventTarget, id: string): number | null {
  const row = target instanceof Element ? target.closest('[role=treeitem]') : null;
  return row === null ? null : Number(row.id.slice(id.length + 1));
}

function TreeRowView(props: {
  readonly id: string;
  readonly item: TreeItem;
  readonly active: boolean;
  readonly top: number;
  readonly height: number;
  readonly onClick: (event: MouseEvent) => void;
  readonly onToggle: () => void;
}) {
  const { item } = props;
  return (
    // biome-ignore lint/a11y/useFocusableInteractive: the tree uses aria-activedescendant.
    // biome-ignore lint/a11y/useKeyWithClickEvents: the tree handles keyboard input.
    <div
      id={props.id}
      role="treeitem"
      aria-level={item.level}
      aria-posinset={item.position}
      aria-setsize={item.siblings}
      aria-selected={item.chosen ?? item.selected}
      {...(item.selected ? { 'aria-current': true } : {})}
      {...(item.expanded === null ? {} : { 'aria-expanded': item.expanded })}
      onClick={props.onClick}
      className={classNames(
        'absolute inset-x-0 flex cursor-pointer items-center gap-1 pr-2',
        item.selected || item.chosen === true ? 'bg-accent-soft' : 'hover:bg-hover',
        props.active &&
          'group-focus-visible:outline-2 group-focus-visible:-outline-offset-2 group-focus-visible:outline-accent',
      )}
      style={{ top: props.top, height: props.height, paddingLeft: `${(item.level - 1) * 0.875 + 0.25}rem` }}
    >
      {item.expanded === null ? (
        <span className="w-5 shrink-0" />
      ) : (
        // biome-ignore lint/a11y/noStaticElementInteractions: the arrow keys do the same on the row.
        // biome-ignore lint/a11y/useKeyWithClickEvents: the arrow keys do the same on the row.
        <span
          className="flex size-5 shrink-0 items-center justify-center rounded text-ink-3 hover:bg-sunken hover:text-ink"
          onClick={(event) => {
            event.stopPropagation();
            props.onToggle();
          }}
        >
          <ChevronRight size="0.875rem" className={item.expanded ? 'rotate-90' : ''} aria-hidden />
        </span>
      )}
      {item.content}
    </div>
  );
}
