/** Feeds a decoder random bytes and mutated samples. It must accept or reject each input quickly. */
import fc from 'fast-check';
import { MalformedInput } from '#base/bytes.ts';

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
  readonly growthBytes: number;
}

/** Time limit for one input of a few kilobytes, including garbage collection pauses. */
const inputMsMax = 1_000;
const noiseBytesMax = 300;
const mutationsMax = 4;
/** Values likely to break length and count fields. */
const boundaryInt32s = [-1, -2, 0, 1, 2 ** 31 - 1, -(2 ** 31), 0xfffff, 0x100000, 0x7fff_fff0, 65_536, 4];

type Mutation = readonly [kind: number, at: number, value: number];

const mutations = fc.array(fc.tuple(fc.nat(5), fc.nat(), fc.nat()), {
  minLength: 1,
  maxLength: mutationsMax,
});
const noise = fc.uint8Array({ maxLength: noiseBytesMax });

/** On failure, throws fast-check's report with the minimal input and the seed. */
export function fuzz(decoder: FuzzedDecoder, options: { inputs: number; seed: number }): FuzzReport {
  const mutated = fc
    .tuple(fc.constantFrom(...decoder.samples), mutations)
    .map(([sample, steps]) => steps.reduce(mutate, sample));
  const input = fc.oneof({ arbitrary: mutated, weight: 9 }, { arbitrary: noise, weight: 1 });
  for (const sample of decoder.samples) decoder.read(sample);
  let slowestMs = 0;
  const before = process.memoryUsage();
  const startedMs = performance.now();
  fc.assert(
    fc.property(input, (bytes) => {
      const inputStartedMs = performance.now();
      try {
        decoder.read(bytes);
      } catch (failure) {
        if (!(failure instanceof MalformedInput)) throw failure;
      }
      const elapsedMs = performance.now() - inputStartedMs;
      if (elapsedMs > slowestMs) slowestMs = elapsedMs;
      return elapsedMs < inputMsMax;
    }),
    { numRuns: options.inputs, seed: options.seed },
  );
  const elapsedMs = performance.now() - startedMs;
  const after = process.memoryUsage();
  return {
    name: decoder.name,
    inputs: options.inputs,
    perSecond: Math.round((options.inputs / elapsedMs) * 1_000),
    slowestMs,
    growthBytes: Math.max(0, after.rss - before.rss),
  };
}

function mutate(bytes: Uint8Array, [kind, at, value]: Mutation): Uint8Array {
  const offset = at % (bytes.length + 1);
  switch (kind) {
    case 0: // Replace a byte.
      return bytes.map((byte, index) => (index === offset ? value & 0xff : byte));
    case 1: // Flip a bit.
      return bytes.map((byte, index) => (index === offset ? byte ^ (1 << (value % 8)) : byte));
    case 2: // Truncate.
      return bytes.slice(0, offset);
    case 3: // Duplicate a range.
      return concat(bytes.subarray(0, offset), bytes.subarray(value % (offset + 1)));
    case 4: // Delete a range.
      return concat(bytes.subarray(0, offset), bytes.subarray(offset + (value % 16)));
    default: {
      // Overwrite four bytes with a boundary value.
      // `slice` does not copy a Buffer.
      const copy = Uint8Array.from(bytes);
      const written = boundaryInt32s[value % boundaryInt32s.length] ?? 0;
      if (offset + 4 <= copy.length) new DataView(copy.buffer).setInt32(offset, written);
      return copy;
    }
  }
}

function concat(head: Uint8Array, tail: Uint8Array): Uint8Array {
  const result = new Uint8Array(head.length + tail.length);
  result.set(head);
  result.set(tail, head.length);
  return result;
}
