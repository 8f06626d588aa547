/** Coalesces the socket writes of one event loop turn to save system calls and stream overhead. */
import type { Socket } from 'node:net';

/** Copying a larger chunk costs more than writing it separately. */
const joinedBytesMax = 16 * 1024;

export class TurnWriter {
  readonly #socket: Socket;
  #pieces: Uint8Array[] = [];
  #bytes = 0;
  readonly #flushNow = () => this.flush();
  readonly #atTurnEnd: (work: () => void) => void;

  constructor(socket: Socket, atTurnEnd: (work: () => void) => void = setImmediate) {
    this.#socket = socket;
    this.#atTurnEnd = atTurnEnd;
  }

  get unsentBytes(): number {
    return this.#bytes + this.#socket.writableLength;
  }

  write(piece: Uint8Array): void {
    if (this.#pieces.length === 0) this.#atTurnEnd(this.#flushNow);
    this.#pieces.push(piece);
    this.#bytes += piece.length;
  }

  flush(): void {
    const pieces = this.#pieces;
    if (pieces.length === 0) return;
    this.#pieces = [];
    this.#bytes = 0;
    this.#socket.cork();
    let joined = 0;
    for (let at = 0; at < pieces.length; at += 1) {
      const piece = pieces[at] as Uint8Array;
      if (piece.length <= joinedBytesMax) continue;
      this.#join(pieces, joined, at);
      this.#socket.write(piece);
      joined = at + 1;
    }
    this.#join(pieces, joined, pieces.length);
    this.#socket.uncork();
  }

  #join(pieces: readonly Uint8Array[], from: number, to: number): void {
    if (from === to) return;
    const all = from === 0 && to === pieces.length;
    this.#socket.write(Buffer.concat(all ? pieces : pieces.slice(from, to)));
  }
}
