/** Excludes the sessions of a stopped Kafka or HDFS workload from failure reports. Muster stops both with SIGKILL. */

import { applicationName, applicationRoot } from '#api/workload/applications.ts';
import type { WorkloadView } from '#api/workload/workload.ts';
import { isWithin } from '#base/path.ts';
import type { ObservedSession } from '../client-history/observed-client.ts';
import type { SessionHistory } from '../client-history/session-history.ts';

/** Marks a disconnected session as closed if all its watches and ephemeral znodes belong to a stopped application. */
export function closeStoppedApplications(sessions: SessionHistory, { state, request }: WorkloadView): void {
  const running = state === 'running' ? request?.profile : null;
  const roots = applicationName.options.filter((name) => name !== running).map(applicationRoot);
  const isStoppedPath = (path: string) => roots.some((root) => isWithin(path, root));
  const isStopped = ({ id, watched }: ObservedSession) => {
    // Checking one path first avoids copying the paths of unrelated sessions at every update.
    const [first = sessions.ephemerals.pathsOf(id, 1)[0]] = watched.keys();
    if (first === undefined || !isStoppedPath(first)) return false;
    return [...watched.keys(), ...sessions.ephemerals.pathsOf(id)].every(isStoppedPath);
  };
  const ends = sessions.live
    .filter((session) => session.connection.closedAtMs !== null && isStopped(session))
    .map((session) => ({ session, kind: 'closed', atMs: session.connection.closedAtMs ?? 0 }) as const);
  if (ends.length > 0) sessions.end(ends);
}
