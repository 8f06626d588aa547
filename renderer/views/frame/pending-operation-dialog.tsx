/** Confirmation dialog for a member operation started from the command palette or health popover. */
import { useRef } from 'react';
import { selectMembers } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { LazyChangeDialog, LazyConfirmOperation } from '../overview-screen/lazy-dialogs.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';

export function PendingOperationDialog() {
  const { dispatch } = useOperations();
  const pending = useSelect((state) => state.frame.pendingOperation);
  const members = useSelect(selectMembers);
  // There is no trigger to refocus: the palette or popover has already closed.
  const returnTo = useRef<HTMLElement | null>(null);
  const member = members.find(({ id }) => id === pending?.member);
  if (pending === null || member === undefined) return null;
  const { operation } = pending;
  const onClose = () => dispatch({ kind: 'frame.changed', change: { pendingOperation: null } });
  if (operation === 'replace')
    return (
      <LazyChangeDialog
        change={{ kind: 'replace', member: member.id }}
        returnTo={returnTo}
        onClose={onClose}
      />
    );
  if (
    operation === 'start' ||
    operation === 'resume' ||
    operation === 'transfer' ||
    operation === 'campaign' ||
    operation === 'snapshot'
  )
    return null;
  return <LazyConfirmOperation operation={operation} member={member} returnTo={returnTo} onClose={onClose} />;
}
