/** Executes a load plan in this process. */
import type { Socket } from 'node:net';
import { unreachable } from '#base/assert.ts';
import type { LoadPlan, LoadResult, RequestLoad, SessionLoad, StalledClientsLoad } from './load-plan.ts';
import { LoadSession } from './load-session.ts';
import { requestFeed } from './request-feed.ts';
import { closeSession, encodeRequest, inParallel, openSession } from './session-socket.ts';
import { Stopwatch } from './stopwatch.ts';
import { runWatches } from './watch-load.ts';

export function runLoad(plan: LoadPlan): Promise<LoadResult> {
  switch (plan.kind) {
    case 'requests':
      return runRequests(plan);
    case 'sessions':
      return runSessions(plan);
    case 'watches':
      return runWatches(plan);
    case 'deaf':
      return runStalledClients(plan);
    default:
      return unreachable(plan);
  }
}

async function runRequests(plan: RequestLoad): Promise<LoadResult> {
  const stopwatch = new Stopwatch(plan.requests);
  let claimed = 0;
  const claimRequest = (): boolean => {
    if (claimed === plan.requests) return false;
    claimed += 1;
    return true;
  };
  const sockets = await Promise.all(
    Array.from({ length: plan.sessions }, (_, index) => openSession(portOf(plan, index), index)),
  );
  const sessions = sockets.map(
    (socket, index) =>
      new LoadSession(socket, {
        feed: requestFeed(plan, index),
        inFlight: plan.inFlightPerSession,
        claimRequest,
        onResponse: (latencyMs) => stopwatch.add(latencyMs),
      }),
  );
  await stopwatch.measure(async () => {
    await Promise.all(sessions.map((session) => session.run()));
  });
  await Promise.all(sockets.map((socket: Socket) => closeSession(socket)));
  const errors = sessions.reduce((sum, session) => sum + session.errors, 0);
  if (errors > 0) throw new Error(`${errors} of ${plan.requests} requests failed`);
  return stopwatch.result();
}

async function runSessions(plan: SessionLoad): Promise<LoadResult> {
  const stopwatch = new Stopwatch(plan.sessions);
  const { sessions: count, parallel } = plan;
  await stopwatch.measure(() =>
    inParallel({ count, parallel }, async (index) => {
      const startedMs = performance.now();
      await closeSession(await openSession(portOf(plan, index), index));
      stopwatch.add(performance.now() - startedMs);
    }),
  );
  return stopwatch.result();
}

function portOf({ ports }: RequestLoad | SessionLoad, session: number): number {
  return ports[session % ports.length] ?? 0;
}

/** Measures one client's latency while other clients send requests and never read the responses. */
async function runStalledClients(plan: StalledClientsLoad): Promise<LoadResult> {
  const { port, sessions, requestsEach, folder, neighbourRequests } = plan;
  const request = encodeRequest({ kind: 'getData', path: `${folder}/key-0`, watch: false });
  const requests = Buffer.concat(Array.from({ length: requestsEach }, () => request));
  const stalled = await Promise.all(Array.from({ length: sessions }, (_, index) => openSession(port, index)));
  for (const socket of stalled) {
    socket.pause();
    socket.write(requests);
  }
  const stopwatch = new Stopwatch(neighbourRequests);
  const socket = await openSession(port, sessions);
  let claimed = 0;
  const neighbour = new LoadSession(socket, {
    feed: requestFeed({ operation: 'exists', valueBytes: 0, folder, keys: 1 }, 0),
    inFlight: 1,
    claimRequest: () => {
      claimed += 1;
      return claimed <= neighbourRequests;
    },
    onResponse: (latencyMs) => stopwatch.add(latencyMs),
  });
  await stopwatch.measure(() => neighbour.run());
  await closeSession(socket);
  for (const stalledSocket of stalled) stalledSocket.destroy();
  return stopwatch.result();
}
