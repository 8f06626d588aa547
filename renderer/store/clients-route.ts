/** The pages of the Clients screen, and their form in the URL. */

import { type GroupField, groupFields } from '#api/traffic/requests.ts';
import { hexId, parseId } from '#base/ids.ts';
import { type OperationName, operationNames } from '#base/request-kinds.ts';

export interface RequestsRoute {
  readonly screen: 'clients';
  readonly part: 'requests';
  /** A client's id after `#`, a session id or a pid. */
  readonly client: string | null;
  readonly path: string | null;
  readonly operation: OperationName | null;
  readonly result: string | null;
  readonly withConsole: boolean;
  /** Without a field, the requests are listed. */
  readonly by: readonly GroupField[];
  /** The period of a list. Groups always cover the whole record. */
  readonly fromMs: number | null;
  readonly toMs: number | null;
  /** The request whose details are open: its row, or the decimal zxid of a write. */
  readonly open: { readonly id: number } | { readonly zxid: string } | null;
}

export type ClientsRoute =
  | { readonly screen: 'clients'; readonly part: 'list' }
  /** Lists the watches whose path contains `path`. */
  | { readonly screen: 'clients'; readonly part: 'watches'; readonly path: string }
  | RequestsRoute;

export const allRequests: RequestsRoute = {
  screen: 'clients',
  part: 'requests',
  client: null,
  path: null,
  operation: null,
  result: null,
  withConsole: false,
  by: [],
  fromMs: null,
  toMs: null,
  open: null,
};

const defaultGrouping = (client: string | null): readonly GroupField[] =>
  client === null ? [] : ['path', 'operation', 'result'];

/** The page of one client. */
export function clientRoute(client: string): RequestsRoute {
  return { ...allRequests, client, by: defaultGrouping(client) };
}

export function parseClientsRoute(page: string | undefined, search: URLSearchParams): ClientsRoute {
  const screen = 'clients';
  if (page === undefined) return { screen, part: 'list' };
  if (page === 'watches') return { screen, part: page, path: search.get('path') ?? '' };
  const client = page === 'requests' ? null : page;
  const by = search.get('by')?.split('-');
  const [id, zxid] = [parseNumber(search.get('row')), parseId(search.get('zxid') ?? '')];
  return {
    ...allRequests,
    client,
    path: search.get('path') || null,
    operation: operationNames.find((name) => name === search.get('operation')) ?? null,
    result: search.get('result') || null,
    withConsole: search.get('console') === 'shown',
    by: by === undefined ? defaultGrouping(client) : groupFields.filter((field) => by.includes(field)),
    fromMs: parseNumber(search.get('from')),
    toMs: parseNumber(search.get('to')),
    open: id !== null ? { id } : zxid === null ? null : { zxid },
  };
}

/** The segment after `#/clients`, and the parameters. Those with their default value are null. */
export function clientsAddress(route: ClientsRoute): {
  readonly page: string | null;
  readonly params: Readonly<Record<string, string | number | null>>;
} {
  if (route.part === 'list') return { page: null, params: {} };
  if (route.part === 'watches') return { page: route.part, params: { path: route.path || null } };
  const { client, path, operation, result, by, fromMs, toMs, open } = route;
  return {
    page: client ?? route.part,
    params: {
      path,
      operation,
      result,
      console: route.withConsole ? 'shown' : null,
      by: by.join() === defaultGrouping(client).join() ? null : by.join('-') || 'none',
      from: fromMs === null ? null : Math.floor(fromMs),
      to: toMs === null ? null : Math.ceil(toMs),
      row: open !== null && 'id' in open ? open.id : null,
      zxid: open !== null && 'zxid' in open ? hexId(open.zxid) : null,
    },
  };
}

function parseNumber(text: string | null): number | null {
  return text !== null && /^[0-9]{1,15}$/.test(text) ? Number(text) : null;
}
