/**
 * Slab allocator for znode names and data, which avoids one heap object per value. An empty slab can be
 * reused for a different slot size.
 */
import { assert } from '../base/assert.ts';
import { CopyPool } from './pooled-bytes.ts';

/** Address of a value. Negative for large values, which have their own arrays. */
export type ArenaAt = number;

/** All slots in a slab have the same size. */
interface Slab {
  readonly number: number;
  readonly bytes: Uint8Array;
  slotBytes: number;
  /** First slot that has never been allocated. */
  fresh: number;
  readonly free: number[];
  used: number;
  /** Index in the open list of the slab's size class; -1 while full. */
  openAt: number;
}

const slabBytes = 32 * 1024;
const slotStep = 16;
/** Larger values get their own arrays. */
const slotBytesMax = 2_048;
/** An address is `(slab << slotBits) | slot`. */
const slotBits = 11;
const slotMask = 2 ** slotBits - 1;
/** 16-byte steps up to 256 bytes, then 25% steps, which waste at most 20% of a slot. */
const slotSizes = makeSizes();
const classes = makeClasses();
const emptyAt = 0;
const nullAt = 1;
const emptyBytes = new Uint8Array(0);

export class ByteArena {
  readonly #slabs: Slab[] = [];
  /** Slabs with free slots, by size class. */
  readonly #open: Slab[][] = slotSizes.map(() => []);
  readonly #spare: Slab[] = [];
  readonly #large: Uint8Array[] = [];
  readonly #largeFree: number[] = [];
  readonly #copies = new CopyPool();

  /** Stores a copy. Null and empty values use no space and are distinguished by address. */
  store(bytes: Uint8Array | null): ArenaAt {
    if (bytes === null) return nullAt;
    if (bytes.length > slotBytesMax) return this.#storeLarge(bytes);
    if (bytes.length === 0) return emptyAt;
    const at = this.reserve(bytes.length);
    const target = this.arrayOf(at);
    const offset = this.offsetOf(at);
    target.set(bytes, offset);
    return at;
  }

  /** Allocates `length` bytes (at least 1) for the caller to fill through `arrayOf`. */
  reserve(length: number): ArenaAt {
    if (length > slotBytesMax) return this.#keepLarge(new Uint8Array(length));
    const sizeClass = classOf(length);
    const open = this.#open[sizeClass] as Slab[];
    const slab = open.at(-1) ?? this.#openSlab(sizeClass);
    const slot = slab.free.pop() ?? this.#freshSlot(slab);
    slab.used += 1;
    if (slab.free.length === 0 && (slab.fresh + 1) * slab.slotBytes > slabBytes) {
      open.pop();
      slab.openAt = -1;
    }
    return (slab.number << slotBits) | slot;
  }

  /** `length` must be the length of the stored value. */
  free(at: ArenaAt, length: number): void {
    if (length === 0) return;
    if (at < 0) {
      this.#large[-at - 1] = emptyBytes;
      this.#largeFree.push(-at - 1);
      return;
    }
    const slab = this.#slabs[at >> slotBits] as Slab;
    slab.free.push(at & slotMask);
    slab.used -= 1;
    const open = this.#open[classOf(length)] as Slab[];
    if (slab.openAt === -1) slab.openAt = open.push(slab) - 1;
    if (slab.used === 0) this.#close(slab, open);
  }

  /** The backing array; the value starts at `offsetOf`. Do not retain it, because slots are reused. */
  arrayOf(at: ArenaAt): Uint8Array {
    return at < 0 ? (this.#large[-at - 1] as Uint8Array) : (this.#slabs[at >> slotBits] as Slab).bytes;
  }

  offsetOf(at: ArenaAt): number {
    return at < 0 ? 0 : (at & slotMask) * (this.#slabs[at >> slotBits] as Slab).slotBytes;
  }

  /** Returns stable bytes. Small values are copied; the arrays of large values are never reused. */
  read(at: ArenaAt, length: number): Uint8Array | null {
    if (length === 0) return at === nullAt ? null : emptyBytes;
    if (at < 0) return this.arrayOf(at);
    return this.#copies.copy(this.arrayOf(at), this.offsetOf(at), length);
  }

  /** Returns a view that is valid until the value is freed. */
  view(at: ArenaAt, length: number): Uint8Array | null {
    if (length === 0) return at === nullAt ? null : emptyBytes;
    const offset = this.offsetOf(at);
    return this.arrayOf(at).subarray(offset, offset + length);
  }

  #storeLarge(bytes: Uint8Array): ArenaAt {
    return this.#keepLarge(bytes.slice());
  }

  #keepLarge(bytes: Uint8Array): ArenaAt {
    const at = this.#largeFree.pop() ?? this.#large.length;
    this.#large[at] = bytes;
    return -1 - at;
  }

  #freshSlot(slab: Slab): number {
    const slot = slab.fresh;
    slab.fresh += 1;
    assert(slab.fresh * slab.slotBytes <= slabBytes, 'allocated from a full slab');
    return slot;
  }

  #openSlab(sizeClass: number): Slab {
    const slab = this.#spare.pop() ?? this.#newSlab();
    slab.slotBytes = slotSizes[sizeClass] as number;
    slab.openAt = (this.#open[sizeClass] as Slab[]).push(slab) - 1;
    return slab;
  }

  #newSlab(): Slab {
    const bytes = new Uint8Array(slabBytes);
    const slab = { number: this.#slabs.length, bytes, slotBytes: 0, fresh: 0, free: [], used: 0, openAt: -1 };
    this.#slabs.push(slab);
    return slab;
  }

  #close(slab: Slab, open: Slab[]): void {
    const last = open.pop() as Slab;
    if (last !== slab) {
      open[slab.openAt] = last;
      last.openAt = slab.openAt;
    }
    slab.openAt = -1;
    slab.fresh = 0;
    slab.free.length = 0;
    this.#spare.push(slab);
  }
}

function makeSizes(): readonly number[] {
  const made: number[] = [];
  for (let size = slotStep; size <= slotBytesMax; size += size < 256 ? slotStep : size >> 2) {
    size -= size % slotStep;
    made.push(size);
  }
  if (made.at(-1) !== slotBytesMax) made.push(slotBytesMax);
  return made;
}

/** Maps `ceil(length / slotStep)` to the smallest size class that fits. */
function makeClasses(): Uint8Array {
  return Uint8Array.from({ length: slotBytesMax / slotStep + 1 }, (_, steps) =>
    slotSizes.findIndex((size) => size >= steps * slotStep),
  );
}

function classOf(length: number): number {
  return classes[Math.ceil(length / slotStep)] as number;
}
