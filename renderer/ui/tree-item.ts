/** Row and prop types for `TreeView`. */
import type { ReactNode, RefObject } from 'react';

export interface TreeItem {
  readonly key: string;
  /** 1-based. */
  readonly level: number;
  readonly position: number;
  readonly siblings: number;
  /** Null for a leaf. */
  readonly expanded: boolean | null;
  /** The item whose details are open. */
  readonly selected: boolean;
  /** Part of the multi-selection. */
  readonly chosen?: boolean;
  readonly content: ReactNode;
}

/** A change to the multi-selection. */
export type TreeChoice =
  | { readonly kind: 'toggle'; readonly row: number }
  | { readonly kind: 'range'; readonly from: number; readonly to: number }
  | { readonly kind: 'none' };

export interface TreeViewProps {
  readonly label: string;
  readonly count: number;
  readonly itemAt: (row: number) => TreeItem | null;
  /** Scrolled into view whenever it changes. */
  readonly revealed: number | null;
  readonly onToggle: (row: number) => void;
  readonly onSelect: (row: number) => void;
  /** Opens the row in a side pane. */
  readonly onBeside?: (row: number) => void;
  /** Returns null for the root. */
  readonly parentOf: (row: number) => number | null;
  /** Reports the visible rows, so that they can be loaded. */
  readonly onRange: (first: number, last: number) => void;
  /** The label for type-ahead; null if the row is not loaded. */
  readonly labelOf?: (row: number) => string | null;
  /** Enables multi-selection. */
  readonly onChoose?: (choice: TreeChoice) => void;
  /** Requests a context menu at viewport coordinates. */
  readonly onMenu?: (row: number, at: { readonly x: number; readonly y: number }) => void;
  readonly treeRef?: RefObject<HTMLDivElement | null>;
}
