/**
 * The table of screens. The sidebar, the tabs of a screen, the desktop menu, the palette and the shortcuts all follow
 * its rows and their order.
 */
import type { LabelKey } from '#renderer/i18n/translate.ts';
import type { Screen } from './route.ts';

/** `collapsed` shows only the latest event. */
export type DrawerDisplay = 'open' | 'collapsed' | 'hidden';

/** The groups of the sidebar. Every console offers the `shared` screens, if necessary in the local ensemble's. */
export const sidebarGroups = ['ensemble', 'shared', 'bottom'] as const;
export type SidebarGroup = (typeof sidebarGroups)[number];

interface ScreenRow {
  readonly label: LabelKey;
  /** The name of the sidebar's entry, if it also stands for other tabs. */
  readonly groupLabel?: LabelKey;
  /** A group of the sidebar, the screen of which this one is a tab, or the terminal. */
  readonly place: SidebarGroup | Screen | 'terminal';
  /** The screen links to its tabs itself, so the frame does not show them. */
  readonly hasOwnTabs?: true;
  /** The default shortcut. */
  readonly keys: string;
  readonly events: Exclude<DrawerDisplay, 'open'>;
}

export const screens: Readonly<Record<Screen, ScreenRow>> = {
  overview: { label: 'nav.overview', place: 'ensemble', keys: 'g o', events: 'hidden' },
  znodes: { label: 'nav.znodes', place: 'ensemble', keys: 'g z', events: 'hidden' },
  clients: { label: 'nav.clients', place: 'ensemble', keys: 'g e', events: 'collapsed' },
  logs: {
    label: 'nav.logs',
    groupLabel: 'nav.allLogs',
    place: 'ensemble',
    keys: 'g p',
    events: 'collapsed',
  },
  log: { label: 'nav.log', place: 'logs', keys: 'g l', events: 'collapsed' },
  metrics: { label: 'nav.metrics', place: 'ensemble', keys: 'g m', events: 'collapsed' },
  faults: { label: 'nav.faults', place: 'ensemble', keys: 'g f', events: 'collapsed' },
  recovery: { label: 'nav.recovery', place: 'ensemble', keys: 'g r', events: 'collapsed' },
  backups: { label: 'nav.backups', place: 'recovery', keys: 'g b', events: 'hidden' },
  drills: { label: 'nav.drills', place: 'shared', hasOwnTabs: true, keys: 'g d', events: 'hidden' },
  lab: { label: 'nav.lab', place: 'drills', hasOwnTabs: true, keys: 'g a', events: 'hidden' },
  clusters: { label: 'nav.clusters', place: 'shared', keys: 'g u', events: 'hidden' },
  diagnose: { label: 'nav.diagnose', place: 'shared', keys: 'g i', events: 'hidden' },
  connect: { label: 'nav.connect', place: 'terminal', keys: 'g c', events: 'hidden' },
  settings: { label: 'nav.settings', place: 'bottom', keys: 'g s', events: 'hidden' },
};

export const screenNames = Object.keys(screens) as readonly Screen[];

/** The screen whose entry in the sidebar stands for this one. */
export function parentOf(screen: Screen): Screen {
  return screenNames.find((name) => name === screens[screen].place) ?? screen;
}
