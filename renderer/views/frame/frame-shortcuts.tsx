/** Registers the global and navigation shortcuts. */

import { useSelect } from '#renderer/store/store-context.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { useShortcut } from '../shared/shortcuts/use-shortcut.ts';
import { useDrawerDisplay } from './events/use-drawer-display.ts';
import { type Destination, useDestinations } from './use-navigation.ts';

export function FrameShortcuts() {
  const { dispatch } = useOperations();
  const drawer = useDrawerDisplay();
  const open = useSelect((state) => state.shortcutsOpen);
  const destinations = useDestinations();
  useShortcut('everywhere.shortcuts', () => dispatch({ kind: 'shortcuts.toggled', open: !open }));
  useShortcut('everywhere.palette', () => dispatch({ kind: 'frame.changed', change: { palette: true } }));
  useShortcut('everywhere.timeline', drawer.toggle);
  return destinations.map((destination) => <ScreenShortcut key={destination.screen} {...destination} />);
}

function ScreenShortcut({ screen, open }: Pick<Destination, 'screen' | 'open'>) {
  useShortcut(`go.${screen}`, open);
  return null;
}
