/** Console routes. They are stored in the URL fragment to support links and browser history. */

import { engineName } from '#api/engine/engine-schemas.ts';
import type { EngineName } from '#api/engine/engines.ts';
import { type ClientsRoute, clientsAddress, parseClientsRoute } from './clients-route.ts';
import { emptyLogCriteria, type LogCriteria, logCriteriaParams, parseLogCriteria } from './log-criteria.ts';
import { type PastRoute, parsePastRoute, pastParams } from './past-route.ts';

/** Least invasive first: restart members, change membership, force quorum recovery, rebuild from a backup. */
export const recoveryMethods = ['bringBack', 'members', 'force', 'rebuild'] as const;
export type RecoveryMethodName = (typeof recoveryMethods)[number];

/** The subtree to restore to its state just before the decimal zxid `before`. */
export interface RestoreRouteTarget {
  readonly path: string;
  readonly before: string | null;
}

export const panesMax = 3;

export interface ZnodesRoute {
  readonly screen: 'znodes';
  readonly path: string;
  /** Paths in the side panes. If omitted, the current side panes are kept. */
  readonly beside?: readonly string[];
  /** Null is the present. If omitted, the screen keeps its moment. */
  readonly past?: PastRoute | null | undefined;
}

export type Route =
  | { readonly screen: 'clusters' }
  /** `at` is a wall-clock time to replay from. If omitted, the view is live. */
  | { readonly screen: 'overview'; readonly member: number | null; readonly at?: number }
  | ZnodesRoute
  | {
      readonly screen: 'log';
      readonly index: number | null;
      readonly member: number | null;
      readonly question?: LogCriteria;
    }
  /** Process logs; `log` is the Raft log. */
  | { readonly screen: 'logs'; readonly member: number | null }
  | ClientsRoute
  | { readonly screen: 'metrics' }
  | { readonly screen: 'faults'; readonly part: FaultsPart }
  /** A drill, a finished run, or the course if both are null. `at` replays the run from that time. */
  | {
      readonly screen: 'drills';
      readonly drill: string | null;
      readonly run: string | null;
      readonly at?: number;
      /** Shows the drill's briefing for unassisted mode. */
      readonly unassisted?: boolean;
      /** The engine of the briefing, if it is not the drill's default. */
      readonly engine?: EngineName | undefined;
    }
  /** `player` selects imported results in the history. */
  | {
      readonly screen: 'drills';
      readonly part: 'catalogue' | 'history' | 'campaigns';
      readonly player?: string;
    }
  /** A custom drill file, or the file list if `file` is null. */
  | { readonly screen: 'drills'; readonly part: 'files'; readonly file: string | null }
  /** `lesson` is a lesson's name or `free`. Null resumes the last one used. `inCourse` selects a page of the course. */
  | { readonly screen: 'lab'; readonly lesson: string | null; readonly inCourse?: true }
  /** The list of incidents, or one of them. */
  | { readonly screen: 'diagnose'; readonly incident?: string; readonly tab?: IncidentTab }
  /** A null `method` selects the recommended method. */
  | {
      readonly screen: 'recovery';
      readonly method: RecoveryMethodName | null;
      readonly member: number | null;
    }
  | {
      readonly screen: 'backups';
      readonly backup: string | null;
      readonly restoring: RestoreRouteTarget | null;
    }
  /** Opens a tab of the terminal below the current screen. */
  | { readonly screen: 'connect'; readonly part: ConnectPart }
  /** `find` is the setting to highlight. */
  | { readonly screen: 'settings'; readonly section: SettingsSection | null; readonly find: string | null };

export const settingsSectionNames = ['ensemble', 'recovery', 'appearance', 'shortcuts', 'instance'] as const;
export type SettingsSection = (typeof settingsSectionNames)[number];

const connectParts = ['clients', 'shell', 'words'] as const;
export type ConnectPart = (typeof connectParts)[number];

const incidentTabs = ['cause', 'rehearsal', 'plan', 'report', 'data'] as const;
export type IncidentTab = (typeof incidentTabs)[number];

export type Screen = Route['screen'];

const faultsParts = ['inject', 'links', 'schedule', 'history'] as const;
export type FaultsPart = (typeof faultsParts)[number];

/** The default route of each screen. */
export const entryRoutes: { readonly [Name in Screen]: Extract<Route, { readonly screen: Name }> } = {
  clusters: { screen: 'clusters' },
  overview: { screen: 'overview', member: null },
  znodes: { screen: 'znodes', path: '/' },
  log: { screen: 'log', index: null, member: null },
  logs: { screen: 'logs', member: null },
  clients: { screen: 'clients', part: 'list' },
  metrics: { screen: 'metrics' },
  connect: { screen: 'connect', part: 'words' },
  drills: { screen: 'drills', drill: null, run: null },
  faults: { screen: 'faults', part: 'inject' },
  lab: { screen: 'lab', lesson: null },
  diagnose: { screen: 'diagnose' },
  recovery: { screen: 'recovery', method: null, member: null },
  backups: { screen: 'backups', backup: null, restoring: null },
  settings: { screen: 'settings', section: null, find: null },
};

/** Keeps the znode path, but drops member ids and log indexes, which are specific to one ensemble. */
export function routeForOtherEnsemble(route: Route, screens: readonly Screen[]): Route {
  if (route.screen === 'clusters' || !screens.includes(route.screen)) return entryRoutes.overview;
  return route.screen === 'znodes' ? { ...route, past: undefined } : entryRoutes[route.screen];
}

/** Parses a fragment such as `#/znodes/a/b`. Unknown routes resolve to the Overview. */
export function parseRoute(hash: string): Route {
  const [path = '', query = ''] = hash.replace(/^#/, '').split('?', 2);
  const [screen, ...rest] = path.split('/').filter(Boolean).map(decode);
  const search = new URLSearchParams(query);
  switch (screen) {
    case 'znodes': {
      const past = parsePastRoute(search);
      return {
        screen,
        path: `/${rest.join('/')}`,
        ...parseSidePanes(search),
        ...(past !== undefined && { past }),
      };
    }
    case 'log': {
      const criteria = parseLogCriteria(search);
      const position = {
        index: parsePositive(search.get('index')),
        member: parsePositive(search.get('member')),
      };
      return { screen, ...position, ...(criteria === null ? {} : { question: criteria }) };
    }
    case 'logs':
      return { screen, member: parsePositive(search.get('member')) };
    case 'clients':
      return parseClientsRoute(rest[0], search);
    case 'drills':
      return {
        ...drillsRoute(rest),
        ...parseReplayTime(search),
        ...(search.get('mode') === 'unassisted' ? { unassisted: true } : {}),
        ...engineParameter(search),
      };
    case 'recovery':
      return {
        screen,
        method: recoveryMethods.find((method) => method === rest[0]) ?? null,
        member: parsePositive(search.get('member')),
      };
    case 'backups':
      return { screen, backup: rest[0] ?? null, restoring: parseRestoreTarget(search) };
    case 'connect':
      return { screen, part: connectParts.find((part) => part === rest[0]) ?? 'clients' };
    case 'faults':
      return { screen, part: faultsParts.find((part) => part === rest[0]) ?? 'inject' };
    case 'lab':
      return { screen, lesson: rest[0] ?? null, ...(rest[1] === 'course' ? { inCourse: true } : {}) };
    case 'diagnose':
      return rest[0] === undefined
        ? { screen }
        : { screen, incident: rest[0], tab: incidentTabs.find((tab) => tab === rest[1]) ?? 'cause' };
    case 'metrics':
      return { screen };
    case 'settings':
      return {
        screen,
        section: settingsSectionNames.find((name) => name === rest[0]) ?? null,
        find: search.get('find'),
      };
    case 'clusters':
    case 'connections':
      return entryRoutes.clusters;
    default:
      return { screen: 'overview', member: parsePositive(search.get('member')), ...parseReplayTime(search) };
  }
}

function engineParameter(search: URLSearchParams): { readonly engine?: EngineName } {
  const engine = engineName.safeParse(search.get('engine'));
  return engine.success ? { engine: engine.data } : {};
}

function drillsRoute([part, name]: readonly string[]): Extract<Route, { readonly screen: 'drills' }> {
  const screen = 'drills';
  if (part === 'catalogue' || part === 'history' || part === 'campaigns')
    return { screen, part, ...(name !== undefined && { player: name }) };
  if (part === 'files') return { screen, part, file: name ?? null };
  if (part === 'runs' && name !== undefined) return { screen, drill: null, run: name };
  return { screen, drill: (part === 'show' ? name : undefined) ?? part ?? null, run: null };
}

/** A custom drill can have the name of a page. */
function drillSegment(drill: string | null): string {
  return `${drill !== null && 'part' in drillsRoute([drill]) ? '/show' : ''}${pathSegment(drill)}`;
}

/** The result includes the leading `#`. */
export function routeHash(route: Route): string {
  switch (route.screen) {
    case 'clusters':
      return '#/connections';
    case 'overview':
      return `#/overview${query({ member: route.member, at: route.at ?? null })}`;
    case 'znodes':
      return znodesHash(route);
    case 'log':
      return `#/log${query({ index: route.index, member: route.member, ...logCriteriaParams(route.question ?? emptyLogCriteria) })}`;
    case 'logs':
      return `#/logs${query({ member: route.member })}`;
    case 'clients': {
      const { page, params } = clientsAddress(route);
      return `#/clients${pathSegment(page)}${query(params)}`;
    }
    case 'drills':
      if ('part' in route)
        return `#/drills/${route.part}${pathSegment(route.part === 'files' ? route.file : (route.player ?? null))}`;
      return route.run === null
        ? `#/drills${drillSegment(route.drill)}${query({ mode: route.unassisted ? 'unassisted' : null, engine: route.engine ?? null })}`
        : `#/drills/runs${pathSegment(route.run)}${query({ at: route.at ?? null })}`;
    case 'diagnose':
      return `#/diagnose${pathSegment(route.incident ?? null)}${pathSegment(route.tab ?? null)}`;
    case 'lab':
      return `#/lab${pathSegment(route.lesson)}${route.inCourse ? '/course' : ''}`;
    case 'recovery':
      return `#/recovery${pathSegment(route.method)}${query({ member: route.member })}`;
    case 'faults':
      return route.part === 'inject' ? '#/faults' : `#/faults/${route.part}`;
    case 'backups':
      return `#/backups${pathSegment(route.backup)}${query(route.restoring === null ? {} : { ...route.restoring })}`;
    case 'settings':
      return `#/settings${pathSegment(route.section)}${query({ find: route.find })}`;
    case 'connect':
      return `#/connect${route.part === 'clients' ? '' : `/${route.part}`}`;
    default:
      return `#/${route.screen}`;
  }
}

function znodesHash({ path, beside, past }: ZnodesRoute): string {
  const base = `#/znodes${path === '/' ? '' : path.split('/').map(encodeURIComponent).join('/')}`;
  // An empty parameter explicitly closes all side panes.
  const paths = beside?.length === 0 ? [''] : (beside ?? []);
  const params = [...paths.map((other) => ['beside', other]), ...pastParams(past).map((param) => [...param])];
  return params.length === 0 ? base : `${base}?${new URLSearchParams(params)}`;
}

function parseSidePanes(search: URLSearchParams): Pick<ZnodesRoute, 'beside'> {
  if (!search.has('beside')) return {};
  const paths = new Set(search.getAll('beside').filter((path) => path.startsWith('/')));
  return { beside: [...paths].slice(0, panesMax - 1) };
}

function pathSegment(part: string | null): string {
  return part === null ? '' : `/${encodeURIComponent(part)}`;
}

function parseRestoreTarget(search: URLSearchParams): RestoreRouteTarget | null {
  const path = search.get('path');
  const before = search.get('before');
  if (path === null || !path.startsWith('/')) return null;
  return { path, before: before !== null && /^[1-9][0-9]{0,15}$/.test(before) ? before : null };
}

function query(values: Readonly<Record<string, string | number | null>>): string {
  const search = new URLSearchParams();
  for (const [name, value] of Object.entries(values)) if (value !== null) search.set(name, String(value));
  const text = search.toString();
  return text === '' ? '' : `?${text}`;
}

function parseReplayTime(search: URLSearchParams): { readonly at?: number } {
  const at = search.get('at');
  return at !== null && /^[0-9]{1,15}$/.test(at) ? { at: Number(at) } : {};
}

function parsePositive(text: string | null): number | null {
  return text !== null && /^[1-9][0-9]{0,14}$/.test(text) ? Number(text) : null;
}

function decode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    // Treat a malformed % escape literally.
    return part;
  }
}
