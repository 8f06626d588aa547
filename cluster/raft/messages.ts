/** Raft peer messages. Each carries the sender's term or, for a pre-vote, the proposed term. */
import type { Entry } from '../base/entry.ts';
import type { LogIndex, MemberId, Term } from '../base/ids.ts';

export type RaftMessage =
  /** Polls for votes in `term` without starting it (thesis §9.6). */
  | PreVote
  /** `term` is the proposed term if granted, otherwise the voter's current term. */
  | { readonly kind: 'preVoteReply'; readonly term: Term; readonly verdict: VoteResult }
  | RequestVote
  | { readonly kind: 'requestVoteReply'; readonly term: Term; readonly verdict: VoteResult }
  | AppendEntries
  /** The sender's durable log equals the leader's up to `match`. */
  | { readonly kind: 'appendAccepted'; readonly term: Term; readonly match: LogIndex }
  | AppendRejected
  | Heartbeat
  | HeartbeatReply
  /** Announces a new commit index when there are no entries to send. Has no reply and may be lost. */
  | { readonly kind: 'commitNotice'; readonly term: Term; readonly commit: LogIndex }
  /** A follower requests a read index. `ticket` is unique across its restarts. */
  | { readonly kind: 'readRequest'; readonly term: Term; readonly ticket: number }
  /** `index` is null if the responder is not the leader or cannot serve the read. */
  | {
      readonly kind: 'readReply';
      readonly term: Term;
      readonly ticket: number;
      readonly index: LogIndex | null;
    }
  /** Makes a leader of an older term step down (§5.1). */
  | { readonly kind: 'staleTerm'; readonly term: Term }
  /** Makes the target of a leadership transfer campaign immediately (thesis §3.10). */
  | { readonly kind: 'timeoutNow'; readonly term: Term }
  | SnapshotOfferMessage
  /** A member with a damaged log requests the leader's last index (see repair.ts). */
  | { readonly kind: 'lastRequest'; readonly term: Term; readonly nonce: number }
  | { readonly kind: 'lastReply'; readonly term: Term; readonly nonce: number; readonly last: LogIndex };

export type VoteResult = 'granted' | 'refused';

interface VoteRequestFields {
  readonly term: Term;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
}

export interface PreVote extends VoteRequestFields {
  readonly kind: 'preVote';
}

export interface RequestVote extends VoteRequestFields {
  readonly kind: 'requestVote';
  /** `handedOver`: the leader requested this election, so its lease does not apply (thesis §4.2.3). */
  readonly reason: 'noLeader' | 'handedOver';
}

/** The AppendEntries RPC (§5.3). `entries` directly follow `previousIndex` and may be empty in a probe. */
export interface AppendEntries {
  readonly kind: 'appendEntries';
  readonly term: Term;
  readonly previousIndex: LogIndex;
  readonly previousTerm: Term;
  readonly commit: LogIndex;
  readonly entries: readonly Entry[];
}

/**
 * The follower's log does not match at `previousIndex`. The hint is its last entry that could still match,
 * which lets the leader skip entire terms (§5.3).
 */
export interface AppendRejected {
  readonly kind: 'appendRejected';
  readonly term: Term;
  readonly previousIndex: LogIndex;
  readonly hintIndex: LogIndex;
  readonly hintTerm: Term;
}

export interface Heartbeat {
  readonly kind: 'heartbeat';
  readonly term: Term;
  /** The commit index, capped at `match`. */
  readonly commit: LogIndex;
  /** The highest acknowledgement that the leader has received from this follower. */
  readonly match: LogIndex;
  /** The last entry sent to this follower before this heartbeat. */
  readonly sent: LogIndex;
  /** The read round that a reply confirms (thesis §6.4). */
  readonly round: number;
}

export interface HeartbeatReply {
  readonly kind: 'heartbeatReply';
  readonly term: Term;
  readonly round: number;
  /** Copied from the heartbeat. */
  readonly sent: LogIndex;
  /** Last index received, not necessarily durable. A value below `sent` means that an append was lost. */
  readonly received: LogIndex;
}

/** Sent with every heartbeat while the follower needs compacted entries. */
interface SnapshotOfferMessage {
  readonly kind: 'snapshotOffer';
  readonly term: Term;
  /** The last entry that the snapshot covers, and its term. */
  readonly index: LogIndex;
  readonly snapshotTerm: Term;
}

export interface Outgoing {
  readonly to: MemberId;
  readonly message: RaftMessage;
}
