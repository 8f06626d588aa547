/** Finds the sessions that a `client` fault names by an id, an ephemeral znode, a lock or a subtree. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { ApiError, Outcome } from '#api/errors.ts';
import { type FaultOf, type FaultRecord, type FaultRequest, isClientTarget } from '#api/faults/faults.ts';
import { sessionsListedMax } from '#api/tree/sessions.ts';
import { hexId } from '#base/ids.ts';
import { isLease, lockQueue, sequenceOf } from '#base/lock-recipes.ts';
import { childPathOf, isWithin, nameOf, parentPath, withoutTrailingSlash } from '#base/path.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { queryMember } from '#control/supervisor/query-member.ts';
import { clientRecoveryErrors } from '#i18n/messages/client-recovery.en.ts';
import type { FaultContext } from './fault-context.ts';

export type Client = NonNullable<FaultRecord['client']>;

/** Members report their traffic in batches, so a new session is observed a moment after it exists. */
const reportWaitMs = 2_000;

export const namesClient = ({ fault, target }: FaultRequest): boolean =>
  fault.kind === 'client' || isClientTarget(target);

export async function findClients(
  context: FaultContext,
  { fault, target }: Pick<FaultRequest, 'fault' | 'target'>,
): Outcome<readonly Client[]> {
  if (fault.kind !== 'client') return fail(clientRecoveryErrors.needsMembers({ target }));
  if (context.drill !== null) return fail(clientRecoveryErrors.inDrill());
  if (!isClientTarget(target)) return fail(clientRecoveryErrors.needsClient({ target }));
  if (fault.mode !== 'loseReply' && fault.path !== '/') return fail(clientRecoveryErrors.unusedPath());
  const ids = target.startsWith('/')
    ? await findSessions(context, withoutTrailingSlash(target))
    : ok([String(BigInt(target))]);
  if (!ids.ok) return ids;
  const clients: Client[] = [];
  for (const id of ids.value) {
    const client = await describeClient(context, id, fault.mode);
    if (!client.ok) return client;
    clients.push(client.value);
  }
  return ok(clients);
}

async function describeClient(
  context: FaultContext,
  id: string,
  mode: FaultOf<'client'>['mode'],
): Outcome<Client> {
  const shown = await queryMember(context, null, { kind: 'showSession', id, namesMax: 1 });
  if (!shown.ok) return shown;
  const named = { target: hexId(id) };
  if (shown.value.result.session === null) return fail(clientRecoveryErrors.unknownSession(named));
  const deadlineMs = performance.now() + reportWaitMs;
  while (context.sessions().get(id) === undefined && performance.now() < deadlineMs) await sleep(20);
  const session = context.sessions().get(id);
  if (session === undefined) return fail(clientRecoveryErrors.notObserved(named));
  if (session.role === 'console') return fail(clientRecoveryErrors.ownSession(named));
  if (mode === 'disconnect' && session.connection.closedAtMs !== null)
    return fail(clientRecoveryErrors.notConnected({ client: session.name }));
  return ok({ session: session.id, name: session.name, ephemerals: shown.value.result.session.ephemerals });
}

/** The owner of a znode or the holder of a lock comes before the other sessions that use the path. */
async function findSessions(context: FaultContext, target: string): Outcome<readonly string[]> {
  const read = await readOwners(context);
  if (!read.ok) return read;
  const owner = read.value.get(target);
  const holders = owner === undefined ? findHolder(read.value, target) : ok([owner]);
  if (!holders.ok || holders.value.length > 0) return holders;
  const owners = [...read.value].flatMap(([path, id]) => (isWithin(path, target) ? id : []));
  const watchers = context
    .sessions()
    .live.filter(({ watched }) => [...watched.keys()].some((path) => isWithin(path, target)))
    .map(({ id }) => id);
  const ids = [...new Set([...owners, ...watchers])].filter(
    (id) => context.sessions().get(id)?.role !== 'console',
  );
  return ids.length === 0 ? fail(clientRecoveryErrors.noOwner({ target })) : ok(ids);
}

function findHolder(
  owners: ReadonlyMap<string, string>,
  target: string,
): Result<readonly string[], ApiError> {
  const childrenOf = (parent: string) =>
    new Map(
      [...owners].flatMap(([path, id]) => (parentPath(path) === parent ? [[nameOf(path), id] as const] : [])),
    );
  const children = childrenOf(target);
  // A client that waits for Curator's semaphore has a lease too, but also a place in its internal lock.
  const waiting = new Set(childrenOf(childPathOf(target, 'locks')).values());
  const leases = [...childrenOf(childPathOf(target, 'leases'))].flatMap(([name, id]) =>
    isLease(name) && !waiting.has(id) ? id : [],
  );
  const queue = lockQueue(target, [...children.keys()]);
  // The user has named the path as a lock, so the lowest sequence number decides if the names are of no known recipe.
  const sequential = [...children.keys()]
    .filter((name) => sequenceOf(name) !== null)
    .sort((a, b) => Number(sequenceOf(a)) - Number(sequenceOf(b)));
  const names = queue?.contenders.slice(0, queue.holders) ?? sequential.slice(0, 1);
  const holders = [...new Set([...names.flatMap((name) => children.get(name) ?? []), ...leases])];
  if (holders.length > 1)
    return fail(clientRecoveryErrors.severalHolders({ target, sessions: holders.map(hexId).join(', ') }));
  return ok(holders);
}

/** Maps each ephemeral znode to its session. The list has few znodes of each session, so the observed ones complete it. */
async function readOwners(context: FaultContext): Outcome<ReadonlyMap<string, string>> {
  const owners = new Map<string, string>();
  const readFrom = async (after: string | null): Outcome<typeof owners> => {
    const page = await queryMember(context, null, { kind: 'listSessions', after, count: sessionsListedMax });
    if (!page.ok) return page;
    const { sessions, next } = page.value.result;
    for (const { id, ephemerals, namingPaths } of sessions) {
      const others = ephemerals > namingPaths.length ? context.sessions().ephemerals.pathsOf(id) : [];
      for (const path of [...namingPaths, ...others]) owners.set(path, id);
    }
    return next === null ? ok(owners) : readFrom(next);
  };
  return readFrom(null);
}
