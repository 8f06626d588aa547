/** Overlays that are loaded lazily to keep them out of the initial bundle. */
import { type ComponentType, lazy, useEffect, useState } from 'react';
import { useSelect } from '#renderer/store/store-context.tsx';
import { DialogBoundary } from '#renderer/ui/dialog.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';

const ShortcutsSheet = lazy(async () => ({
  default: (await import('./shortcuts-sheet.tsx')).ShortcutsSheet,
}));
const HelpDialog = lazy(async () => ({ default: (await import('./help-dialog.tsx')).HelpDialog }));
const DecisionDialog = lazy(async () => ({
  default: (await import('./decision-dialog.tsx')).DecisionDialog,
}));
const Tour = lazy(async () => ({ default: (await import('./tour.tsx')).Tour }));
const ConfirmWrites = lazy(async () => ({
  default: (await import('../clusters-screen/connections/confirm-writes.tsx')).ConfirmWrites,
}));
const ConnectionsDialog = lazy(async () => ({
  default: (await import('../clusters-screen/connections/connections-dialog.tsx')).ConnectionsDialog,
}));

export function LazyOverlays() {
  const { dispatch, confirmWrites } = useOperations();
  const shortcutsOpen = useSelect((state) => state.shortcutsOpen);
  const connections = useSelect((state) => state.frame.connections);
  const help = useSelect((state) => state.frame.help);
  const isTouring = useSelect((state) => state.frame.tour !== null);
  const isPaletteOpen = useSelect((state) => state.frame.palette);
  const hasPendingWrites = useSelect((state) => state.pendingWrites.length > 0);
  const isDeciding = useSelect((state) => state.frame.isDeciding);
  const endDecision = () => dispatch({ kind: 'frame.changed', change: { isDeciding: false } });
  const Palette = usePalette();
  return (
    <>
      {isTouring && (
        <DialogBoundary onClose={() => dispatch({ kind: 'frame.changed', change: { tour: null } })}>
          <Tour />
        </DialogBoundary>
      )}
      {shortcutsOpen && (
        <DialogBoundary onClose={() => dispatch({ kind: 'shortcuts.toggled', open: false })}>
          <ShortcutsSheet />
        </DialogBoundary>
      )}
      {help !== null && (
        <DialogBoundary onClose={() => dispatch({ kind: 'frame.changed', change: { help: null } })}>
          <HelpDialog search={help} />
        </DialogBoundary>
      )}
      {isDeciding && (
        <DialogBoundary onClose={endDecision}>
          <DecisionDialog onClose={endDecision} />
        </DialogBoundary>
      )}
      {hasPendingWrites && (
        <DialogBoundary onClose={() => confirmWrites(false, { remember: false })}>
          <ConfirmWrites />
        </DialogBoundary>
      )}
      {connections !== null && (
        <DialogBoundary onClose={() => dispatch({ kind: 'frame.changed', change: { connections: null } })}>
          <ConnectionsDialog shown={connections} />
        </DialogBoundary>
      )}
      {isPaletteOpen && (
        <DialogBoundary onClose={() => dispatch({ kind: 'frame.changed', change: { palette: false } })}>
          {Palette !== null && <Palette />}
        </DialogBoundary>
      )}
    </>
  );
}

/** Preloads the palette. Loading it on demand would drop or delay the first keystrokes. */
function usePalette(): ComponentType | null {
  const [loaded, setLoaded] = useState<{ readonly Palette: ComponentType } | null>(null);
  useEffect(() => {
    // A failure is shown by the palette's boundary when the user opens it.
    import('./palette/palette.tsx').then(setLoaded, (error: unknown) =>
      setLoaded({ Palette: lazy(() => Promise.reject(error)) }),
    );
  }, []);
  return loaded?.Palette ?? null;
}
