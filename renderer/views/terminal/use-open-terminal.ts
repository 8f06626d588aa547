/** Shows a tab of the terminal. Null hides it. */

import type { TerminalTab } from '../../store/frame.ts';
import { useSelect } from '../../store/store-context.tsx';
import { useOperations } from '../operations-context.tsx';

export function useOpenTerminal(): (tab: TerminalTab | null) => void {
  const { dispatch } = useOperations();
  const lastTerminal = useSelect((state) => state.frame.terminal);
  return (terminal) => dispatch({ kind: 'frame.changed', change: { terminal, lastTerminal } });
}
