/** Feeds a decoder random bytes and mutated samples. It must accept or reject each input quickly. */
import fc from 'fast-check';
import { MalformedInput } from '../../../base/bytes.ts';

export interface FuzzedDecoder {
  readonly name: string;
  /** Valid inputs to mutate. */
  readonly samples: readonly Uint8Array[];
  /** May reject input by returning or by throwing `MalformedInput`. Any other exception is a bug. */
  read(input: Uint8Array): void;
}

export interface FuzzReport {
  readonly name: string;
  readonly inputs: number;
  readonly perSecond: number;
  readonly slowestMs: number;
  readonly heldBytes: number;
}

/** Time limit for one input of a few kilobytes, including garbage collection pauses. */
const inputMsMax = 1_000;
const noiseBytesMax = 300;
const changesMax = 4;
/** Values likely to break length and count fields. */
const wildInt32s = [-1, -2, 0, 1, 2 ** 31 - 1, -(2 ** 31), 0xfffff, 0x100000, 0x7fff_fff0, 65_536, 4];

type Change = readonly [kind: number, at: number, value: number];

const changes = fc.array(fc.tuple(fc.nat(5), fc.nat(), fc.nat()), { minLength: 1, maxLength: changesMax });
const noise = fc.uint8Array({ maxLength: noiseBytesMax });

/** On failure, throws fast-check's report with the minimal input and the seed. */
export function fuzz(decoder: FuzzedDecoder, options: { inputs: number; seed: number }): FuzzReport {
  const bent = fc
    .tuple(fc.constantFrom(...decoder.samples), changes)
    .map(([sample, made]) => made.reduce(change, sample));
  const input = fc.oneof({ arbitrary: bent, weight: 9 }, { arbitrary: noise, weight: 1 });
  for (const sample of decoder.samples) decoder.read(sample);
  let slowestMs = 0;
  const before = process.memoryUsage();
  const startedMs = performance.now();
  fc.assert(
    fc.property(input, (bytes) => {
      const begunMs = performance.now();
      try {
        decoder.read(bytes);
      } catch (failure) {
        if (!(failure instanceof MalformedInput)) throw failure;
      }
      const tookMs = performance.now() - begunMs;
      if (tookMs > slowestMs) slowestMs = tookMs;
      return tookMs < inputMsMax;
    }),
    { numRuns: options.inputs, seed: options.seed },
  );
  const tookMs = performance.now() - startedMs;
  const after = process.memoryUsage();
  return {
    name: decoder.name,
    inputs: options.inputs,
    perSecond: Math.round((options.inputs / tookMs) * 1_000),
    slowestMs,
    heldBytes: Math.max(0, after.rss - before.rss),
  };
}

function change(bytes: Uint8Array, [kind, at, value]: Change): Uint8Array {
  const place = at % (bytes.length + 1);
  switch (kind) {
    case 0: // Replace a byte.
      return bytes.map((byte, index) => (index === place ? value & 0xff : byte));
    case 1: // Flip a bit.
      return bytes.map((byte, index) => (index === place ? byte ^ (1 << (value % 8)) : byte));
    case 2: // Truncate.
      return bytes.slice(0, place);
    case 3: // Duplicate a range.
      return joined(bytes.subarray(0, place), bytes.subarray(value % (place + 1)));
    case 4: // Delete a range.
      return joined(bytes.subarray(0, place), bytes.subarray(place + (value % 16)));
    default: {
      // Overwrite four bytes with a boundary value.
      const wild = bytes.slice();
      const written = wildInt32s[value % wildInt32s.length] ?? 0;
      if (place + 4 <= wild.length) new DataView(wild.buffer).setInt32(place, written);
      return wild;
    }
  }
}

function joined(head: Uint8Array, tail: Uint8Array): Uint8Array {
  const whole = new Uint8Array(head.length + tail.length);
  whole.set(head);
  whole.set(tail, head.length);
  return whole;
}
