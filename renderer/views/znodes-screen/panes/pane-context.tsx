/** Context that identifies the enclosing znode pane. */
import { createContext, useContext } from 'react';

interface Pane {
  /** Zero-based. Pane 0 follows tree navigation. */
  readonly index: number;
  /** True for the most recently used pane. Only it handles shortcuts and autofocus. */
  readonly isActive: boolean;
  readonly isOnlyPane: boolean;
}

const PaneContext = createContext<Pane>({ index: 0, isActive: true, isOnlyPane: true });

export const PaneProvider = PaneContext.Provider;

export function usePane(): Pane {
  return useContext(PaneContext);
}
