/** Interfaces between a member and its client connections. */

import type { ClientSettings, IdentitySettings } from '#api/ensemble/client-settings.ts';
import type { SessionId } from '#base/ids.ts';
import type { EndReason } from '#base/request-kinds.ts';
import type { Clock } from '#engine/ports/clock.ts';
import type { Random } from '#engine/ports/random.ts';
import type { Trace } from '#engine/ports/trace.ts';
import type { FourLetterRequest } from '#engine/store/admin/four-letter-words.ts';
import type { ClientConnectionInfo } from '#engine/store/admin/server-info.ts';
import type { Acl } from '#engine/store/records.ts';
import type { Store } from '#engine/store/store.ts';
import type { WatchTable } from '#engine/store/watch-table.ts';
import type { ReplicaConfig } from '../config.ts';
import type { Forwarder } from '../forwarding/forwarder.ts';
import type { SessionLease } from '../sessions/session-lease.ts';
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
  /** With `linearizable`, every read behaves as if preceded by `sync`. */
  readonly reads: 'local' | 'linearizable';
  /** `readOnly` is possible after the grace period without a working leader. */
  readonly service: 'full' | 'readOnly' | 'none';
  runFourLetterWord(command: FourLetterRequest): Iterable<string>;
  attach(session: SessionId, connection: SessionConnection): void;
  detach(connection: SessionConnection): void;
  /** Total size of all connections' send buffers. */
  readonly unsentBytes: number;
  readonly vitals: Vitals;
  /** Can change at runtime. */
  readonly limits: ClientSettings;
  readonly identities: IdentitySettings;
  readonly ownerDigest: ReplicaConfig['ownerDigest'];
}

export interface Watcher {
  readonly session: SessionId;
  /** The packet is shared between watchers. */
  notify(packet: Uint8Array): void;
  /** Clients receive events only for znodes they may read. */
  mayRead(acl: readonly Acl[]): boolean;
}

export interface SessionConnection extends Watcher {
  readonly isOpen: boolean;
  /** Null unless the connection has a session that the leader tracks. */
  readonly lease: SessionLease | null;
  /** Closes the connection if its lease has lapsed. Returns its session if the leader must touch it. */
  checkLease(nowMs: number): SessionId | null;
  readonly readOnly: boolean;
  /** True while responses are paused because the send buffer is full. */
  readonly congested: boolean;
  send(packet: Uint8Array): void;
  readonly unsentBytes: number;
  /** Processes throttled requests, if there are any. */
  resume(): void;
  /** The session was closed or expired. */
  sessionClosed(): void;
  /** Closes the connection after flushing pending output. */
  end(reason?: EndReason): void;
  /** True if the handshake timed out or the client was idle for its session timeout. */
  isTimedOut(nowMs: number): boolean;
  /** `wallOffsetMs` is wall-clock time minus monotonic time. */
  facts(wallOffsetMs: number): ClientConnectionInfo;
  /** The number of packets received since the last call. */
  takeReceived(): number;
  /** Implements `crst`. */
  resetStats(): void;
}
