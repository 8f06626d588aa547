/**
 * The actions of the fault `client`. Each blocks the session's connections, which are closed when the fault ends. So a
 * disconnect is a fault that ends at once, and an expiry is one that ends with the session.
 */

import type { Outcome } from '#api/errors.ts';
import type { FaultOf } from '#api/faults/faults.ts';
import { ok } from '#base/result.ts';
import type { ConnectionReport } from '#engine/observation/traffic-report.ts';
import { WriteCursor } from '#engine/observation/write-records.ts';
import { clientRecoveryMessages as messages } from '#i18n/messages/client-recovery.en.ts';
import { expireSession } from '../inspect/expire-session.ts';
import type { FaultContext } from './fault-context.ts';
import type { FaultHandle } from './fault-handle.ts';

export async function actOnClient(
  context: FaultContext,
  handle: FaultHandle,
  { mode }: FaultOf<'client'>,
): Outcome<null> {
  if (mode === 'expire') {
    const id = handle.entry.record.client?.session ?? '';
    const password = Buffer.from(context.sessions().get(id)?.connection.password ?? []).toString('hex');
    const expired = await expireSession(context, id, password);
    if (!expired.ok) return expired;
  }
  if (mode === 'expire' || mode === 'disconnect') handle.markRepaired(handle.members);
  return ok(null);
}

/** Ends a `loseReply` fault once a report shows the lost reply, or its session has ended. */
export function endLostReply(
  context: FaultContext,
  handle: FaultHandle,
  reports: readonly ConnectionReport[],
): void {
  const { request, client, done } = handle.entry.record;
  if (
    request.fault.kind !== 'client' ||
    request.fault.mode !== 'loseReply' ||
    client === undefined ||
    done.length > 0
  )
    return;
  const report = reports.find(({ session, lostReply }) => session === client.session && lostReply !== null);
  const write = new WriteCursor(report?.lostReply ?? new Uint8Array());
  if (write.next()) handle.log(messages.replyLost({ path: write.path, client: client.name }));
  else if (context.sessions().get(client.session)?.end !== null) handle.log(messages.noReplyLost);
  else return;
  handle.markRepaired(handle.members);
}
