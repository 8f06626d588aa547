/**
 * All faults in effect on one member, as a serializable value. The supervisor includes it in the startup
 * configuration and sends it on every change; `FaultyPorts` applies it. The simulator uses the same type.
 */
import type { CrashPoint } from './settings.ts';

export interface MemberFaults {
  /** Entries with the same peer and direction are combined. */
  readonly links: readonly LinkFault[];
  readonly clients: ClientFaults;
  readonly sessions: readonly SessionFault[];
  /** Null unless a test of an application is running. */
  readonly applications: ApplicationFaults | null;
  readonly disk: DiskFaults;
  readonly clock: ClockFault;
  readonly apply: ApplyFault;
  /** The process crashes the next time it reaches this point. */
  readonly crashAt: CrashPoint | null;
  readonly starvation: Starvation;
}

/** One direction between this member and one of its peers. */
export interface LinkFault {
  readonly peer: number;
  /** `to` is outgoing, `from` is incoming. */
  readonly direction: 'to' | 'from';
  /** Drops all frames without an error, like a partition or a half-open connection. */
  readonly cut: boolean;
  readonly delayMs: number;
  /** Maximum random extra delay per frame. Does not reorder frames. */
  readonly jitterMs: number;
  /** `loss`, `duplicate` and `reorder` are probabilities per frame. */
  readonly loss: number;
  readonly duplicate: number;
  readonly reorder: number;
  /** Null means unlimited. */
  readonly bytesPerSecond: number | null;
  /**
   * Interval between connection resets; null disables them. A reset drops the frames in flight and refuses
   * one reconnect, so the peer's process appears to have exited.
   */
  readonly resetEveryMs: number | null;
}

export interface ClientFaults {
  /** Fraction of client connections affected, from 0 to 1. */
  readonly share: number;
  /** Delay in each direction. Null blocks all traffic until the fault is healed. */
  readonly delayMs: number | null;
}

export interface SessionFault {
  /** The decimal session id. */
  readonly session: string;
  /** The subtree in which the next write loses its reply. Null cuts the session's connections at once. */
  readonly losesReplyIn: string | null;
}

/** While a test runs, the member also reports each request of the applications. */
export interface ApplicationFaults {
  /** The handshakes that ask for a new session get no response. */
  readonly holdsNewSessions: boolean;
  /** The next request of this kind loses its reply. Without `sessions`, it can be that of any application. */
  readonly lostReply: {
    readonly kind: string;
    readonly sessions: readonly string[] | null;
    /** These sessions never lose the reply. */
    readonly exempt: readonly string[];
    /** The requests on paths with these patterns keep their replies. */
    readonly except?: readonly string[] | undefined;
  } | null;
}

export interface DiskFaults {
  /** Free space at the time this value is changed. Removing files frees space. Null means unlimited. */
  readonly freeBytes: number | null;
  /** `failing`: every write fails with an I/O error; appends and records fail after half of their bytes. */
  readonly writes: 'working' | 'failing';
  /** Added to each append and record write. Synchronous I/O (startup, segment rollover) is not delayed. */
  readonly syncDelayMs: number;
  /** `lying`: appends are acknowledged while they are only in memory; see volatile-cache-disk.ts. */
  readonly sync: 'honest' | 'lying';
}

export const noDiskFaults: DiskFaults = {
  freeBytes: null,
  writes: 'working',
  syncDelayMs: 0,
  sync: 'honest',
};

/** At real time `t`, the wall clock reads `t + offsetMs + (t - sinceMs) × (rate - 1)`. */
export interface ClockFault {
  readonly offsetMs: number;
  /** A rate of 0 stops the clock. */
  readonly rate: number;
  /** Real Unix time at which the rate took effect. */
  readonly sinceMs: number;
}

export type ApplyFault =
  | { readonly kind: 'normal' }
  /** Committed entries are not applied. */
  | { readonly kind: 'stalled' }
  /** The store skips the next `writes` writes at or below `path`. See `skipWrite` for which writes qualify. */
  | { readonly kind: 'skipping'; readonly writes: number; readonly path: string };

export interface Starvation {
  /** Fraction of CPU time withheld from the process, in [0, 1). */
  readonly cpuShare: number;
  /** Memory allocated to create pressure. */
  readonly memoryBytes: number;
}

export const healthyLink: Omit<LinkFault, 'peer' | 'direction'> = {
  cut: false,
  delayMs: 0,
  jitterMs: 0,
  loss: 0,
  duplicate: 0,
  reorder: 0,
  bytesPerSecond: null,
  resetEveryMs: null,
};

export const noMemberFaults: MemberFaults = {
  links: [],
  clients: { share: 0, delayMs: 0 },
  sessions: [],
  applications: null,
  disk: noDiskFaults,
  clock: { offsetMs: 0, rate: 1, sinceMs: 0 },
  apply: { kind: 'normal' },
  crashAt: null,
  starvation: { cpuShare: 0, memoryBytes: 0 },
};

/** Drops the faults that end when the process exits. */
export function faultsAfterRestart<Faults extends Partial<MemberFaults>>(faults: Faults): Faults {
  const { apply, crashAt, starvation } = noMemberFaults;
  return { ...faults, apply, crashAt, starvation };
}

/** Peers by direction. */
export interface LinkEnds {
  readonly to: readonly number[];
  readonly from: readonly number[];
}

export function cutLinks({ to, from }: LinkEnds): readonly LinkFault[] {
  const cut = (direction: LinkFault['direction']) => (peer: number) => ({
    ...healthyLink,
    peer,
    direction,
    cut: true,
  });
  return [...to.map(cut('to')), ...from.map(cut('from'))];
}

export function blockedPeers(links: readonly LinkFault[]): {
  readonly to: number[];
  readonly from: number[];
} {
  const peersFor = (side: LinkFault['direction']) => [
    ...new Set(links.filter(({ cut, direction }) => cut && direction === side).map(({ peer }) => peer)),
  ];
  return { to: peersFor('to'), from: peersFor('from') };
}
