/** Shows and hides the terminal, which reopens on the tab that the user chose. */

import { readTerminalKey } from '#renderer/bridge/console-navigation.ts';
import type { TerminalTab } from '#renderer/store/frame.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useCan } from '../../shared/capabilities/use-can.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';

/** Null hides the terminal. */
export function useOpenTerminal(): (tab: TerminalTab | null) => void {
  const { dispatch } = useOperations();
  const lastTerminal = useSelect(({ frame }) => frame.terminal ?? frame.lastTerminal);
  return (terminal) => dispatch({ kind: 'frame.changed', change: { terminal, lastTerminal } });
}

/** Opens the shell of a member, and puts a command at its prompt without running it. */
export function useTypeInTerminal(): (member: number, text: string) => void {
  const { dispatch } = useOperations();
  return (member, text) =>
    dispatch({ kind: 'frame.changed', change: { terminal: member, pendingInput: { member, text } } });
}

/** The tab that is open or was open last. At first it is a shell, if this console may open one. */
export function useLastTerminalTab(): TerminalTab {
  const first = useCan('members') && readTerminalKey() !== '' ? 1 : 'client';
  return useSelect(({ frame }) => frame.terminal ?? frame.lastTerminal) ?? first;
}
