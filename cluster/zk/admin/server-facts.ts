/**
 * What a member tells monitoring tools: the facts behind its four-letter words and its admin commands.
 * What can be long is read only where it is asked for, one item after the other.
 */
import type { SessionId, Zxid } from '../../base/ids.ts';
import type { AuthId } from '../records.ts';

export interface ServerFacts {
  /** As clients parse it: a ZooKeeper version number first (`3.9.3-muster, built on …`). */
  readonly version: string;
  /** Of the process, in ZooKeeper's order: `host.name`, `java.version` … */
  readonly environment: readonly (readonly [name: string, value: string])[];
  /** What `stmk` set last. Nothing here is traced by it. */
  readonly traceMask: bigint;
  /** Null while the member serves no clients. */
  readonly service: ServiceFacts | null;
}

export type ServerMode = 'leader' | 'follower' | 'observer' | 'standalone' | 'read-only';

export interface ServiceFacts {
  readonly configuration: ConfigurationFacts;
  readonly mode: ServerMode;
  /** -1: none is known at the moment. */
  readonly leaderId: number;
  /** Members without a vote, as far as this one leads them. */
  readonly observers: readonly ObserverFacts[];
  readonly zxid: Zxid;
  readonly znodes: number;
  readonly sessionCount: number;
  readonly connectionCount: number;
  /** Requests not answered yet. */
  readonly outstanding: number;
  readonly vitals: VitalFacts;
  readonly uptimeMs: number;
  readonly metrics: Iterable<MetricFacts>;
  clients(): readonly ClientFacts[];
  sessions(): Iterable<SessionFacts>;
  /** Sessions with ephemeral znodes, and the paths of these. */
  ephemerals(): Iterable<readonly [SessionId, Iterable<string>]>;
  /** Data watches, as ZooKeeper counts them: those of `getData` and `exists`. */
  readonly watches: WatchFacts;
  /** Digests of the tree taken so far, oldest first. */
  readonly digests: readonly DigestFacts[];
  /** The log, for those who know ClickHouse Keeper. */
  readonly log: LogFacts;
}

export interface ObserverFacts {
  readonly id: number;
  /** Up to here its log is known to be the leader's. */
  readonly lastIndex: number;
  /** Whether that is all that is committed. */
  readonly synced: boolean;
}

export interface ConfigurationFacts {
  readonly serverId: number;
  readonly clientPort: number;
  /** -1: none. */
  readonly secureClientPort: number;
  readonly dataFolder: string;
  /** Of the log and the snapshots together: they share the folder. */
  readonly dataBytes: number;
  readonly tickMs: number;
  readonly connectionsMax: number;
  readonly sessionTimeoutMinMs: number;
  readonly sessionTimeoutMaxMs: number;
  /** Null on a member that is alone. */
  readonly quorum: QuorumFacts | null;
}

export interface QuorumFacts {
  readonly quorumPort: number;
  readonly electionPort: number;
  readonly votes: boolean;
  /** As `/zookeeper/config` has it: `server.1=…` lines and `version=…`. */
  readonly membership: string;
}

/** Counted since the start, or since `srst`. */
export interface VitalFacts {
  /** Packets from and to clients. */
  readonly received: number;
  readonly sent: number;
  readonly latencyMs: LatencyFacts;
  readonly authFailures: number;
  /** Connections that showed no certificate. */
  readonly plainConnections: number;
  /** Group commits that took a second or more (`fsync.warningthresholdms`). */
  readonly slowFsyncs: number;
  readonly answerBytes: SizeFacts;
  readonly proposalBytes: SizeFacts;
}

export interface LatencyFacts {
  readonly min: number;
  readonly average: number;
  readonly max: number;
}

/** -1 before the first, as ZooKeeper's `BufferStats`. */
export interface SizeFacts {
  readonly last: number;
  readonly min: number;
  readonly max: number;
}

export interface ClientFacts {
  /** Address and port: `127.0.0.1:40100`. */
  readonly label: string;
  /** Whether it came over TLS. */
  readonly encrypted: boolean;
  /** Whether its socket is read at the moment. */
  readonly reading: boolean;
  readonly queued: number;
  readonly received: number;
  readonly sent: number;
  /** Wall milliseconds. */
  readonly openedMs: number;
  /** Null before the handshake is done. */
  readonly session: ClientSessionFacts | null;
}

export interface ClientSessionFacts {
  readonly id: SessionId;
  readonly timeoutMs: number;
  /** When it is given up unless the client is heard again, in wall milliseconds. */
  readonly expiresMs: number;
  /** Four letters: `GETD`; `NA` after `crst`. */
  readonly lastOperation: string;
  /** Number of the client's last request; -1 after `crst`. */
  readonly lastCxid: number;
  /** The state that the last answer told of; -1 after `crst`. */
  readonly lastZxid: number;
  /** On the clock of `monotonicMs`; 0 before the first answer. */
  readonly lastAnswerMs: number;
  readonly lastLatencyMs: number;
  readonly latencyMs: LatencyFacts;
  /** What its client proved, its address included. */
  readonly identities: readonly AuthId[];
}

export interface SessionFacts {
  readonly id: SessionId;
  readonly timeoutMs: number;
  /** Wall time at which it expires unless its client is heard; null on who does not decide that. */
  readonly expiresMs: number | null;
}

export interface WatchFacts {
  readonly count: number;
  readonly pathCount: number;
  readonly watcherCount: number;
  byPath(): Iterable<readonly [path: string, sessions: Iterable<SessionId>]>;
  bySession(): Iterable<readonly [session: SessionId, paths: Iterable<string>]>;
}

export interface DigestFacts {
  readonly zxid: Zxid;
  /** 16 hexadecimal digits. */
  readonly digest: string;
}

export interface LogFacts {
  readonly firstIndex: number;
  readonly firstTerm: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly appliedIndex: number;
  readonly commitIndex: number;
  /** 0 before the first snapshot. */
  readonly snapshotIndex: number;
  readonly snapshotZxid: number;
}

/** One number or distribution that is measured here, under ZooKeeper's name where it has one. */
export type MetricFacts = {
  readonly name: string;
  /** One line, for people. */
  readonly help: string;
} & (
  | { readonly kind: 'gauge' | 'counter'; readonly value: number }
  | {
      readonly kind: 'gaugeSet' | 'counterSet';
      readonly values: Iterable<readonly [key: string, value: number]>;
    }
  | { readonly kind: 'summary'; readonly summary: SummaryFacts }
  | {
      readonly kind: 'summarySet';
      readonly summaries: Iterable<readonly [key: string, summary: SummaryFacts]>;
    }
);

/** Values as they came, in the unit that ZooKeeper's metric has: milliseconds or bytes mostly. */
export interface SummaryFacts {
  readonly count: number;
  readonly sum: number;
  readonly min: number;
  readonly max: number;
  /** The value that this share of the recent ones does not exceed. */
  readonly quantile: (share: number) => number;
  /** ZooKeeper's `DetailLevel.BASIC`: no percentiles in `mntr`, and only the median for Prometheus. */
  readonly isBasic?: true;
}
