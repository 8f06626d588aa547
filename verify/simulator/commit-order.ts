/**
 * Derives the order of a history's writes from the log, including writes whose response was lost. The
 * linearizability checker verifies this order and falls back to its search, so a wrong order cannot hide a violation.
 */
import { decodeUtf8 } from '#base/utf8.ts';
import type { WriteRequest } from '#engine/store/requests.ts';
import { type HistoryEvent, isObject } from '#features/shared/checkers/history.ts';
import { type Operation, pairOperations } from '#features/shared/checkers/history-operations.ts';
import type { WritePosition } from '#features/shared/checkers/linearizability/known-order.ts';

/** A write that changed the store. */
export interface CommittedWrite {
  readonly request: WriteRequest;
  /** The number of history events before the commit. */
  readonly at: number;
}

/** `commits` must be in log order. */
export function commitOrder(
  events: readonly HistoryEvent[],
  commits: readonly CommittedWrite[],
): WritePosition {
  const paired = pairOperations(events);
  // A malformed history has no order. `checkLinearizable` reports the error.
  const candidates = groupBySignature(paired.ok ? paired.value.operations : []);
  const positions = new Map<number, number>();
  for (const [position, { request, at }] of commits.entries()) {
    // Among identical deletes, match the one with the earliest response, because the others can commit later.
    const operation = candidates
      .get(signatureOf(request))
      ?.find(({ calledAt }) => calledAt < at && !positions.has(calledAt));
    if (operation !== undefined) positions.set(operation.calledAt, position);
  }
  return ({ calledAt }) => positions.get(calledAt) ?? null;
}

/** Groups the writes that may have succeeded. Each group is in the order of the responses. */
function groupBySignature(operations: readonly Operation[]): ReadonlyMap<string, readonly Operation[]> {
  const groups = new Map<string, Operation[]>();
  for (const operation of operations.toSorted((a, b) => a.returnedAt - b.returnedAt)) {
    const { f, key, input, output } = operation;
    if (!isObject(input) || (isObject(output) && 'error' in output)) continue;
    const signature = `${f} ${key} ${input['data'] ?? input['version']}`;
    const group = groups.get(signature);
    if (group === undefined) groups.set(signature, [operation]);
    else group.push(operation);
  }
  return groups;
}

function signatureOf(request: WriteRequest): string {
  switch (request.kind) {
    case 'create':
    case 'setData':
      return `${request.kind} ${request.path} ${decodeUtf8(request.data)}`;
    case 'delete':
      return `${request.kind} ${request.path} ${request.version}`;
    default:
      return request.kind;
  }
}
