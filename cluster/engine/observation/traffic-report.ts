/** What a member, or the proxy of a ZooKeeper server, reports about its clients. Only `record` has monotonic times. */

import type { ClientRole } from '#engine/store/wire/connect-client.ts';
import type { Exchange } from './exchange.ts';
import type { Tally } from './tallies.ts';
import type { TracedRequest } from './traced-requests.ts';

/** A request that takes at least this long counts as a time without service. */
export const notableWaitMs = 200;

/** A running member reports a request at most this long after its reply. */
export const recordPeriodMsMax = 1_000;

export interface WaitStart {
  readonly fromMs: number;
  /** The member was not running when the request arrived, so the wait may have begun later. */
  readonly isUpperBound: boolean;
}

/** A one-time watch that has fired. */
export interface FiredWatch {
  readonly path: string;
  /** The `watchBits` that it has ended. */
  readonly bits: number;
  readonly event: string;
  readonly atMs: number;
  /** It has fired for the first change after this zxid. */
  readonly afterZxid: number;
}

/** The state of a connection that has changed. The client's address identifies the connection on its member. */
export interface ConnectionReport {
  /** The decimal session id. */
  readonly session: string;
  /** The session's password. Apache ZooKeeper needs it to end the session. The API never returns it. */
  readonly password: Uint8Array;
  readonly address: string;
  readonly role: ClientRole;
  /** The identifier that the client has stored in the znode of a lock, if everybody may read it. */
  readonly label: string | null;
  readonly openedAtMs: number;
  /** The negotiated session timeout. */
  readonly timeoutMs: number;
  /** The timeout that the client has asked for, if it was granted less. */
  readonly requestedTimeoutMs?: number;
  readonly closedAtMs: number | null;
  /** When the last bytes of the client arrived. Only the report of a closed connection has it. */
  readonly heardAtMs?: number;
  /** When an active fault of the member's client links has cut this connection. */
  readonly cutAtMs: number | null;
  /** The client has asked to close its session. */
  readonly isClosing: boolean;
  /** The oldest overdue request. For a closed connection, it is the oldest outstanding request, or else the close. */
  readonly waiting: WaitStart | null;
  /** The longest notable wait that has ended since the last report. */
  readonly waited: (WaitStart & { readonly toMs: number }) | null;
  /** The number of writes that were acknowledged since the last report. */
  readonly writes: number;
  /** The number of watched paths, and the first of them. */
  readonly watches: { readonly count: number; readonly paths: readonly string[] };
  /** The paths whose watches an application has changed since the last report, with their present `watchBits`. */
  readonly watchChanges: readonly (readonly [path: string, bits: number])[];
  /** The watches of an application that have fired since the last report. */
  readonly fired?: readonly FiredWatch[];
  /** The zxid with which the client has closed its session. */
  readonly closingZxid?: number;
  /** The write whose reply an injected fault has discarded since the last report, in the format of `write-records.ts`. */
  readonly lostReply: Uint8Array | null;
  /** The requests that were answered since the last report. Only a test of the application asks for them. */
  readonly requests?: readonly TracedRequest[];
}

/** A change of an embedded member's log that steady replication does not cause. The indexes are inclusive. */
export interface LogChange {
  /** `received` entries were already committed when they arrived. A `snapshot` arrived in place of the entries. */
  readonly kind: 'received' | 'snapshot' | 'discarded';
  readonly from: number;
  readonly to: number;
  /** The clients' writes among the discarded entries. */
  readonly writes: readonly { readonly session: string; readonly path: string }[];
}

export interface RequestOrigin {
  /** The decimal session id. Null if the connection has got no session, and has asked for a new one. */
  readonly session: string | null;
  readonly role: ClientRole;
  readonly address: string;
}

/** What one connection has done since the last report. */
export interface RequestReport extends RequestOrigin {
  readonly listed: readonly Exchange[];
  readonly counted: readonly Tally[];
  readonly pings: number;
}

export interface TrafficReport {
  readonly member: number;
  readonly atMs: number;
  readonly connections: readonly ConnectionReport[];
  /** Reconnections that are not confirmed yet. A second report with `closedAtMs` withdraws one. */
  readonly unconfirmed?: readonly ConnectionReport[];
  /** The acknowledged writes, in the format of `write-records.ts`. */
  readonly writes: Uint8Array;
  readonly logChanges: readonly LogChange[];
  /** The replies to the `writes` may be `unsent`. A later report then says that those of the oldest such report are `sent`. */
  readonly replies?: 'unsent' | 'sent';
  /** Only a periodic report has this. It is complete up to the time of the report. */
  readonly record?: {
    readonly requests: readonly RequestReport[];
    /** In the format of `stage-recorder.ts`. */
    readonly stamps: Float64Array;
    /** The member has stopped, so nothing follows. */
    readonly isLast: boolean;
  };
  /** The member now acknowledges writes before it reports them, so a crash can leave some unreported. */
  readonly isBatching: boolean;
}
