/**
 * The replicated state machine. Members that apply the same log entries have the same znodes, sessions,
 * digest and responses.
 */
import { AssertionFailure, assert, unreachable } from '../base/assert.ts';
import { ByteReader, MalformedInput } from '../base/bytes.ts';
import type { Entry } from '../base/entry.ts';
import { type LogIndex, type SessionId, type Zxid, zxidOf } from '../base/ids.ts';
import type { Membership } from '../base/membership.ts';
import { readMembershipRecord } from '../base/membership-codec.ts';
import { type AppliedAnswer, applyCommand } from './apply-command.ts';
import { endAllSessions } from './apply-session.ts';
import type { Command, Origin } from './command.ts';
import { decodeCommand } from './command-codec.ts';
import type { Owner } from './owner.ts';
import { type QuotaTotals, quotaTotals } from './quota.ts';
import { read, readEphemerals } from './read.ts';
import type { AuthId, Stat, TreeEvent } from './records.ts';
import type { ConnectionAnswer, ReadAnswer, ReadRequest } from './requests.ts';
import type { SessionRecord } from './sessions.ts';
import { beginStoreImage, type StoreImage } from './store-image.ts';
import { type LoadedState, StoreLoader } from './store-loader.ts';
import { digestOf, foundedState, type StoreState } from './store-state.ts';
import { statOf } from './znode.ts';

/** The result of applying one log entry. */
export interface Applied {
  readonly zxid: Zxid;
  /** Null for no-op and membership entries, and for duplicate or out-of-sequence commands. */
  readonly command: (Command & { readonly answer: AppliedAnswer }) | null;
  /** Watch events in delivery order. */
  readonly events: readonly TreeEvent[];
  /** A forced recovery or a restore closes all sessions. */
  readonly closedSessions: readonly SessionId[];
  /** The session that was created or attached. */
  readonly openedSession: SessionId | null;
}

export interface Store {
  /** Applies the next entry. Never throws for a well-formed entry. */
  apply(entry: Entry): Applied;
  /** Zxid of the last applied entry; initially 0. */
  readonly zxid: Zxid;
  readonly appliedIndex: LogIndex;
  /** Reads locally applied state. The caller registers any watch. */
  read(request: ReadRequest, auth: readonly AuthId[]): ReadAnswer;
  /** Bypasses the ACL, for restoring watches after a reconnect. */
  stat(path: string): Stat | null;
  /** Unlike the Stat, the owner identifies container and TTL znodes. Null if the znode is missing. */
  ownerOf(path: string): Owner | null;
  /** Serves `getEphemerals`. */
  ephemeralsOf(session: SessionId, prefix: string): ConnectionAnswer;
  ephemeralCountOf(session: SessionId): number;
  /** Paths of the session's first `countMax` ephemeral znodes. */
  firstEphemeralsOf(session: SessionId, countMax: number): readonly string[];
  /** Last applied sequence number of this origin, or 0. */
  lastSequence(origin: Origin): number;
  session(id: SessionId): SessionRecord | undefined;
  sessions(): Iterable<SessionRecord>;
  /** The last applied membership. The log may contain a newer one that is already in effect. */
  readonly membership: Membership;
  readonly sessionCount: number;
  readonly znodeCount: number;
  readonly ephemeralCount: number;
  /** Number of persistent znodes that have ever had a child. */
  readonly parentCount: number;
  /** Ephemeral znode paths by session. */
  ephemerals(): Iterable<readonly [SessionId, Iterable<string>]>;
  /** Paths of up to `countMax` container and TTL znodes that have expired at `timeMs`. */
  leftovers(wanted: { readonly timeMs: number; readonly countMax: number }): readonly string[];
  /** The path that most recently exceeded its quota since the last call, or null. */
  takeOverQuota(): string | null;
  /** Keyed by namespace (top-level znode name). */
  quotaTotals(): ReadonlyMap<string, QuotaTotals>;
  forgetQuotaRefusals(): void;
  /** Path characters plus data bytes (`zk_approximate_data_size`). */
  readonly dataBytes: number;
  /** Content digest as 16 hexadecimal digits, independent of history. */
  digest(): string;
  /**
   * Starts an incremental point-in-time image. Finish or abandon it before starting another. It stays valid
   * after `install`.
   */
  beginImage(): StoreImage;
  loader(): StoreLoader;
  /** Replaces the state atomically. The caller handles watches. */
  install(loaded: LoadedState): void;
}

/** Pass `state` to resume from it or to inspect it directly. */
export function createStore(state: StoreState = foundedState()): Store {
  return new ReplicatedStore(state);
}

const noEvents: readonly TreeEvent[] = [];
const noSessions: readonly SessionId[] = [];

class ReplicatedStore implements Store {
  #state: StoreState;

  constructor(state: StoreState) {
    this.#state = state;
  }

  get zxid(): Zxid {
    return this.#state.zxid;
  }

  get appliedIndex(): LogIndex {
    return this.#state.appliedIndex;
  }

  get membership(): Membership {
    return this.#state.membership.current;
  }

  get sessionCount(): number {
    return this.#state.sessions.count;
  }

  get znodeCount(): number {
    return this.#state.tree.count;
  }

  get ephemeralCount(): number {
    return this.#state.tree.ephemeralCount;
  }

  get parentCount(): number {
    return this.#state.tree.parentCount;
  }

  *ephemerals(): Iterable<readonly [SessionId, Iterable<string>]> {
    const { tree } = this.#state;
    for (const session of tree.owners()) yield [session, tree.ephemeralsOf(session).map(({ path }) => path)];
  }

  ephemeralCountOf(session: SessionId): number {
    return this.#state.tree.ephemeralCountOf(session);
  }

  firstEphemeralsOf(session: SessionId, countMax: number): readonly string[] {
    return this.#state.tree.ephemeralsOf(session, countMax).map(({ path }) => path);
  }

  get dataBytes(): number {
    return this.#state.tree.dataBytes;
  }

  leftovers(wanted: { readonly timeMs: number; readonly countMax: number }): readonly string[] {
    return this.#state.tree.leftovers(wanted);
  }

  takeOverQuota(): string | null {
    const { tree } = this.#state;
    const path = tree.overQuota;
    tree.overQuota = null;
    return path;
  }

  quotaTotals(): ReadonlyMap<string, QuotaTotals> {
    return quotaTotals(this.#state.tree);
  }

  forgetQuotaRefusals(): void {
    this.#state.tree.quotaRefusals.clear();
  }

  apply(entry: Entry): Applied {
    this.#advance(entry);
    switch (entry.kind) {
      case 'noop':
        return this.#nothing();
      case 'membership':
        return this.#applyMembership(entry);
      case 'command':
        return this.#applyCommand(entry);
      default:
        return unreachable(entry.kind);
    }
  }

  read(request: ReadRequest, auth: readonly AuthId[]): ReadAnswer {
    return read(this.#state.tree, request, auth);
  }

  stat(path: string): Stat | null {
    const znode = this.#state.tree.get(path);
    return znode === undefined ? null : statOf(znode);
  }

  ownerOf(path: string): Owner | null {
    return this.#state.tree.get(path)?.owner ?? null;
  }

  ephemeralsOf(session: SessionId, prefix: string): ConnectionAnswer {
    return readEphemerals(this.#state.tree, session, prefix);
  }

  lastSequence(origin: Origin): number {
    return this.#state.origins.lastSequence(origin);
  }

  session(id: SessionId): SessionRecord | undefined {
    return this.#state.sessions.get(id);
  }

  sessions(): Iterable<SessionRecord> {
    return this.#state.sessions.all();
  }

  digest(): string {
    return digestOf(this.#state);
  }

  beginImage(): StoreImage {
    return beginStoreImage(this.#state);
  }

  loader(): StoreLoader {
    return new StoreLoader();
  }

  install(loaded: LoadedState): void {
    this.#state = loaded.state;
  }

  /** Every entry gets a zxid. The term's initial no-op has counter 0. */
  #advance(entry: Entry): void {
    const state = this.#state;
    assert(entry.index === state.appliedIndex + 1, 'applied out of order', {
      index: entry.index,
      appliedIndex: state.appliedIndex,
    });
    assert(entry.term >= state.term, 'log term decreased', { term: entry.term, before: state.term });
    if (entry.term > state.term) {
      state.term = entry.term;
      state.entriesOfTerm = 0;
    }
    state.zxid = zxidOf(entry.term, state.entriesOfTerm);
    state.entriesOfTerm += 1;
    state.appliedIndex = entry.index;
  }

  #nothing(): Applied {
    const { zxid } = this.#state;
    return { zxid, command: null, events: noEvents, closedSessions: noSessions, openedSession: null };
  }

  #applyCommand(entry: Entry): Applied {
    const command = decode(entry, () => decodeCommand(entry.payload));
    const origin = this.#state.origins.accept(command.origin, command.sequence);
    if (origin === null) return this.#nothing();
    const events: TreeEvent[] = [];
    const answer = applyCommand(this.#state, command, { origin, events });
    return {
      zxid: this.#state.zxid,
      command: { origin, sequence: command.sequence, body: command.body, answer },
      events: events.length === 0 ? noEvents : events,
      closedSessions: closedBy(answer),
      openedSession:
        answer.kind === 'sessionCreated' || answer.kind === 'sessionAttached' ? answer.session : null,
    };
  }

  /** A forced recovery closes all sessions, because clients may have seen writes that were lost. */
  #applyMembership(entry: Entry): Applied {
    const record = decode(entry, () => readMembershipRecord(new ByteReader(entry.payload)));
    const { tree, sessions, membership, zxid } = this.#state;
    membership.replace(record.membership);
    if (record.cause !== 'recovered') return this.#nothing();
    const events: TreeEvent[] = [];
    const closedSessions = endAllSessions({ tree, sessions, moment: { zxid, timeMs: 0 }, events });
    return { ...this.#nothing(), events, closedSessions };
  }
}

function closedBy(answer: AppliedAnswer): readonly SessionId[] {
  if (answer.kind === 'restored') return answer.closedSessions;
  return answer.kind === 'sessionClosed' ? [answer.session] : noSessions;
}

/** Corruption is fatal: continuing would let members diverge undetected. */
function decode<Decoded>(entry: Entry, read: () => Decoded): Decoded {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof MalformedInput)) throw error;
    throw new AssertionFailure(`committed ${entry.kind} entry is corrupt`, {
      index: entry.index,
      reason: error.message,
    });
  }
}
