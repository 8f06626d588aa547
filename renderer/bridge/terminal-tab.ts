/** Keeps the open terminal across a reload. It is not a preference, because each console has its own shells. */

import { toolTabs } from '../store/frame.ts';
import type { Store } from '../store/store.ts';

const storageKey = 'muster.terminalTab';

export function rememberTerminalTab(store: Store): void {
  const stored = sessionStorage.getItem(storageKey);
  const terminal = toolTabs.find((tab) => tab === stored) ?? (Number(stored) || null);
  store.dispatch({ kind: 'frame.changed', change: { terminal } });
  addEventListener('pagehide', () =>
    sessionStorage.setItem(storageKey, String(store.getState().frame.terminal ?? '')),
  );
}
