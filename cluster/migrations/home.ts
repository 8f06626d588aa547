/** The stored kinds directly in Muster's home, and those of remote clusters. */
import { changeItems, changeMapping, isMapping, type Mapping, withDefaults } from './mapping.ts';
import type { StoredKind } from './migrate.ts';
import { withPresentNames } from './stored-names.ts';

export const windowKind: StoredKind = { migrations: [] };
export const playerResultsKind: StoredKind = { migrations: [] };
export const engineChoiceKind: StoredKind = { migrations: [] };
export const backupIndexKind: StoredKind = { migrations: [] };
export const observationKind: StoredKind = { migrations: [withPresentNames] };
export const gameDayReportKind: StoredKind = { migrations: [withPresentNames] };

/** A user name of format 1 may be `user:password`. */
function withoutPassword(connection: Mapping): Mapping {
  const { login } = connection;
  if (!isMapping(login) || typeof login['user'] !== 'string') return connection;
  return {
    ...connection,
    login: { ...login, user: login['user'].replace(/^:.*/s, '?').replace(/:.*/s, '') },
  };
}

export const connectionsKind: StoredKind = {
  migrations: [
    (file) =>
      changeMapping(file, (it) => ({ ...it, connections: changeItems(it['connections'], withoutPassword) })),
  ],
};

/** Format 1 is the list alone. */
export const campaignsKind: StoredKind = {
  migrations: [(list) => ({ campaigns: changeItems(list, (it) => withDefaults(it, { engine: 'raft' })) })],
};

/** Format 1 has these hidden charts although the user has not chosen them. */
const formerDefaultCharts = 'entries,forwarded,connections';

export const withPresentSettings = (settings: unknown): unknown =>
  withClientsShortcut(withChosenCharts(settings));

function withChosenCharts(settings: unknown): unknown {
  return changeMapping(settings, ({ metrics, ...others }) => {
    if (metrics === undefined) return others;
    const isDefault = isMapping(metrics) && String(metrics['hidden']) === formerDefaultCharts;
    return { ...others, metrics: isDefault ? { ...metrics, hidden: null } : metrics };
  });
}

/** Up to format 2, the Clients screen is named `sessions`. */
export function withClientsShortcut(settings: unknown): unknown {
  if (!isMapping(settings) || !isMapping(settings['shortcuts'])) return settings;
  const { 'go.sessions': keys, ...others } = settings['shortcuts'];
  return keys === undefined ? settings : { ...settings, shortcuts: { ...others, 'go.clients': keys } };
}

export const preferencesKind: StoredKind = {
  migrations: [
    (file) => changeMapping(file, (it) => ({ ...it, settings: withChosenCharts(it['settings']) })),
    (file) => changeMapping(file, (it) => ({ ...it, settings: withClientsShortcut(it['settings']) })),
  ],
};

/** A password of format 1 may lack its SSH destination. It gets the one that its connection has now. */
export function passwordsKind(sshOf: (connection: string) => string): StoredKind {
  const bind = (passwords: object) =>
    Object.fromEntries(
      Object.entries(passwords).map(([id, it]) => [id, withDefaults(it, { ssh: sshOf(id) })]),
    );
  return {
    migrations: [
      (file) => changeMapping(file, (it) => ({ ...it, passwords: changeMapping(it['passwords'], bind) })),
    ],
  };
}

/** The header of version 1 identifies its cluster only by the addresses. */
export const undoHeaderKind: StoredKind = {
  field: 'version',
  migrations: [(header) => withDefaults(header, { connection: null, chroot: null, knownZnodes: [] })],
};

/** The sets of ZooKeeper's jars that earlier versions downloaded, newest first. They need no second download. */
export function formerJarSets(artifacts: readonly string[]): readonly (readonly string[])[] {
  const withoutPrompt = artifacts.filter((name) => !name.startsWith('org.jline:'));
  return [withoutPrompt, withoutPrompt.filter((name) => !/^(org\.eclipse\.jetty|com\.fasterxml)/.test(name))];
}
