import { expect, it } from 'vitest';
import type { ObservedSession } from '../client-history/observed-client.ts';
import { keepAbandonedSessions } from './abandoned-sessions.ts';
import type { Observation } from './observation.ts';
import { connectedClient } from './tested-application.ts';

it('keeps each abandoned session for the timeout that it has asked for', async () => {
  let nowMs = 0;
  const observation = {
    clock: { nowMs: () => nowMs },
    connected: [],
    ensemble: {
      view: () => ({ connect: '127.0.0.1:1' }),
      accounts: { clients: { sessions: { ephemerals: { pathsOf: () => ['/a'] } } } },
    },
    async until(holds: () => boolean, timeoutMs: number) {
      if (!holds()) nowMs += timeoutMs;
    },
  } as unknown as Observation;
  const sessions = [9_000, 25_000, 90_000].map((requestedTimeoutMs) => ({
    id: String(requestedTimeoutMs),
    end: null,
    connection: { closedAtMs: 0, timeoutMs: 6_000, requestedTimeoutMs },
  })) as unknown as ObservedSession[];
  const expiries = new Map<string, number>();
  const renew = async ({ id }: { readonly id: string }) => void expiries.set(id, nowMs + 6_000);
  await keepAbandonedSessions(observation, sessions, { application: connectedClient, renew });
  expect([...expiries.values()]).toEqual([9_000, 25_000, 40_000]);
});
