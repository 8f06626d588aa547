/** Shared resource limits and timeouts. Values taken from ZooKeeper or etcd name their source. */

/** Default client packet limit (ZooKeeper's `jute.maxbuffer`). */
export const clientFrameBytesMax = 0xfffff;

/** Total size of a client's auth identities. Each of its writes includes them. */
export const identityBytesMax = 16 * 1024;

/** Distinct auth identities per client. Few clients have more than three. */
export const identitiesMax = 100;

/** Entries per ACL. Every access to the znode scans them. */
export const aclEntriesMax = 1_000;

/** Growth of a request when `auth` ACLs are expanded. The result must fit in a peer frame. */
export const aclGrowthBytesMax = 2 * 1024 * 1024;

/** Highest configurable client packet limit. A packet and its envelope must fit in a peer frame. */
export const clientFrameBytesLimit = 4 * 1024 * 1024;

/** Large enough for a full batch of maximum-size client packets. */
export const peerFrameBytesMax = 8 * 1024 * 1024;

/** Bytes of entries in one appendEntries message (etcd/raft's default `MaxSizePerMsg` is 1 MiB). */
export const appendBytesMax = 1024 * 1024;

/** appendEntries messages in flight to one follower (etcd/raft: `MaxInflightMsgs` 256; fewer, larger here). */
export const appendMessagesInFlightMax = 64;

/** A member stops reading client sockets when its pending forwarded writes exceed this size. */
export const forwardsPendingBytesMax = 64 * 1024 * 1024;

/** Flow-control window for commands forwarded to the leader and not yet applied locally. */
export const forwardsInFlightBytesMax = 4 * 1024 * 1024;

/** A client's requests are paused while its send buffer exceeds this size. */
export const clientUnsentBytesForPause = 1024 * 1024;

/**
 * A client is disconnected when its send buffer exceeds the first limit. A single larger reply is allowed
 * while the total for all clients of the member is below the second.
 */
export const clientUnsentBytesMax = 16 * 1024 * 1024;
export const clientsUnsentBytesMax = 256 * 1024 * 1024;

/** Watch memory per member: enough for a million watches on typical paths. */
export const watchBytesMax = 512 * 1024 * 1024;

/** Distinct names in the quota violation counters. Limited because clients choose the names. */
export const quotaRefusalNamesMax = 1_000;

/** Entries per log view response. */
export const logViewEntriesMax = 1_000;

/** Entries scanned per log search step: about 10 ms of work in total. */
export const logSearchStepMax = 20_000;

/** Znode data per entry and per log search response: a few milliseconds to encode. */
export const logWrittenBytesMax = 256 * 1024;

/** Concurrent console sockets, in total and awaiting authentication. */
export const consoleSocketsMax = 64;
export const consoleSocketsUnauthenticatedMax = 16;

/** Deadline for a console socket to send its token. */
export const consoleAuthenticateMs = 2_000;

/** Ping interval. A console client that has not responded by the next ping is disconnected. */
export const consolePingMs = 15_000;

/** In-flight commands and active subscriptions per console client. */
export const consoleCommandsMax = 64;
export const consoleSubscriptionsMax = 64;

/** Invalid messages allowed before a console client is disconnected. */
export const consoleInvalidMessagesMax = 8;

/**
 * Send buffer of a console client. Above the first limit, subscriptions get a gap marker instead of deltas.
 * Above the second, the client is disconnected.
 */
export const consoleUnsentBytesForGap = 1024 * 1024;
export const consoleUnsentBytesMax = 16 * 1024 * 1024;

/** Minimum intervals between subscription updates. */
export const consoleEnsemblePeriodMs = 100;
export const consoleEventsPeriodMs = 50;
export const consoleLogPeriodMs = 250;

/** The console fails over from an unresponsive member after two thirds of this timeout. */
export const consoleSessionTimeoutMs = 4_000;

/** Timeout of console operations on znodes and members. */
export const consoleOperationMs = 5_000;

/** Entry bytes in flight to one follower (like etcd/raft's `MaxInflightBytes`). */
export const appendBytesInFlightMax = 8 * appendBytesMax;

/** Like etcd/raft's `MaxUncommittedEntriesSize`. Equal to `forwardsPendingBytesMax`. */
export const uncommittedBytesMax = 64 * 1024 * 1024;

/** Read barriers awaiting leader confirmation, per member. */
export const readsWaitingMax = 10_000;

/** Entries passed to the store per step: a few milliseconds of work. */
export const applyEntriesMax = 4_096;

/** ZooKeeper client: requests awaiting a response. */
export const zkClientInFlightMax = 1_000;

/** ZooKeeper client: queued requests. */
export const zkClientWaitingMax = 20_000;

/** ZooKeeper client: requests are queued while the socket buffer exceeds this size. */
export const zkClientUnsentBytesMax = 4 * 1024 * 1024;

/** Fits the names of a million children. Apache clients allow 1 MiB (`jute.maxbuffer`). */
export const zkClientReplyBytesMax = 64 * 1024 * 1024;

/** Paths in one setWatches after a reconnect (`ClientCnxn.SET_WATCHES_MAX_LENGTH`). */
export const zkClientSetWatchesBytesMax = 128 * 1024;

/** Size at which the log rolls over to a new segment (64 MB in etcd). */
export const walSegmentBytesMax = 64 * 1024 * 1024;

/** Send buffer per peer. Further frames are dropped. */
export const peerUnsentBytesMax = 32 * 1024 * 1024;

/** Unauthenticated connections to the peer port. */
export const peerHandshakesMax = 32;

/** All connections to the peer port: two per possible member id. */
export const peerConnectionsMax = 512;

/** Store images are serialized and transferred in chunks of this size. */
export const imageChunkBytesMax = 256 * 1024;

/** A record's command fit in one peer frame, and replacing invalid UTF-8 at most doubles it. */
export const imageRecordBytesMax = 2 * peerFrameBytesMax;

/** Maximum lag of a learner that can be promoted to voter. */
export const promoteLagEntriesMax = 1_000;

/** Archives of damaged files to retain. The oldest is deleted first. */
export const damagedArchivesMax = 2;

/** Interval between durable progress checkpoints while receiving a snapshot. */
export const snapshotProgressBytes = 4 * 1024 * 1024;

/** Each member is a local process. ZooKeeper ensembles are rarely larger. */
export const ensembleMembersMax = 7;

/** Snapshot chunk size. Only one chunk is in flight, which limits the delay of heartbeats. */
export const snapshotTransferBytesMax = 256 * 1024;

/** Size of a restored tree. Every member buffers it until the restore completes. */
export const restoreBytesMax = 512 * 1024 * 1024;

/** Data per restored znode. It must fit in a peer frame. */
export const restoreZnodeBytesMax = 4 * 1024 * 1024;

/** Concurrent connections and request header size on a member's admin port. */
export const adminConnectionsMax = 64;
export const adminHeaderBytesMax = 8 * 1024;

/** Idle timeout of admin connections (`admin.idleTimeout`, Jetty's default). */
export const adminIdleMs = 30_000;

/** Rate limit for admin snapshot and restore (ZooKeeper's `admin.rateLimiterIntervalInMS` is 5 min). */
export const adminTransferPeriodMs = 5_000;

/** Log retained before a snapshot for lagging members. Beyond this, sending the snapshot is cheaper. */
export const logKeptBytesMax = 64 * 1024 * 1024;

export const childrenPageMax = 1_000;
export const logPageEntriesMax = 1_000;
/** A response contains at most this many of the newest events. */
export const eventsPerResponseMax = 1_000;

/**
 * Margin added to the term after a recovery, because lost members may have reached higher terms and their clients higher
 * zxids. A heuristic bound on missed elections, small relative to the 2²¹ available terms.
 */
export const termSafetyMargin = 1_000;

/** Requests per second that a subtree operation sends to a remote cluster. */
export const requestRate = { min: 100, default: 50_000, max: 1_000_000 } as const;

/** Sent at once by `force-snapshot`: a quarter of ZooKeeper's default `globalOutstandingLimit`. */
export const paddingTransactionsMax = 250;

/** Entries in each list of a tree's sizes. */
export const usageEntriesMax = 1_000;

/** A member's report lists this many of the latest terms in its log. */
export const logTermsMax = 6;

/**
 * Versions are restored by repeating writes, so that clients do not see a known version with different
 * content. A version that needs more writes than this stays lower.
 */
export const repeatedWritesMax = 1_000;
