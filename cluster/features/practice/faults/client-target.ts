/** Finds the session that a `client` fault names by its id, an ephemeral znode or a lock. */

import type { Outcome } from '../../../api/errors.ts';
import { type FaultRecord, type FaultRequest, isClientTarget } from '../../../api/faults/faults.ts';
import { sessionsListedMax } from '../../../api/tree/sessions.ts';
import { hexId } from '../../../base/ids.ts';
import { lockQueue, sequenceOf } from '../../../base/lock-recipes.ts';
import { nameOf, parentPath } from '../../../base/path.ts';
import { fail, ok } from '../../../base/result.ts';
import { queryMember } from '../../../control/supervisor/query-member.ts';
import { clientRecoveryErrors } from '../../../i18n/messages/client-recovery.en.ts';
import type { FaultContext } from './fault-context.ts';

export const namesClient = ({ fault, target }: FaultRequest): boolean =>
  fault.kind === 'client' || isClientTarget(target);

export async function findClient(
  context: FaultContext,
  { fault, target }: FaultRequest,
): Outcome<FaultRecord['client']> {
  if (fault.kind !== 'client') return fail(clientRecoveryErrors.needsMembers({ target }));
  if (context.drill !== null) return fail(clientRecoveryErrors.inDrill());
  if (!isClientTarget(target)) return fail(clientRecoveryErrors.needsClient({ target }));
  if (fault.how !== 'loseReply' && fault.path !== '/') return fail(clientRecoveryErrors.unusedPath());
  const id = target.startsWith('/') ? await findOwner(context, target) : ok(String(BigInt(target)));
  if (!id.ok) return id;
  const shown = await queryMember(context, null, { kind: 'showSession', id: id.value, namesMax: 1 });
  if (!shown.ok) return shown;
  const named = { target: hexId(id.value) };
  if (shown.value.result.session === null) return fail(clientRecoveryErrors.unknownSession(named));
  const session = context.sessions().get(id.value);
  if (session === undefined) return fail(clientRecoveryErrors.notObserved(named));
  if (session.role === 'console') return fail(clientRecoveryErrors.ownSession(named));
  if (fault.how === 'disconnect' && session.connection.closedAtMs !== null)
    return fail(clientRecoveryErrors.notConnected({ client: session.name }));
  return ok({ session: session.id, name: session.name, ephemerals: shown.value.result.session.ephemerals });
}

async function findOwner(context: FaultContext, target: string): Outcome<string> {
  const read = await readOwners(context);
  if (!read.ok) return read;
  const owner = read.value.get(target);
  if (owner !== undefined) return ok(owner);
  const children = new Map(
    [...read.value].flatMap(([path, id]) =>
      parentPath(path) === target ? [[nameOf(path), id] as const] : [],
    ),
  );
  const queue = lockQueue(target, [...children.keys()]);
  // The user has named the path as a lock, so the lowest sequence number decides if the names are of no known recipe.
  const sequential = [...children.keys()]
    .filter((name) => sequenceOf(name) !== null)
    .sort((a, b) => Number(sequenceOf(a)) - Number(sequenceOf(b)));
  const names = queue?.contenders.slice(0, queue.holders) ?? sequential.slice(0, 1);
  const holders = [...new Set(names.flatMap((name) => children.get(name) ?? []))];
  if (holders.length > 1)
    return fail(clientRecoveryErrors.severalHolders({ target, sessions: holders.map(hexId).join(', ') }));
  return holders[0] === undefined ? fail(clientRecoveryErrors.noOwner({ target })) : ok(holders[0]);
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
