import { describe, expect, it } from 'vitest';
import { ByteReader, ByteWriter, sameBytes } from './bytes.ts';

describe('sameBytes', () => {
  it.each([1, 1_023, 1_024, 1_027])('finds a difference at any position of %i unaligned bytes', (length) => {
    const view = Uint8Array.from({ length: length + 2 }, (_, i) => i).subarray(1, -1);
    expect(sameBytes(view, view.slice())).toBe(true);
    expect(sameBytes(view.slice(0, -1), view)).toBe(false);
    expect(view.findIndex((byte, at) => sameBytes(view, view.with(at, byte ^ 1)))).toBe(-1);
  });
});

describe('ByteReader', () => {
  it('returns a view whose slice() copies, even when the input is a Buffer', () => {
    const chunk = Buffer.from([0, 0, 0, 2, 7, 8, 9]);
    const value = new ByteReader(chunk).readBuffer();
    const copy = value?.slice();
    expect([value?.buffer === chunk.buffer, copy?.buffer === chunk.buffer]).toEqual([true, false]);
    chunk.fill(0);
    expect(copy).toEqual(Uint8Array.of(7, 8));
  });
});

describe('ByteWriter', () => {
  it('writes every field type while its buffer grows', () => {
    const writer = new ByteWriter(1);
    writer.writeUint8(1);
    writer.writeInt32(-2);
    writer.writeUint32(3);
    writer.writeInt64(-4);
    writer.writeBytes(Uint8Array.of(5));
    writer.writeString('six');
    const reader = new ByteReader(writer.finish());
    expect([reader.readUint8(), reader.readInt32(), reader.readUint32(), reader.readInt64()]).toEqual([
      1, -2, 3, -4,
    ]);
    expect([...reader.readBytes(1)]).toEqual([5]);
    expect(reader.readString()).toBe('six');
  });

  it.each([1, 4, 5, 8])('grows a buffer of %i bytes when writing integers', (capacityBytes) => {
    const writer = new ByteWriter(capacityBytes);
    for (let value = 0; value < 20; value += 1) writer.writeInt32(value);
    const reader = new ByteReader(writer.finish());
    expect(Array.from({ length: 20 }, () => reader.readInt32())).toEqual(
      Array.from({ length: 20 }, (_, i) => i),
    );
  });

  it('isolates interleaved writers and preserves finished output', () => {
    const outputs = Array.from({ length: 500 }, (_, i) => {
      const first = new ByteWriter(16);
      const second = new ByteWriter(16);
      for (let value = 0; value < i % 9; value += 1) {
        first.writeInt32(i);
        second.writeInt32(-i);
      }
      return { i, first: first.finish(), second: second.finish() };
    });
    for (const { i, first, second } of outputs) {
      const firstReader = new ByteReader(first);
      const secondReader = new ByteReader(second);
      expect([first.length, second.length]).toEqual([4 * (i % 9), 4 * (i % 9)]);
      while (firstReader.remaining > 0)
        expect([firstReader.readInt32(), secondReader.readInt32()]).toEqual([i, -i]);
    }
  });
});
