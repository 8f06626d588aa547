/** An item in the command palette. */
import type { LucideIcon } from 'lucide-react';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import type { ShortcutName } from '#renderer/store/shortcuts.ts';

export interface PaletteItem {
  /** Language-independent. Stored in the recent list and included in searches. */
  readonly id: string;
  readonly group: Extract<LabelKey, `palette.group.${string}`>;
  readonly icon: LucideIcon;
  readonly label: string;
  /** Secondary text, shown on the right. */
  readonly hint?: string;
  /** Shown like a hint, but not searched. */
  readonly detail?: string;
  /** Searched, but not shown. */
  readonly keywords?: string;
  readonly shortcut?: ShortcutName;
  /** The reason the item is disabled, if it is. */
  readonly blocked?: string | null;
  readonly run: () => void;
  /** Alternative action for Ctrl or ⌘. */
  readonly runInNewPane?: () => void;
}

/** Substitutes `runInNewPane` for `run` while Ctrl or ⌘ is held. */
export function applyModifiers(
  item: PaletteItem,
  { ctrlKey, metaKey }: { readonly ctrlKey: boolean; readonly metaKey: boolean },
): PaletteItem {
  const { runInNewPane } = item;
  return runInNewPane !== undefined && (ctrlKey || metaKey) ? { ...item, run: runInNewPane } : item;
}
