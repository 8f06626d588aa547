/** Leader side of log replication (§5.3). */

import { assert } from '../base/assert.ts';
import type { Entry } from '../base/entry.ts';
import { type LogIndex, logIndex, nextIndex, previousIndex } from '../base/ids.ts';
import { appendBytesMax, uncommittedBytesMax } from '../base/limits.ts';
import { advanceCommit } from './commit.ts';
import type { Leadership } from './leadership.ts';
import type { AppendEntries, AppendRejected, HeartbeatReply } from './messages.ts';
import { send } from './outbox.ts';
import type { Progress } from './progress.ts';
import { confirmReadRound } from './read-index.ts';
import type { Refusal } from './refusal.ts';
import { offerSnapshot } from './snapshot-offer.ts';
import type { Raft } from './state.ts';
import { sendTimeoutNowIfReady } from './transfer.ts';

/** Approximate encoded size of an entry, excluding its payload. */
const entryOverheadBytes = 16;

/** Appends all commands or none. Returns null on success. */
export function propose(raft: Raft, leadership: Leadership, payloads: readonly Uint8Array[]): Refusal | null {
  if (leadership.transfer !== null) return 'handingOver';
  let bytes = 0;
  for (const payload of payloads) bytes += payload.length;
  const uncommitted = leadership.uncommittedBytes;
  // With nothing uncommitted, accept any size. Otherwise an oversized batch could never succeed.
  if (uncommitted > 0 && uncommitted + bytes > uncommittedBytesMax) return 'full';
  leadership.uncommittedBytes += bytes;
  let index = raft.log.last;
  for (const payload of payloads) {
    index = nextIndex(index);
    raft.log.append({ index, term: raft.term, kind: 'command', payload });
  }
  return null;
}

/** Sends pending entries and commit notices. Called at the end of every leader step. */
export function replicate(raft: Raft, leadership: Leadership): void {
  let built: BuiltAppend | null = null;
  const { first } = raft.log;
  for (const follower of leadership.followers.values()) {
    if (follower.next < first && follower.mode.kind !== 'snapshot') {
      follower.awaitSnapshot();
      offerSnapshot(raft, follower);
    }
    while (follower.canSend(raft.log.last)) {
      // Followers are usually at the same index and can share one encoded message.
      if (built?.message.previousIndex !== previousIndex(follower.next))
        built = buildAppend(raft, follower.next);
      send(raft, follower.id, built.message);
      follower.recordSent(built);
      follower.sentCommit = raft.commit;
    }
    if (follower.mode.kind === 'replicate' && follower.sentCommit < raft.commit) {
      send(raft, follower.id, { kind: 'commitNotice', term: raft.term, commit: raft.commit });
      follower.sentCommit = raft.commit;
    }
  }
}

export function onAppendAccepted(
  raft: Raft,
  leadership: Leadership,
  { follower, match }: { readonly follower: Progress; readonly match: LogIndex },
): void {
  // A valid acknowledgement cannot exceed the leader's log.
  if (match > raft.log.last) return;
  follower.recordAccepted(match);
  if (follower.mode.kind === 'snapshot' && match >= raft.log.base.index) follower.retryFrom(nextIndex(match));
  advanceCommit(raft, leadership);
  if (leadership.transfer !== null) sendTimeoutNowIfReady(raft, leadership);
}

export function onAppendRejected(raft: Raft, follower: Progress, message: AppendRejected): void {
  if (!follower.isRejectionCurrent(message.previousIndex)) return;
  const possibleMatch = raft.log.lastPossibleMatch({ index: message.hintIndex, term: message.hintTerm });
  // Null means that any match is in the compacted prefix. `replicate` then offers a snapshot.
  const resumeAfter = possibleMatch ?? logIndex(0);
  if (follower.mode.kind === 'probe' && message.previousIndex === follower.match)
    follower.lowerMatch(resumeAfter);
  follower.retryFrom(nextIndex(resumeAfter));
}

/** Resumes probing, detects lost appends and confirms the read round. */
export function onHeartbeatReply(
  raft: Raft,
  leadership: Leadership,
  { follower, reply }: { readonly follower: Progress; readonly reply: HeartbeatReply },
): void {
  follower.resumeProbe();
  const { mode, next } = follower;
  // This includes acknowledged entries: if the follower lost its log tail, it rejects the probe.
  const isMissing = reply.received < reply.sent && reply.sent < next;
  const isBackInLog = reply.received >= raft.log.base.index && reply.received <= raft.log.last;
  if ((mode.kind === 'replicate' && isMissing) || (mode.kind === 'snapshot' && isBackInLog))
    follower.retryFrom(nextIndex(reply.received));
  confirmReadRound(raft, leadership, { from: follower.id, round: reply.round });
}

interface BuiltAppend {
  readonly message: AppendEntries;
  readonly last: LogIndex;
  readonly bytes: number;
}

/** Fills a message up to `appendBytesMax`. The first entry is included regardless of its size. */
function buildAppend(raft: Raft, next: LogIndex): BuiltAppend {
  const { log } = raft;
  const previous = previousIndex(next);
  const previousTerm = log.termAt(previous);
  assert(previousTerm !== null, 'follower needs compacted entries', { next, first: log.first });
  const entries: Entry[] = [];
  let bytes = 0;
  for (let index = next; index <= log.last; index = nextIndex(index)) {
    const entry = log.entryAt(index);
    const entryBytes = entry.payload.length + entryOverheadBytes;
    if (entries.length > 0 && bytes + entryBytes > appendBytesMax) break;
    entries.push(entry);
    bytes += entryBytes;
  }
  const last = logIndex(previous + entries.length);
  const message: AppendEntries = {
    kind: 'appendEntries',
    term: raft.term,
    previousIndex: previous,
    previousTerm,
    commit: raft.commit,
    entries,
  };
  return { message, last, bytes };
}
