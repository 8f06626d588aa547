/**
 * The screens and features available for each kind of ensemble. Screens, menus and shortcuts all use this
 * table. A remote ensemble supports only what a ZooKeeper client can do.
 */

import type { ConsolePurpose } from '#api/messages.ts';
import { type Screen, type SettingsSection, settingsSectionNames } from './route.ts';
import { screenNames } from './screens.ts';
import { selectIsUnassisted } from './selectors.ts';
import type { AppState } from './state.ts';

/**
 * - `members`: processes, faults and replay.
 * - `log`: locating a transaction in the Raft log.
 * - `sessions`: other clients' sessions.
 * - `requests`: the record of their requests.
 * - `past`: the history of the tree.
 * - `copies`: backups and point-in-time restore.
 * - `client`: a session with identities and watches.
 * - `owner`: access that bypasses ACLs.
 */
export type Ability = 'members' | 'log' | 'sessions' | 'requests' | 'past' | 'copies' | 'client' | 'owner';

interface Abilities {
  readonly screens: readonly Screen[];
  readonly settings: readonly SettingsSection[];
  readonly can: ReadonlySet<Ability>;
}

const managed: Abilities = {
  screens: screenNames,
  settings: settingsSectionNames,
  can: new Set<Ability>(['members', 'log', 'sessions', 'requests', 'past', 'copies', 'client', 'owner']),
};

const without = (base: Abilities, ...omitted: readonly Screen[]): Abilities => ({
  ...base,
  screens: base.screens.filter((screen) => !omitted.includes(screen)),
});

const abilities: Readonly<Record<ConsolePurpose, Abilities>> = {
  ensemble: managed,
  drill: managed,
  // An incident's commands are for the real servers.
  rehearsal: without(managed, 'diagnose'),
  foreign: {
    screens: [
      'clusters',
      'overview',
      'znodes',
      'logs',
      'clients',
      'metrics',
      'lab',
      'diagnose',
      'connect',
      'settings',
    ],
    settings: ['appearance', 'shortcuts'],
    can: new Set<Ability>(['sessions', 'client']),
  },
  copies: {
    screens: ['overview', 'znodes', 'log', 'settings'],
    settings: ['appearance', 'shortcuts'],
    can: new Set<Ability>(['log', 'past']),
  },
};

const unassisted = without(managed, 'diagnose');

/** The settings of ZooKeeper servers are in their files. */
const withoutEnsemble = settingsSectionNames.filter((section) => section !== 'ensemble');

/** The sections that the Settings screen lists. */
export const selectSettingsSections = (state: AppState): readonly SettingsSection[] =>
  state.ensemble.view?.engine === 'zookeeper' ? withoutEnsemble : selectAbilities(state).settings;

export const selectAbilities = (state: AppState): Abilities =>
  selectIsUnassisted(state) ? unassisted : abilities[state.run.facts?.purpose ?? 'ensemble'];

export function availableScreens(purpose: ConsolePurpose): readonly Screen[] {
  return abilities[purpose].screens;
}

/** These screens are not offered, because they distract from the console's purpose. Their routes still open them. */
const unlisted: Readonly<Record<ConsolePurpose, readonly Screen[]>> = {
  ensemble: [],
  drill: ['faults', 'lab'],
  rehearsal: ['faults', 'lab', 'drills'],
  foreign: ['lab'],
  copies: [],
};

export const selectUnlistedScreens = (state: AppState): readonly Screen[] =>
  unlisted[state.run.facts?.purpose ?? 'ensemble'];

/** A local ensemble that belongs to neither a drill nor a rehearsal. */
export const selectIsOwnEnsemble = (state: AppState): boolean =>
  (state.run.facts?.purpose ?? 'ensemble') === 'ensemble';
