/**
 * The replicated store: a function of the log. Every member that applied the same
 * entries holds the same znodes, sessions and digest, and gave the same answers.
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

/** What applying one entry did. */
export interface Applied {
  readonly zxid: Zxid;
  /** Null for a noop, a membership, and for a command that was not the next of its origin: nothing changed then. */
  readonly command: (Command & { readonly answer: AppliedAnswer }) | null;
  /** For the watch table, in order. */
  readonly events: readonly TreeEvent[];
  /** One for the end of a session; all of them for a forced recovery and for a restore. */
  readonly closedSessions: readonly SessionId[];
  /** Created, or attached to this origin. */
  readonly openedSession: SessionId | null;
}

export interface Store {
  /** Applies the next entry. Total: every well-formed entry has an outcome. */
  apply(entry: Entry): Applied;
  /** Of the last applied entry; 0 before the first. */
  readonly zxid: Zxid;
  readonly appliedIndex: LogIndex;
  /** Answers from what is applied here. Registering the watch is the caller's business. */
  read(request: ReadRequest, auth: readonly AuthId[]): ReadAnswer;
  /** The Stat of a znode whatever its ACL: for the watches of a client that comes back. */
  stat(path: string): Stat | null;
  /** What ends a znode, which no Stat tells of containers and times to live; null: there is none. */
  ownerOf(path: string): Owner | null;
  /** The ephemeral znodes of a session whose paths begin so. */
  ephemeralsOf(session: SessionId, prefix: string): ConnectionAnswer;
  ephemeralCountOf(session: SessionId): number;
  /** Their paths; of many, those that were made first. */
  firstEphemeralsOf(session: SessionId, countMax: number): readonly string[];
  /** The last number applied of exactly this life; 0 when none. */
  lastSequence(origin: Origin): number;
  session(id: SessionId): SessionRecord | undefined;
  sessions(): Iterable<SessionRecord>;
  /** The newest one applied: the one in force, unless the log holds one that is not applied yet. */
  readonly membership: Membership;
  readonly sessionCount: number;
  readonly znodeCount: number;
  readonly ephemeralCount: number;
  /** Persistent znodes that have or had others below them. */
  readonly parentCount: number;
  /** Sessions with ephemeral znodes, and the paths of these. */
  ephemerals(): Iterable<readonly [SessionId, Iterable<string>]>;
  /** Paths of up to `countMax` containers and znodes with a time to live that may go at `timeMs`. */
  leftovers(wanted: { readonly timeMs: number; readonly countMax: number }): readonly string[];
  /** A znode that was over its quota since the last call, or null. */
  takeOverQuota(): string | null;
  /** By the first name of the paths that they are for. */
  quotaTotals(): ReadonlyMap<string, QuotaTotals>;
  /** Counts refusals for quotas anew. */
  forgetQuotaRefusals(): void;
  /** Path characters plus data bytes (`zk_approximate_data_size`). */
  readonly dataBytes: number;
  /** 16 hexadecimal digits: equal for equal content, whatever its history. */
  digest(): string;
  /**
   * Begins an image of everything as it is now, to be written bit by bit while the store goes on. One
   * at a time: finish or abandon it first. It survives `install`.
   */
  beginImage(): StoreImage;
  /** Takes an image's bytes in, beside what the store holds. */
  loader(): StoreLoader;
  /** The store becomes what was loaded, at once. Watches are the caller's business. */
  install(loaded: LoadedState): void;
}

/** `state`: what it goes on from; whoever made it may look into it. */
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

  /** Every entry has a zxid, noops too: the term's noop is number 0. */
  #advance(entry: Entry): void {
    const state = this.#state;
    assert(entry.index === state.appliedIndex + 1, 'applied out of order', {
      index: entry.index,
      appliedIndex: state.appliedIndex,
    });
    assert(entry.term >= state.term, 'terms go back in the log', { term: entry.term, before: state.term });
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

  /** After a forced recovery no session can be trusted to have seen what survived: all of them end. */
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

/** Damage cannot be an outcome: members that read different bytes would part ways in silence. */
function decode<Decoded>(entry: Entry, read: () => Decoded): Decoded {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof MalformedInput)) throw error;
    throw new AssertionFailure(`a committed ${entry.kind} is damaged`, {
      index: entry.index,
      reason: error.message,
    });
  }
}
