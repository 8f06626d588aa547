/** Measures one client's latency while other clients send requests and never read the responses. */
import type { DeafLoad, LoadResult } from './load-plan.ts';
import { LoadSession } from './load-session.ts';
import { requestFeed } from './request-feed.ts';
import { closeSession, encodeRequest, openSession } from './session-socket.ts';
import { Stopwatch } from './stopwatch.ts';

export async function runDeaf(plan: DeafLoad): Promise<LoadResult> {
  const { port, sessions, requestsEach, folder, neighbourRequests } = plan;
  const ask = encodeRequest({ kind: 'getData', path: `${folder}/key-0`, watch: false });
  const asks = Buffer.concat(Array.from({ length: requestsEach }, () => ask));
  const deaf = await Promise.all(Array.from({ length: sessions }, (_, at) => openSession(port, at)));
  for (const socket of deaf) {
    socket.pause();
    socket.write(asks);
  }
  const watch = new Stopwatch(neighbourRequests);
  const socket = await openSession(port, sessions);
  let taken = 0;
  const neighbour = new LoadSession(socket, {
    feed: requestFeed({ operation: 'exists', valueBytes: 0, folder, keys: 1 }, 0),
    inFlight: 1,
    takeOne: () => {
      taken += 1;
      return taken <= neighbourRequests;
    },
    answered: (latencyMs) => watch.add(latencyMs),
  });
  await watch.during(() => neighbour.run());
  await closeSession(socket);
  for (const one of deaf) one.destroy();
  return watch.result();
}
