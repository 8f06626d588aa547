/** Shows the terminal of a member. Null hides it. */

import { useOperations } from '../operations-context.tsx';

export function useOpenTerminal(): (member: number | null) => void {
  const { dispatch } = useOperations();
  return (terminal) => dispatch({ kind: 'frame.changed', change: { terminal } });
}
