/** What a client's connection may use of its member. */
import type { ClientSettings, IdentitySettings } from '../../api/client-settings.ts';
import type { SessionId } from '../../base/ids.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Random } from '../../ports/random.ts';
import type { Trace } from '../../ports/trace.ts';
import type { ClientFacts } from '../../zk/admin/server-facts.ts';
import type { AskedWord } from '../../zk/admin/words.ts';
import type { Acl } from '../../zk/records.ts';
import type { Store } from '../../zk/store.ts';
import type { WatchTable } from '../../zk/watch-table.ts';
import type { ReplicaConfig } from '../config.ts';
import type { Forwarder } from '../forwarding/forwarder.ts';
import type { Vitals } from '../vitals.ts';
import type { Barriers } from './barriers.ts';
import type { Reconfiguration } from './reconfiguration.ts';

export interface ConnectionHost {
  readonly clock: Clock;
  readonly random: Random;
  readonly trace: Trace;
  readonly store: Store;
  readonly forwarder: Forwarder;
  readonly barriers: Barriers;
  readonly reconfiguration: Reconfiguration;
  readonly watches: WatchTable<Watcher>;
  /** `linearizable`: a read waits for a leader's confirmation, as if a `sync` came before it. */
  readonly reads: 'local' | 'linearizable';
  /** Without a working leader for longer than the grace, a member may still let clients read. */
  readonly service: 'full' | 'readOnly' | 'none';
  /** The text of a four-letter word. */
  answerWord(asked: AskedWord): Iterable<string>;
  /** A session's client is on this connection from now on. */
  joined(session: SessionId, connection: SessionConnection): void;
  left(connection: SessionConnection): void;
  /** The session's client sent something. */
  heard(session: SessionId): void;
  /** What all clients of this member together have not taken yet, in bytes. */
  readonly unsentBytes: number;
  readonly vitals: Vitals;
  /** As they are now: an operator may change them at any time. */
  readonly limits: ClientSettings;
  readonly identities: IdentitySettings;
  readonly ownerDigest: ReplicaConfig['ownerDigest'];
}

/** Who is told of watch events. */
export interface Watcher {
  /** Whose watches these are. */
  readonly session: SessionId;
  /** Sends an event: a packet that many watchers share. */
  notify(packet: Uint8Array): void;
  /** Whether the client may read a znode with this ACL, and so be told of it. */
  mayRead(acl: readonly Acl[]): boolean;
}

/** A client's connection as its member and its session's requests know it. */
export interface SessionConnection extends Watcher {
  /** False once the connection has ended: nobody waits for answers or events any more. */
  readonly isOpen: boolean;
  /** The session that the client is coming back to; 0 when it is not, or is back. */
  readonly returningTo: SessionId;
  /** True when it is served without a quorum. */
  readonly readOnly: boolean;
  /** True while the client has so much unread that answers wait. */
  readonly congested: boolean;
  /** Sends one whole packet. */
  send(packet: Uint8Array): void;
  /** Bytes sent that the client has not taken yet. */
  readonly unsentBytes: number;
  /** Takes up requests that waited for room; harmless when none do. */
  resume(): void;
  /** The session was closed or expired. */
  sessionGone(): void;
  /** Closes the connection from this side, after what was sent. */
  end(): void;
  /** True when the handshake took too long, or the client was silent for its session timeout. */
  overdue(nowMs: number): boolean;
  /** `wallAheadMs`: what a monotonic time lacks to be a wall time. */
  facts(wallAheadMs: number): ClientFacts;
  /** Packets that came since this was last asked. */
  takeReceived(): number;
  /** Counts anew, as `crst` asks. */
  resetStats(): void;
}
