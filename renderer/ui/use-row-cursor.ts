/** Keyboard navigation for the active row of a virtualized list. */
import { type KeyboardEvent, useState } from 'react';

const pageRows = 15;

export interface RowCursor {
  /** 0 if the list is empty. */
  readonly active: number;
  /** Does not scroll. Use it for clicked rows. */
  readonly set: (row: number) => void;
  /** Handles navigation keys and the extra bindings in `others`. */
  readonly press: (event: KeyboardEvent, others: Readonly<Record<string, () => void>>) => void;
}

export function useRowCursor(
  count: number,
  list: { readonly scrollToIndex: (row: number, options: { readonly align: 'auto' }) => void },
): RowCursor {
  const [cursor, set] = useState(0);
  const active = Math.min(cursor, Math.max(0, count - 1));

  function moveTo(row: number): void {
    const target = Math.max(0, Math.min(count - 1, row));
    set(target);
    list.scrollToIndex(target, { align: 'auto' });
  }

  const moves: Readonly<Record<string, () => void>> = {
    ArrowDown: () => moveTo(active + 1),
    ArrowUp: () => moveTo(active - 1),
    PageDown: () => moveTo(active + pageRows),
    PageUp: () => moveTo(active - pageRows),
    Home: () => moveTo(0),
    End: () => moveTo(count - 1),
  };
  return {
    active,
    set,
    press(event, others) {
      const run = moves[event.key] ?? others[event.key];
      if (run === undefined) return;
      event.preventDefault();
      run();
    },
  };
}
