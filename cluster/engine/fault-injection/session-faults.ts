/**
 * Applies the faults that target one session, on an embedded member and in the proxy of a ZooKeeper server. An
 * affected connection stays open and delivers nothing. It is closed when the fault ends, because it has lost bytes.
 */

import type { ApplicationFaults, MemberFaults } from '#api/faults/definition/member-faults.ts';
import { isWithin } from '#base/path.ts';
import { generalize, siblingsPattern } from '#base/path-pattern.ts';
import type { EndReason } from '#base/request-kinds.ts';

type Faults = Pick<MemberFaults, 'sessions' | 'applications'>;

export interface ReplyGate {
  readonly isTraced: boolean;
  withholds(reply: {
    readonly answered: { readonly kind: string; readonly path: string } | null;
    readonly writtenPaths: readonly string[];
  }): boolean;
}

/** The part of a `ConnectionObserver` that the faults need. */
interface PacketReader {
  readonly sessionId: string | null;
  readonly isApplication: boolean;
  gate: ReplyGate | null;
  fromClient(bytes: Uint8Array): void;
  toClient(bytes: Uint8Array): number;
  closed(reason: EndReason): void;
}

export class FaultySessions {
  readonly #connections = new Set<SessionFilter>();
  #faults: Faults = { sessions: [], applications: null };

  /** `disconnect` closes both sides of the connection. */
  filter(reader: PacketReader, disconnect: () => void): SessionFilter {
    const connection = new SessionFilter(reader, {
      disconnect,
      faults: () => this.#faults,
      onClosed: () => void this.#connections.delete(connection),
    });
    this.#connections.add(connection);
    return connection;
  }

  setFaults(faults: Faults): void {
    this.#faults = faults;
    for (const connection of this.#connections) connection.update();
  }
}

interface FilterHost {
  faults(): Faults;
  disconnect(): void;
  onClosed(): void;
}

export class SessionFilter {
  /** Nothing more may be forwarded to the server. */
  isBlocked = false;
  readonly #reader: PacketReader;
  readonly #host: FilterHost;

  constructor(reader: PacketReader, host: FilterHost) {
    this.#reader = reader;
    this.#host = host;
  }

  fromClient(bytes: Uint8Array): void {
    const isHandshake = this.#reader.sessionId === null;
    this.#reader.fromClient(bytes);
    if (isHandshake) this.update();
  }

  /** Returns the bytes that the client receives. */
  toClient(bytes: Uint8Array): Uint8Array {
    const count = this.isBlocked ? 0 : this.#reader.toClient(bytes);
    if (count === bytes.length) return bytes;
    // The connection stays open until the fault has ended on every member, or the retry would lose its reply too.
    this.isBlocked = true;
    return bytes.subarray(0, count);
  }

  /** Only the first reason is recorded. */
  closed(reason: EndReason): void {
    this.#host.onClosed();
    this.#reader.closed(reason);
  }

  update(): void {
    const reader = this.#reader;
    const all = this.#host.faults();
    const faults = all.sessions.filter(({ session }) => session === reader.sessionId);
    const test = reader.isApplication ? all.applications : null;
    const id = reader.sessionId ?? '';
    const isTarget =
      (test?.lostReply?.sessions?.includes(id) ?? true) && !test?.lostReply?.exempt.includes(id);
    const subtree = faults[0]?.losesReplyIn ?? null;
    const lost = isTarget ? (test?.lostReply ?? null) : null;
    // A gate makes the reader decode every reply, so a connection has none unless it needs one.
    reader.gate = test === null && subtree === null ? null : replyGate(test !== null, { subtree, lost });
    const isHeld = test?.holdsNewSessions === true && reader.sessionId === null;
    if (isHeld || faults.some(({ losesReplyIn }) => losesReplyIn === null)) this.isBlocked = true;
    else if (this.isBlocked && faults.length === 0 && lost === null) {
      this.closed('fault');
      this.#host.disconnect();
    }
  }
}

/** Withholds the reply to the first successful write in `subtree`, or to the first answered request that `lost` selects. */
function replyGate(
  isTraced: boolean,
  { subtree, lost }: { readonly subtree: string | null; readonly lost: ApplicationFaults['lostReply'] },
): ReplyGate {
  const isSpared = (path: string) =>
    [generalize(path), siblingsPattern(path)].some((pattern) => lost?.except?.includes(pattern));
  return {
    isTraced,
    withholds: ({ answered, writtenPaths }) =>
      (answered !== null && answered.kind === lost?.kind && !isSpared(answered.path)) ||
      (subtree !== null && writtenPaths.some((path) => isWithin(path, subtree))),
  };
}
