/** The sentence that the process log shows for each trace event. Logs are in English only, like ZooKeeper's. */
import type { EmbeddedEngineName } from '#api/engine/engines.ts';
import { hex } from '#base/ids.ts';
import type { TraceFields } from '#engine/ports/trace.ts';

/** `{name}` is a field. A part in square brackets is omitted if its field is absent. */
const sentences: Readonly<Record<string, string | ((fields: TraceFields) => string)>> = {
  started: 'Starting with pid {pid}, client port {clientPort} and data directory {dataFolder}',
  directoryCreated: 'Found no existing data; initialized an empty data directory',
  stateRecovered: 'Recovered term {term} and last index {last}[ with snapshot {snapshot}] in {tookMs} ms',
  peerPortOpen: 'Listening for peers on port {port}',
  serving: 'Serving client requests',
  stopping: 'Shutting down: {why}',
  stopped: 'Shutdown complete',
  refused: 'Exiting with code {exitCode}: {what}',
  defect: 'Unexpected exception: {stack}',
  processPaused: 'Detected a pause of the process or host of about {pausedMs} ms',
  eventLoopSlow: 'Timers are repeatedly late, most recently by {lagMs} ms; the process may be short of CPU',
  clockJumped: 'System clock jumped {direction} by {byMs} ms',
  leaderClockAhead: 'Clock difference: timestamps from leader {peer} are {byMs} ms ahead of the local clock',
  leaderClockBehind:
    'Clock difference or replication delay: timestamps from leader {peer} are {byMs} ms behind the local clock',
  traceLinesLost: 'Could not write {lines} log lines: {reason}',
  linesSuppressed: 'Suppressed {lines} similar lines, the last of which was: {last}',

  roleChanged: describeRole,
  voted: 'Voted for member {for} in term {term}',
  noLeader:
    'No leader for {forMs} ms in term {term}; in contact with {reachable} of {total} voters ({voters})',
  leadershipTransferred: 'Transferred leadership to member {to}',
  transferAborted: 'Leadership transfer to member {to} timed out',
  membershipChanged:
    'Membership changed at index {index}: voters {voters}[; outgoing voters {outgoing}][; learners {learners}][; removed {removed}]',
  reconfigRefused: 'Rejected reconfig with {error}: {reason}',
  peerTimedOut: 'Timed out waiting for member {peer}: no message for {silentMs} ms',
  peerRecovered: 'Receiving messages from member {peer} again',
  peerGone: 'Lost the connection to member {peer} on port {port}: connection refused',
  peerSlow: 'Round trip to member {peer} took {roundTripMs} ms',
  peerLossy: 'Lost {losses} probes to member {peer} in the last 10 s',
  removedPeer: 'Rejected a message from removed member {peer}',
  peerRefused: 'Rejected a peer connection[ from member {from}]: {reason}',
  peerFrameRefused: 'Invalid frame from member {from}: {reason}',
  peerMessageRefused: 'Invalid message from member {from}: {reason}',
  followerLogShrank:
    'Log of member {peer} went backwards: it acknowledged index {acknowledged} but now matches only {match}',
  applyLagging: 'Apply is {behind} entries behind: applied index {applied}, commit index {commit}',
  diverged: 'Digest mismatch at index {index}: member {member} differs from the majority',
  fenced: 'Stopped serving and voting: {reason}',

  diskFull: 'Write failed[ on {file}]: {reason}',
  diskFailing: 'Write failed[ on {file}]: {reason}',
  diskRecovered: 'Disk writes succeed again after {troubledMs} ms',
  fsyncSlow: 'Slow fsync: writing the write-ahead log took {tookMs} ms',
  diskSlow: 'Giving up leadership: p99 fsync time {fsyncP99Ms} ms exceeds {limitMs} ms',
  logTruncated: 'Truncated an incomplete write of {bytes} bytes in {file} at byte {offset}',
  damageFound: ({ cure }) =>
    `${cure === 'olderSnapshot' ? 'Skipping invalid snapshot' : 'Ignoring a damaged redundant copy in'} {file}[ at byte {offset}]: {what}`,
  repairStarted:
    'Log is damaged in {file}[ at byte {offset}]: {what}; waiting for a leader to resend the entries',
  repaired: 'Received the missing log entries from the leader',
  snapshotTaken: 'Saved snapshot {index} ({sizeBytes} bytes) in {tookMs} ms',
  snapshotFailed: 'Could not save a snapshot: {reason}',
  snapshotSetAside: 'Skipping invalid snapshot {index}: {reason}',
  snapshotFetching: 'Fetching snapshot {index} from member {from}',
  snapshotFetchFailed: 'Could not fetch snapshot {index} from member {from}: {reason}',
  snapshotInstalled: 'Installed snapshot {index} ({sizeBytes} bytes) from member {from}',
  compacted: 'Compacted the log before index {first}; {diskBytes} bytes remain on disk',
  compactionFailed: 'Could not compact the log: {reason}',

  sessionConnected: 'Established session {session} for client {client} with timeout {timeoutMs} ms',
  clientDisconnected: 'Client {client} disconnected without closing session {session}',
  sessionExpired: ({ session }) =>
    `Expiring session ${hex(Number(session))}: no heartbeat within its timeout`,
  clientsSentAway:
    'Stopped serving; closing {clients} client connections after {withoutLeaderMs} ms without progress',
  highLoad:
    'High request load: {perSecond} requests/s, {outstanding} outstanding[; busiest client {client}][ (session {session})][ sends {clientPerSecond}/s]',
  znodesDeleted: 'Persistent znode count fell from {before} to {left}',
  clientRefused: 'Rejected a connection from {address}: {reason}[ (limit {limit})][: {problem}]',
  connectRefused: 'Rejected a session request from {client}: {reason}',
  clientFrameRefused: 'Closing the connection of {client} (session {session}): {reason}',
  leaseLapsed:
    'Closing the connection of client {client}: no leader has confirmed session {session}, whose timeout is {reason} ms',
  clientTooSlow:
    'Closing the connection of {client} (session {session}): {reason} bytes of responses are unread',
  authenticationRefused: 'Authentication failed for {address}: {reason}',
  tooManyWatches:
    'Disconnected session {session}: the {watches} watches of this server exceed its watch memory[ of {limitMiB} MiB]',
  quotaExceeded: 'Quota exceeded on {path}',
  acceptFailed: 'Could not accept a connection: {reason}',
  noIpv6Loopback: 'Listening on IPv4 only: {reason}',
  tlsPortNotOpen: 'Could not open TLS port {port}: {reason}',
  adminPortTaken: 'Could not open admin port {port}: {reason}',
  adminRequestFailed: 'Admin request failed: {reason}',
};

const paxosSentences: typeof sentences = {
  stateRecovered:
    'Recovered promised ballot {term} and last slot {last}[ with snapshot {snapshot}] in {tookMs} ms',
  voted: 'Promised ballot {term} to member {for}',
  noLeader:
    'No leader for {forMs} ms at ballot {term}; in contact with {reachable} of {total} voters ({voters})',
  roleChanged: describePaxosRole,
};

/** Returns undefined for an unknown event; the log reader then lists its fields. */
export function logSentence(
  event: string,
  fields: TraceFields,
  engine: EmbeddedEngineName = 'raft',
): string | undefined {
  const sentence = (engine === 'paxos' ? paxosSentences[event] : undefined) ?? sentences[event];
  return (typeof sentence === 'function' ? sentence(fields) : sentence)
    ?.replace(/\[([^{]*\{(\w+)\}[^\]]*)\]/g, (_, part: string, name: string) =>
      (fields[name] ?? '') === '' ? '' : part,
    )
    .replace(/\{(\w+)\}/g, (_, name: string) => {
      const value = fields[name];
      return String(typeof value === 'number' ? Math.round(value) : value);
    });
}

function describeRole({ role, before, leader }: TraceFields): string {
  if (role === 'leader') return 'Became leader in term {term}';
  if (role === 'candidate') return 'Starting an election in term {term}[: {reason}]';
  if (role === 'preCandidate') return 'Starting a pre-vote in term {term}[: {reason}]';
  if (before === 'leader') return 'Stepped down as leader[: {reason}]; now a follower in term {term}';
  return leader === null
    ? 'Waiting for a leader in term {term}[: {reason}]'
    : 'Following leader {leader} in term {term}';
}

function describePaxosRole({ role, before, leader }: TraceFields): string {
  if (role === 'leader') return 'Completed phase 1; leading in ballot {term}';
  if (role === 'candidate') return 'Starting phase 1 with ballot {term}[: {reason}]';
  if (role === 'preCandidate') return 'Starting a pre-vote after ballot {term}[: {reason}]';
  if (before === 'leader') return 'Stepped down as leader[: {reason}]; promised ballot {term}';
  return leader === null
    ? 'Waiting for a leader; promised ballot {term}[: {reason}]'
    : 'Following leader {leader} in ballot {term}';
}
