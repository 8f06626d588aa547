/** Starts a member operation. Disruptive operations open a confirmation dialog first. */
import type { MemberOperation } from '#renderer/store/operation.ts';
import { useOperations } from '../context/operations-context.tsx';

const needsConfirmation: ReadonlySet<MemberOperation> = new Set([
  'stop',
  'kill',
  'pause',
  'restart',
  'isolate',
  'replace',
]);

export function useOperate(): (operation: MemberOperation, member: number) => void {
  const { operateMember, dispatch } = useOperations();
  return (operation, member) => {
    if (needsConfirmation.has(operation))
      dispatch({ kind: 'frame.changed', change: { pendingOperation: { operation, member } } });
    else operateMember(operation, member);
  };
}
