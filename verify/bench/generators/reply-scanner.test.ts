// @module-tag slow-file
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ReplyScanner } from './reply-scanner.ts';

function reply({ errorCode, bodyBytes }: { readonly errorCode: number; readonly bodyBytes: number }): Buffer {
  const packet = Buffer.alloc(20 + bodyBytes, 0x79);
  packet.writeInt32BE(16 + bodyBytes, 0);
  packet.writeInt32BE(errorCode, 16);
  return packet;
}

describe('ReplyScanner', () => {
  it('counts replies and errors for any chunk size', () => {
    const replies = fc.array(
      fc.record({ errorCode: fc.constantFrom(0, 0, -101), bodyBytes: fc.nat({ max: 40 }) }),
    );
    fc.assert(
      fc.property(replies, fc.integer({ min: 1, max: 70 }), (expected, chunkSize) => {
        const stream = Buffer.concat(expected.map(reply));
        const scanner = new ReplyScanner();
        let count = 0;
        for (let offset = 0; offset < stream.length; offset += chunkSize)
          count += scanner.push(stream.subarray(offset, offset + chunkSize));
        expect([count, scanner.errors]).toEqual([
          expected.length,
          expected.filter(({ errorCode }) => errorCode !== 0).length,
        ]);
      }),
    );
  });
});
