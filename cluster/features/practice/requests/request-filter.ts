/** Selects clients and requests. */

import type { ApiError } from '#api/errors.ts';
import type { RequestFilter } from '#api/traffic/requests.ts';
import { parseId } from '#base/ids.ts';
import { isWithin } from '#base/path.ts';
import { generalize, mayBeWithin } from '#base/path-pattern.ts';
import { isFailure } from '#base/request-kinds.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { requestsErrors } from '#i18n/messages/requests.en.ts';
import type { ClientService } from '../client-history/client-service.ts';
import type { Client } from '../client-history/observed-client.ts';
import { isTally, type Row } from '../client-history/request-rows.ts';
import type { DescribeClient } from './describe-client.ts';

/** The record, and how its clients are shown. */
export interface RequestContext {
  readonly clients: ClientService;
  readonly describe: DescribeClient;
}

/** An exact match of any kind hides the partial matches of names. */
export function findClients(
  { clients, describe }: RequestContext,
  text: string,
): Result<readonly Client[], ApiError> {
  const all = [...clients.directory.all];
  const wanted = text.trim().toLowerCase();
  const nameOf = (client: Client) => String(describe(client).name).toLowerCase();
  const session = parseId(wanted);
  const origins = () => clients.requests.rows.all.map(({ origin }) => origin);
  const searches: readonly (() => readonly Client[])[] = /^#\d+$/.test(wanted)
    ? [
        () => all.filter(({ id }) => `#${id}` === wanted),
        () => currentOf(clients.sessions.live.find(({ client }) => `#${client.id}` === wanted)),
        () => currentOf(origins().find(({ client }) => `#${client.id}` === wanted)),
      ]
    : [
        () => all.filter((client) => nameOf(client) === wanted),
        () => all.filter((client) => `${describe(client).process?.pid}` === wanted),
        () =>
          session === null
            ? []
            : currentOf(clients.sessions.get(session) ?? origins().find((it) => it.session === session)),
        () =>
          all.filter((client) =>
            `${nameOf(client)} ${describe(client).process?.program.toLowerCase() ?? ''}`.includes(wanted),
          ),
      ];
  for (const search of searches) {
    const found = search();
    if (found.length > 0) return ok(found);
  }
  return fail(requestsErrors.unknownClient({ client: text }));
}

const currentOf = (owner: { readonly client: Client } | undefined) =>
  owner === undefined ? [] : [owner.client.current];

export interface Selection {
  readonly clients: ReadonlySet<Client>;
  matches(entry: Row['entry']): boolean;
}

export function select(context: RequestContext, filter: RequestFilter): Result<Selection, ApiError> {
  const found =
    filter.client === null
      ? ok([...context.clients.directory.all].filter(({ role }) => filter.withConsole || role !== 'console'))
      : findClients(context, filter.client);
  if (!found.ok) return found;
  const result = filter.result?.toLowerCase();
  const matchesPath = filter.path === null ? null : pathMatcher(filter.path);
  return ok({
    clients: new Set(found.value),
    matches: (entry) =>
      (filter.operation === null || entry.operation === filter.operation) &&
      (result === undefined ||
        (result === 'failed' ? isFailure(entry.result) : entry.result.toLowerCase() === result)) &&
      (matchesPath === null || matchesPath(entry)),
  });
}

function pathMatcher(root: string): (entry: Row['entry']) => boolean {
  const isPattern = root.includes('*');
  const depth = root.split('/').length;
  // A pattern stands for its own paths and for those below them.
  const matches = (path: string | null) =>
    path !== null &&
    (isWithin(path, root) ||
      (isPattern &&
        mayBeWithin(root, path.split('/').slice(0, depth).join('/')) &&
        path.split('/').length >= depth));
  const mayMatch = (pattern: string) =>
    pattern.includes('*') &&
    (mayBeWithin(pattern, root) || (isPattern && isWithin(generalize(pattern), generalize(root))));
  return (entry) =>
    matches(entry.path) ||
    (isTally(entry)
      ? entry.path !== null && mayMatch(entry.path)
      : entry.parts?.some(({ path }) => matches(path)) === true);
}
