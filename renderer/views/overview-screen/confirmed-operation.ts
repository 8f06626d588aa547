/** Member operations that need confirmation because they make the member unavailable. */
import type { MemberOperation } from '#renderer/store/operation.ts';

const confirmed = [
  'stop',
  'kill',
  'pause',
  'restart',
  'isolate',
] as const satisfies readonly MemberOperation[];
export type ConfirmedOperation = (typeof confirmed)[number];

export function needsMemberConfirmation(operation: MemberOperation): operation is ConfirmedOperation {
  return confirmed.some((candidate) => candidate === operation);
}
