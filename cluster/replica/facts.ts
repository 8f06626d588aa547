/** What a member can tell about itself: the source of its report and of its four-letter words. */

import type { DisplayText } from '../base/i18n/message.ts';
import type { SessionId } from '../base/ids.ts';
import type { ConsensusStatus } from '../ports/consensus.ts';
import type { SnapshotInfo } from '../wal/snapshot-reader.ts';
import type { DigestFacts } from '../zk/admin/server-facts.ts';
import type { Origin } from '../zk/command.ts';
import type { Store } from '../zk/store.ts';
import type { Clients } from './clients/clients.ts';
import type { LogReader } from './log-reader.ts';
import type { Links } from './peers/links.ts';
import type { Memory } from './start.ts';
import type { Checkpoint } from './upkeep/checkpoints.ts';
import type { DiskState } from './upkeep/disk-watch.ts';
import type { Vitals } from './vitals.ts';

export interface MemberFacts {
  /** This life of this data directory, under which clients' writes are forwarded. */
  readonly origin: Origin;
  readonly vitals: Vitals;
  readonly store: Store;
  readonly clients: Clients;
  readonly links: Links;
  readonly tickMs: number;
  /** Where clients with TLS connect; null: nowhere. */
  readonly tlsPort: number | null;
  /** Whether clients are served: a leader takes this member's commands, or was lost only just now. */
  readonly serving: boolean;
  /** Whether clients that allow it may read here though there is no quorum. */
  readonly readOnly: boolean;
  readonly status: ConsensusStatus;
  /** Milliseconds since this replica was created. */
  readonly uptimeMs: number;
  /** Commands of this member's clients that are not applied yet. */
  readonly forwardsPending: number;
  /** Why this member keeps out of everything, or null. */
  readonly fenced: DisplayText | null;
  readonly disk: DiskState;
  /** Newest first. */
  readonly snapshots: readonly SnapshotInfo[];
  /** Bytes of the data directory without the snapshots. */
  readonly logBytes: number;
  /** The newest digest that was compared with the others'. */
  readonly checkpoint: Checkpoint | null;
  readonly startup: Memory['startup'];
  /** Digests taken so far, oldest first. */
  readonly digests: readonly DigestFacts[];
  /** On the leader: how long a session still has, unless its client is heard. */
  sessionTimeLeftMs(session: SessionId): number;
  readonly log: LogReader;
}
