/** The screens that this console offers, and how each is opened. */

import type { LabelKey } from '#renderer/i18n/translate.ts';
import { selectAbilities, selectUnlistedScreens } from '#renderer/store/abilities.ts';
import { entryRoutes, type Route, type Screen } from '#renderer/store/route.ts';
import { parentOf, type SidebarGroup, screenNames, screens, sidebarGroups } from '#renderer/store/screens.ts';
import { selectPath } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { useLocalInstances } from './use-local-instances.ts';

export interface Destination {
  readonly screen: Screen;
  readonly route: Route;
  /** False for a shared screen that opens in the local ensemble's console. */
  readonly isHere: boolean;
  /** Null if that ensemble is needed and is not running. */
  readonly open: (() => void) | null;
}

export interface SidebarEntry extends Destination {
  readonly parent: Screen;
  readonly group: SidebarGroup;
  readonly label: LabelKey;
}

export function useListedScreens(): readonly Screen[] {
  const unlisted = useSelect(selectUnlistedScreens);
  const available = useSelect(selectAbilities).screens;
  return screenNames.filter((screen) => available.includes(screen) && !unlisted.includes(screen));
}

/** In the order of the table of screens. The Znodes screen reopens at the last visited path. */
export function useDestinations(): readonly Destination[] {
  const { navigate, visitConsole } = useOperations();
  const listed = useListedScreens();
  const path = useSelect(selectPath);
  const local = useLocalInstances().others.find(({ drill, isRehearsal }) => drill === null && !isRehearsal);
  return screenNames.flatMap((screen): readonly Destination[] => {
    const route = screen === 'znodes' ? { screen, path } : entryRoutes[screen];
    if (listed.includes(screen)) return [{ screen, route, isHere: true, open: () => navigate(route) }];
    if (screens[screen].place !== 'shared') return [];
    return [{ screen, route, isHere: false, open: local ? () => visitConsole(local.address, route) : null }];
  });
}

/** An entry opens the first of its tabs that this console has. */
export function useSidebarEntries(): readonly SidebarEntry[] {
  const destinations = useDestinations();
  return screenNames.flatMap((parent) => {
    const { place, label, groupLabel = label } = screens[parent];
    const group = sidebarGroups.find((name) => name === place);
    const first = destinations.find(({ screen }) => parentOf(screen) === parent);
    return group && first ? { ...first, parent, group, label: groupLabel } : [];
  });
}
