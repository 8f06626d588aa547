/** Member dialogs, loaded lazily to keep them out of the initial bundle. */
import { type ComponentProps, lazy } from 'react';
import { DialogBoundary } from '#renderer/ui/dialog.tsx';
import type { ChangeDialog } from './change-dialog.tsx';
import type { ConfirmOperation } from './confirm-operation.tsx';

const Change = lazy(async () => ({ default: (await import('./change-dialog.tsx')).ChangeDialog }));
const Confirm = lazy(async () => ({ default: (await import('./confirm-operation.tsx')).ConfirmOperation }));

export function LazyChangeDialog(props: ComponentProps<typeof ChangeDialog>) {
  return (
    <DialogBoundary onClose={props.onClose}>
      <Change {...props} />
    </DialogBoundary>
  );
}

export function LazyConfirmOperation(props: ComponentProps<typeof ConfirmOperation>) {
  return (
    <DialogBoundary onClose={props.onClose}>
      <Confirm {...props} />
    </DialogBoundary>
  );
}
