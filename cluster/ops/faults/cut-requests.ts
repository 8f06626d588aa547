/** Cuts of links as faults: which ones are wanted, and which are in force already. */
import { isDeepStrictEqual } from 'node:util';
import type { LinkWay } from '../../api/fault-plans.ts';
import { type FaultKind, type FaultRequest, faultRequest } from '../../api/faults.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { FaultEntry } from './fault-entry.ts';

const cuts: readonly FaultKind[] = ['partition', 'cutOneWay', 'cutPartly'];

export function isCut({ record }: FaultEntry): boolean {
  return cuts.includes(record.request.fault.kind);
}

/** Exactly these directions, a fault for each member that is to hear less; or a sentence on what is wrong. */
export function cutRequests(
  links: readonly LinkWay[],
  members: readonly number[],
): Result<readonly FaultRequest[], DisplayText> {
  const wrong = links.find(({ from, to }) => from === to || !members.includes(from) || !members.includes(to));
  if (wrong !== undefined) return fail(faultsMessages.thereNoLink({ from: wrong.from, to: wrong.to }));
  const deaf = members.filter((id) => links.some(({ to }) => to === id));
  return ok(
    deaf.map((id) => {
      const peers = members.filter((other) => links.some(({ from, to }) => from === other && to === id));
      return faultRequest.parse({
        fault: { kind: 'cutOneWay', direction: 'to', peers: peers.join(',') },
        target: String(id),
      });
    }),
  );
}

/** One side of a partition, cut off until somebody heals it. */
export function sideRequest(side: readonly number[]): FaultRequest {
  return faultRequest.parse({ fault: { kind: 'partition' }, target: side.join(',') });
}

/** Whether what is asked for is in force, whole, and for as long. */
export function isInForce(request: FaultRequest, { record, mended }: FaultEntry): boolean {
  const { fault, target, probability, durationMs } = record.request;
  return (
    record.state === 'active' &&
    mended.length === 0 &&
    isDeepStrictEqual({ ...request, seed: null }, { fault, target, probability, durationMs, seed: null })
  );
}
