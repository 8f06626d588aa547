/** Converts link cuts and partitions to fault requests. */

import { isDeepStrictEqual } from 'node:util';
import type { DirectedLink } from '#api/faults/fault-plans.ts';
import { type FaultKind, type FaultRequest, faultRequest } from '#api/faults/faults.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { groupsOf } from '#features/shared/timeline/link-cuts.ts';
import type { DisplayText } from '#i18n/message.ts';
import { faultsMessages } from '#i18n/messages/faults.en.ts';
import type { FaultEntry } from './fault-entry.ts';

const cutKinds: readonly FaultKind[] = ['partition', 'oneWayPartition', 'partialPartition'];

export const isCutKind = (kind: FaultKind): boolean => cutKinds.includes(kind);

export function isCut({ record }: FaultEntry): boolean {
  return isCutKind(record.request.fault.kind);
}

/** A partition isolates each group but the largest. Any other set of cuts takes one request per receiving member. */
export function cutRequests(
  links: readonly DirectedLink[],
  members: readonly number[],
): Result<readonly FaultRequest[], DisplayText> {
  const invalid = links.find(
    ({ from, to }) => from === to || !members.includes(from) || !members.includes(to),
  );
  if (invalid !== undefined) return fail(faultsMessages.unknownLink({ from: invalid.from, to: invalid.to }));
  const groups = groupsOf({ members, cuts: links });
  if (groups !== null) return ok(groups.slice(0, -1).map(sideRequest));
  const receivers = members.filter((id) => links.some(({ to }) => to === id));
  return ok(
    receivers.map((id) => {
      const peers = members.filter((other) => links.some(({ from, to }) => from === other && to === id));
      return faultRequest.parse({
        fault: { kind: 'oneWayPartition', direction: 'to', peers: peers.join(',') },
        target: String(id),
      });
    }),
  );
}

/** Isolates one side of a partition until it is healed. */
export function sideRequest(side: readonly number[]): FaultRequest {
  return faultRequest.parse({ fault: { kind: 'partition' }, target: side.join(',') });
}

/** Whether the entry is active, has no partial repairs and matches the request apart from the seed. */
export function matchesActiveFault(request: FaultRequest, { record, mended }: FaultEntry): boolean {
  const { fault, target, probability, durationMs } = record.request;
  return (
    record.state === 'active' &&
    mended.length === 0 &&
    isDeepStrictEqual({ ...request, seed: null }, { fault, target, probability, durationMs, seed: null })
  );
}
