/** Keyboard handling for the WAI-ARIA tree pattern: navigation, multi-selection and type-ahead. */
import type { KeyboardEvent } from 'react';
import type { TreeViewProps } from './tree-item.ts';

const pageRows = 15;
/** A longer pause starts a new type-ahead prefix. */
const typeAheadMs = 700;
const typeAheadRowsMax = 20_000;

export interface TreeCursor {
  readonly active: number;
  readonly moveTo: (row: number) => void;
  /** Start of a range selection. */
  readonly anchor: { current: number };
  readonly typed: { current: { readonly text: string; readonly atMs: number } };
  readonly openMenu: () => void;
}

/** Returns true if the key was handled. */
export function handleTreeKey(event: KeyboardEvent, tree: TreeViewProps, cursor: TreeCursor): boolean {
  const run =
    selectionAction(event, tree, cursor) ??
    navigationAction(event, tree, cursor) ??
    typeAheadAction(event, tree, cursor);
  run?.();
  return run !== null;
}

type Action = (() => void) | null;

function navigationAction(
  event: KeyboardEvent,
  tree: TreeViewProps,
  { active, moveTo, openMenu }: TreeCursor,
): Action {
  const isCommand = event.metaKey || event.ctrlKey;
  if (event.key === 'Enter' && isCommand) return () => tree.onBeside?.(active);
  if (event.altKey || isCommand) return null;
  const expanded = tree.itemAt(active)?.expanded ?? null;
  const actions: Readonly<Record<string, () => void>> = {
    ArrowDown: () => moveTo(active + 1),
    ArrowUp: () => moveTo(active - 1),
    PageDown: () => moveTo(active + pageRows),
    PageUp: () => moveTo(active - pageRows),
    Home: () => moveTo(0),
    End: () => moveTo(tree.count - 1),
    Enter: () => tree.onSelect(active),
    ArrowRight: () => {
      if (expanded === false) tree.onToggle(active);
      else if (expanded === true) moveTo(active + 1);
    },
    ArrowLeft: () => {
      if (expanded === true) tree.onToggle(active);
      else moveTo(tree.parentOf(active) ?? active);
    },
    ContextMenu: openMenu,
  };
  if (event.key === 'F10' && event.shiftKey && tree.onMenu !== undefined) return openMenu;
  if (event.key === ' ' && tree.onChoose === undefined) return () => tree.onSelect(active);
  return Object.hasOwn(actions, event.key) ? (actions[event.key] ?? null) : null;
}

function selectionAction(event: KeyboardEvent, tree: TreeViewProps, cursor: TreeCursor): Action {
  const { onChoose, count } = tree;
  if (onChoose === undefined) return null;
  const { active, moveTo, anchor } = cursor;
  const extendTo = (row: number) => () => {
    const to = Math.min(count - 1, Math.max(0, row));
    moveTo(to);
    onChoose({ kind: 'range', from: anchor.current, to });
  };
  if (event.key === 'Escape') return () => onChoose({ kind: 'none' });
  if (event.key === ' ' && event.shiftKey) return extendTo(active);
  if (event.key === ' ')
    return () => {
      anchor.current = active;
      onChoose({ kind: 'toggle', row: active });
    };
  if (!event.shiftKey) return null;
  const steps: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1, PageDown: 15, PageUp: -15 };
  const step = steps[event.key];
  return step === undefined ? null : extendTo(active + step);
}

function typeAheadAction(
  event: KeyboardEvent,
  { labelOf, count }: TreeViewProps,
  cursor: TreeCursor,
): Action {
  const isLetter = event.key.length === 1 && !event.ctrlKey && !event.metaKey && !event.altKey;
  if (labelOf === undefined || !isLetter) return null;
  return () => {
    const { typed, active, moveTo } = cursor;
    const continues = event.timeStamp - typed.current.atMs < typeAheadMs;
    const text = `${continues ? typed.current.text : ''}${event.key}`.toLowerCase();
    typed.current = { text, atMs: event.timeStamp };
    // A longer prefix may still match the active row. A new prefix starts at the next row.
    const start = text.length > 1 ? active : active + 1;
    for (let step = 0; step < Math.min(count, typeAheadRowsMax); step += 1) {
      const row = (start + step) % count;
      if (labelOf(row)?.toLowerCase().startsWith(text) === true) return moveTo(row);
    }
  };
}
