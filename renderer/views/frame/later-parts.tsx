/** Overlays that are loaded lazily to keep them out of the initial bundle. */
import { lazy, type ReactNode, Suspense } from 'react';
import { useSelect } from '../../store/store-context.tsx';
import { useCan } from '../use-can.ts';

const ShortcutsSheet = lazy(async () => ({
  default: (await import('./shortcuts-sheet.tsx')).ShortcutsSheet,
}));
const Tour = lazy(async () => ({ default: (await import('./tour.tsx')).Tour }));
const ConfirmWrites = lazy(async () => ({
  default: (await import('../connections/confirm-writes.tsx')).ConfirmWrites,
}));
const ConnectionsDialog = lazy(async () => ({
  default: (await import('../connections/connections-dialog.tsx')).ConnectionsDialog,
}));

export function LaterParts() {
  const shortcutsOpen = useSelect((state) => state.shortcutsOpen);
  const connections = useSelect((state) => state.frame.connections);
  const runsHere = useCan('members');
  return (
    <>
      <Later>
        <Tour />
      </Later>
      {shortcutsOpen && (
        <Later>
          <ShortcutsSheet />
        </Later>
      )}
      {!runsHere && (
        <Later>
          <ConfirmWrites />
        </Later>
      )}
      {connections !== null && (
        <Later>
          <ConnectionsDialog shown={connections} />
        </Later>
      )}
    </>
  );
}

/** Each overlay has its own Suspense boundary, so loading one does not hide the others. */
function Later({ children }: { readonly children: ReactNode }) {
  return <Suspense fallback={null}>{children}</Suspense>;
}
