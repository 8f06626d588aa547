/** Helpers for client tests. */
import type { ClientPromise, ZkClient } from '../client.ts';
import type { ClientState } from '../session.ts';

/** Unwraps a result, throwing on failure. */
export async function expectSuccess<Value>(outcome: ClientPromise<Value>): Promise<Value> {
  const settled = await outcome;
  if (!settled.ok) throw new Error(String(settled.error.what));
  return settled.value;
}

/** Returns an array to which later state changes are appended. */
export function recordStates(client: ZkClient): readonly ClientState['kind'][] {
  const states: ClientState['kind'][] = [];
  client.onState((state) => states.push(state.kind));
  return states;
}

export function text(value: string): Uint8Array {
  return Uint8Array.from(Buffer.from(value));
}
