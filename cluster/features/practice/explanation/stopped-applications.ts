/** Muster ends Kafka and HDFS with SIGKILL when their workload stops. The expiry of their sessions is no failure. */

import { applicationName, applicationRoot } from '../../../api/workload/applications.ts';
import type { WorkloadView } from '../../../api/workload/workload.ts';
import { isWithin } from '../../../base/path.ts';
import type { SessionHistory } from '../client-history/session-history.ts';

/** Records the disconnected sessions of each application that is not running as closed. */
export function closeStoppedApplications(sessions: SessionHistory, { state, request }: WorkloadView): void {
  const running = state === 'running' ? request?.profile : null;
  const roots = applicationName.options.filter((name) => name !== running).map(applicationRoot);
  const ends = sessions.live.flatMap((session) => {
    const atMs = session.connection.closedAtMs;
    if (atMs === null) return [];
    // These applications use only their own subtree, so one path identifies a session.
    const [path = sessions.ephemerals.pathsOf(session.id)[0]] = session.watched.keys();
    const isStopped = path !== undefined && roots.some((root) => isWithin(path, root));
    return isStopped ? ({ session, kind: 'closed', atMs } as const) : [];
  });
  if (ends.length > 0) sessions.end(ends);
}
