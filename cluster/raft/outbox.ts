/** Queues outgoing messages to be sent before or after the current step's disk write. */
import type { MemberId } from '../base/ids.ts';
import type { RaftMessage } from './messages.ts';
import type { Raft } from './state.ts';

/** For messages that do not depend on durable state. */
export function send(raft: Raft, to: MemberId, message: RaftMessage): void {
  raft.out.send.push({ to, message });
}

/** For votes, vote requests and acknowledgements (thesis §3.8). */
export function sendAfterPersist(raft: Raft, to: MemberId, message: RaftMessage): void {
  raft.out.sendAfterPersist.push({ to, message });
}
