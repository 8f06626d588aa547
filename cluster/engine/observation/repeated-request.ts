/** Counts the requests that differ from a decoded one only in the numbers of their paths, without decoding them. */

import { int32At } from '#base/frames.ts';
import { generalize } from '#base/path-pattern.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import type { Exchange } from './exchange.ts';
import type { PendingRequest } from './pending-requests.ts';
import { type Tally, tallyOf } from './tallies.ts';

/** The path follows the xid, the opcode and its own length. */
const pathOffset = 12;
const pathBytesMax = 250;
const slash = 0x2f;

/** The last byte of these is the watch flag, or the mode of a create. */
const withFlag: readonly number[] = [
  opcodes.exists,
  opcodes.getData,
  opcodes.getChildren,
  opcodes.getChildren2,
  opcodes.create,
  opcodes.create2,
];
const withoutFlag: readonly number[] = [opcodes.setData, opcodes.delete, opcodes.sync];

const isDigit = (byte: number): boolean => byte >= 0x30 && byte <= 0x39;

/** Matching requests that have arrived together and were answered together. */
export interface RequestRun extends Pick<PendingRequest, 'received'> {
  readonly answeredMs: number;
  count: number;
  requestBytes: number;
  replyBytes: number;
}

export class RepeatedRequest {
  readonly #tally: Tally;
  readonly #opcode: number;
  readonly #errorCode: number;
  /** Negative if the request has none. */
  readonly #flag: number;
  readonly #path: Uint8Array;
  /** The first position in which a counted path has differed, or -1. */
  #differsAt: number;

  /** Null unless requests like this one can be recognized. The result has counted it. */
  static of(request: PendingRequest, exchange: Exchange, errorCode: number): RepeatedRequest | null {
    const opcode = int32At(request.bytes, request.start + 4);
    const isSupported = (withFlag.includes(opcode) || withoutFlag.includes(opcode)) && exchange.path !== null;
    const pathBytes = int32At(request.bytes, request.start + 8);
    const fits = pathBytes > 0 && pathBytes <= pathBytesMax;
    return isSupported && fits ? new RepeatedRequest(request, exchange, errorCode) : null;
  }

  private constructor({ bytes, start, end }: PendingRequest, exchange: Exchange, errorCode: number) {
    this.#tally = tallyOf(exchange);
    this.#opcode = int32At(bytes, start + 4);
    this.#errorCode = errorCode;
    this.#flag = withFlag.includes(this.#opcode) ? (bytes[end - 1] ?? 0) : -1;
    this.#path = new Uint8Array(
      bytes.subarray(start + pathOffset, start + pathOffset + int32At(bytes, start + 8)),
    );
    this.#differsAt = exchange.detail?.endsWith('Sequential') ? this.#path.length : -1;
  }

  get tally(): Tally {
    if (this.#differsAt < 0) return this.#tally;
    const equalNames = this.#path.subarray(0, this.#differsAt).filter((byte) => byte === slash).length;
    const names = this.#tally.path?.split('/') ?? [];
    const path = names.map((name, index) => (index < equalNames ? name : generalize(name))).join('/');
    return { ...this.#tally, path };
  }

  /** If this is true, the caller must count the request. */
  matches({ bytes, start, end }: PendingRequest, errorCode: number): boolean {
    if (errorCode !== this.#errorCode || int32At(bytes, start + 4) !== this.#opcode) return false;
    if (this.#flag >= 0 && bytes[end - 1] !== this.#flag) return false;
    const own = this.#path;
    const pathEnd = start + pathOffset + int32At(bytes, start + 8);
    let at = start + pathOffset;
    let differsAt = -1;
    for (let index = 0; index < own.length; ) {
      const byte = own[index] ?? 0;
      if (at >= pathEnd) return false;
      if (!isDigit(byte)) {
        if (bytes[at] !== byte) return false;
        index += 1;
        at += 1;
        continue;
      }
      const numberAt = index;
      const otherAt = at;
      let isEqual = true;
      for (; at < pathEnd && isDigit(bytes[at] ?? 0); at += 1)
        isEqual &&= numberAt + at - otherAt < own.length && own[numberAt + at - otherAt] === bytes[at];
      while (index < own.length && isDigit(own[index] ?? 0)) index += 1;
      if (at === otherAt) return false;
      if (differsAt < 0 && (!isEqual || index - numberAt !== at - otherAt)) differsAt = numberAt;
    }
    if (at < pathEnd) return false;
    if (differsAt >= 0 && (this.#differsAt < 0 || differsAt < this.#differsAt)) this.#differsAt = differsAt;
    return true;
  }

  count({ received, answeredMs, count, requestBytes, replyBytes }: RequestRun): void {
    const tally = this.#tally;
    const durationMs = answeredMs - received.atMs;
    tally.count += count;
    tally.untilMs = received.atMs;
    tally.durationMs += count * durationMs;
    if (durationMs > tally.durationMaxMs) tally.durationMaxMs = durationMs;
    tally.requestBytes += requestBytes;
    tally.replyBytes += replyBytes;
  }
}
