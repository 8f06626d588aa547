/** Executes a load plan in this process. */
import type { Socket } from 'node:net';
import { unreachable } from '../../../base/assert.ts';
import { runDeaf } from './deaf-load.ts';
import type { LoadPlan, LoadResult, RequestLoad, SessionLoad } from './load-plan.ts';
import { LoadSession } from './load-session.ts';
import { requestFeed } from './request-feed.ts';
import { closeSession, inParallel, openSession } from './session-socket.ts';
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
      return runDeaf(plan);
    default:
      return unreachable(plan);
  }
}

async function runRequests(plan: RequestLoad): Promise<LoadResult> {
  const watch = new Stopwatch(plan.requests);
  let taken = 0;
  const takeOne = (): boolean => {
    if (taken === plan.requests) return false;
    taken += 1;
    return true;
  };
  const sockets = await Promise.all(
    Array.from({ length: plan.sessions }, (_, at) => openSession(portOf(plan, at), at)),
  );
  const sessions = sockets.map(
    (socket, at) =>
      new LoadSession(socket, {
        feed: requestFeed(plan, at),
        inFlight: plan.inFlightPerSession,
        takeOne,
        answered: (latencyMs) => watch.add(latencyMs),
      }),
  );
  await watch.during(async () => {
    await Promise.all(sessions.map((session) => session.run()));
  });
  await Promise.all(sockets.map((socket: Socket) => closeSession(socket)));
  const errors = sessions.reduce((sum, session) => sum + session.errors, 0);
  if (errors > 0) throw new Error(`${errors} of ${plan.requests} requests failed`);
  return watch.result();
}

async function runSessions(plan: SessionLoad): Promise<LoadResult> {
  const watch = new Stopwatch(plan.sessions);
  const { sessions: count, parallel } = plan;
  await watch.during(() =>
    inParallel({ count, parallel }, async (at) => {
      const begunMs = performance.now();
      await closeSession(await openSession(portOf(plan, at), at));
      watch.add(performance.now() - begunMs);
    }),
  );
  return watch.result();
}

function portOf({ ports }: RequestLoad | SessionLoad, session: number): number {
  return ports[session % ports.length] ?? 0;
}
