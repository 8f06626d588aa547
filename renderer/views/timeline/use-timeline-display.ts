/** Decides whether the current screen shows the timeline, and toggles it. */
import { selectHidesDetails } from '../../store/abilities.ts';
import { screens, type TimelineDisplay } from '../../store/screens.ts';
import { selectPreferences } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { useOperations } from '../operations-context.tsx';

export function useTimelineDisplay(): { readonly display: TimelineDisplay; readonly toggle: () => void } {
  const { dispatch, setPreferences } = useOperations();
  const screen = useSelect((state) => state.route.screen);
  const isDrill = useSelect((state) => state.run.facts?.purpose === 'drill');
  const { timelineOpen } = useSelect(selectPreferences);
  const opened = useSelect((state) => state.frame.timelineOpenedOn);
  const hidesDetails = useSelect(selectHidesDetails);
  const initial = screen === 'overview' && hidesDetails ? 'hidden' : screens[screen].timeline;
  if (initial === 'open' && !isDrill)
    return {
      display: timelineOpen ? 'open' : 'collapsed',
      toggle: () => setPreferences({ timelineOpen: !timelineOpen }),
    };
  const isOpen = opened.includes(screen);
  const timelineOpenedOn = isOpen ? opened.filter((other) => other !== screen) : [...opened, screen];
  const closed = initial === 'hidden' ? 'hidden' : 'collapsed';
  return {
    display: isOpen ? 'open' : closed,
    toggle: () => dispatch({ kind: 'frame.changed', change: { timelineOpenedOn } }),
  };
}
