/** Context that identifies the enclosing znode pane. */
import { createContext, useContext } from 'react';

interface Pane {
  /** Zero-based. Pane 0 follows tree navigation. */
  readonly at: number;
  /** True for the most recently used pane. Only it handles shortcuts and autofocus. */
  readonly isActive: boolean;
  readonly isAlone: boolean;
}

const PaneContext = createContext<Pane>({ at: 0, isActive: true, isAlone: true });

export const PaneProvider = PaneContext.Provider;

export function usePane(): Pane {
  return useContext(PaneContext);
}
