/**
 * A compact record of acknowledged writes. Each record has the zxid (8 bytes), the session id (8), the kind (1), the
 * path with its length (4), and the length of the value (4) with its first bytes. The length of an absent value is -1.
 * The operations of a `multi` are records with the same zxid.
 */

import { int32At } from '#base/frames.ts';
import { decodeUtf8 } from '#base/utf8.ts';

export const writeKinds = { setData: 0, createEphemeral: 1, delete: 2, create: 3, setAcl: 4 } as const;

/** A record has at most this much of a value. */
export const valueBytesMax = 256;

const idBytes = 8;
const kindOffset = 2 * idBytes;
const pathOffset = kindOffset + 1 + 4;
const initialBytes = 4_096;
/** A loop copies a short field faster than a view and a native call. */
const loopBytesMax = 48;

/** A position in a packet. */
export interface Field {
  readonly bytes: Uint8Array;
  readonly at: number;
}

interface WriteFields extends Readonly<Record<'zxid' | 'session' | 'path', Field>> {
  readonly value?: Field | undefined;
}

const keptBytesOf = (valueBytes: number): number => Math.max(0, Math.min(valueBytes, valueBytesMax));
const noValue: Field = { bytes: new Uint8Array(4).fill(0xff), at: 0 };

export class WriteRecorder {
  #bytes = new Uint8Array(initialBytes);
  #length = 0;

  /** Copies the fields as the protocol encodes them, because decoding each write would reduce the throughput. */
  add(kind: number, { zxid, session, path, value = noValue }: WriteFields): void {
    const pathBytes = int32At(path.bytes, path.at);
    if (pathBytes < 0 || pathBytes > path.bytes.length) return;
    const valueBytes = 4 + keptBytesOf(int32At(value.bytes, value.at));
    const needed = this.#length + pathOffset + pathBytes + valueBytes;
    if (needed > this.#bytes.length) {
      const grown = new Uint8Array(2 * needed);
      grown.set(this.#bytes);
      this.#bytes = grown;
    }
    this.#copy(zxid, idBytes);
    this.#copy(session, idBytes);
    this.#bytes[this.#length] = kind;
    this.#length += 1;
    this.#copy(path, 4 + pathBytes);
    this.#copy(value, valueBytes);
  }

  take(): Uint8Array {
    const taken = this.#bytes.slice(0, this.#length);
    this.#length = 0;
    return taken;
  }

  #copy({ bytes, at }: Field, count: number): void {
    const target = this.#bytes;
    const start = this.#length;
    if (count > loopBytesMax) target.set(bytes.subarray(at, at + count), start);
    else for (let i = 0; i < count; i += 1) target[start + i] = bytes[at + i] ?? 0;
    this.#length += count;
  }
}

/** Reads one record after another, and decodes only the fields that are asked for. */
export class WriteCursor {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  #at = 0;
  #valueAt = 0;
  #end = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  /** Returns false after the last record. */
  next(): boolean {
    if (this.#end >= this.#bytes.length) return false;
    this.#at = this.#end;
    this.#valueAt = this.#at + pathOffset + this.#view.getUint32(this.#at + kindOffset + 1);
    this.#end = this.#valueAt + 4 + keptBytesOf(this.valueBytes);
    return true;
  }

  get zxid(): number {
    return this.#view.getUint32(this.#at) * 2 ** 32 + this.#view.getUint32(this.#at + 4);
  }

  get session(): string {
    return String(this.#view.getBigUint64(this.#at + idBytes));
  }

  get kind(): number {
    return this.#view.getUint8(this.#at + kindOffset);
  }

  get path(): string {
    return decodeUtf8(this.#bytes.subarray(this.#at + pathOffset, this.#valueAt));
  }

  pathStartsWith(prefix: Uint8Array): boolean {
    const start = this.#at + pathOffset;
    if (start + prefix.length > this.#valueAt) return false;
    for (let i = prefix.length - 1; i >= 0; i -= 1) if (this.#bytes[start + i] !== prefix[i]) return false;
    return true;
  }

  /** The length of the whole value, or -1 if the write has none. */
  get valueBytes(): number {
    return this.#view.getInt32(this.#valueAt);
  }

  /** The recorded beginning of the value. */
  get value(): Uint8Array {
    return this.#bytes.subarray(this.#valueAt + 4, this.#end);
  }
}
