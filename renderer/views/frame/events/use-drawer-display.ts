/** Decides whether the current screen shows the list of events below it, and toggles it. */
import { type DrawerDisplay, screens } from '#renderer/store/screens.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';

export function useDrawerDisplay(): { readonly display: DrawerDisplay; readonly toggle: () => void } {
  const { dispatch } = useOperations();
  const screen = useSelect((state) => state.route.screen);
  const opened = useSelect((state) => state.frame.eventsOpenedOn);
  const isOpen = opened.includes(screen);
  const eventsOpenedOn = isOpen ? opened.filter((other) => other !== screen) : [...opened, screen];
  return {
    display: isOpen ? 'open' : screens[screen].events,
    toggle: () => dispatch({ kind: 'frame.changed', change: { eventsOpenedOn } }),
  };
}
