/** Where Muster keeps things of its own for one user: running instances, and the default ensemble's data. */
import { homedir } from 'node:os';
import { isAbsolute, join, resolve } from 'node:path';

export interface HostContext {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly platform: NodeJS.Platform;
  readonly home: string;
}

/** This process's platform and environment. */
export function hostContext(): HostContext {
  return { env: process.env, platform: process.platform, home: homedir() };
}

/**
 * `MUSTER_HOME` if set, else the platform's place: `%LOCALAPPDATA%\Muster`,
 * `~/Library/Application Support/Muster`, or `muster` under the XDG state folder
 * (XDG Base Directory Specification: a relative XDG_STATE_HOME is to be ignored).
 */
export function stateFolder({ env, platform, home }: HostContext): string {
  const { MUSTER_HOME: own, LOCALAPPDATA: local, XDG_STATE_HOME: xdg } = env;
  if (own !== undefined && own !== '') return resolve(own);
  if (platform === 'win32') return join(local ?? join(home, 'AppData', 'Local'), 'Muster');
  if (platform === 'darwin') return join(home, 'Library', 'Application Support', 'Muster');
  const base = xdg !== undefined && isAbsolute(xdg) ? xdg : join(home, '.local', 'state');
  return join(base, 'muster');
}

/** What `MUSTER_DATA` says, for whoever works on one ensemble and does not repeat --data; null: it says nothing. */
export function namedDataFolder({ env }: HostContext): string | null {
  const { MUSTER_DATA: named } = env;
  return named === undefined || named === '' ? null : resolve(named);
}

/** The ensemble's data folder when none is named with --data. */
export function defaultDataFolder(context: HostContext): string {
  return namedDataFolder(context) ?? join(stateFolder(context), 'data');
}

/** One file per running instance. */
export function instancesFolder(context: HostContext): string {
  return join(stateFolder(context), 'instances');
}

/** Connections to ensembles that somebody else runs. */
export function connectionsFile(context: HostContext): string {
  return join(stateFolder(context), 'connections.json');
}

/** Console preferences and favourites. */
export function preferencesFile(context: HostContext): string {
  return join(stateFolder(context), 'preferences.json');
}
