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
      fc.property(replies, fc.integer({ min: 1, max: 70 }), (wanted, cut) => {
        const stream = Buffer.concat(wanted.map(reply));
        const scanner = new ReplyScanner();
        let count = 0;
        for (let at = 0; at < stream.length; at += cut) count += scanner.push(stream.subarray(at, at + cut));
        expect([count, scanner.errors]).toEqual([
          wanted.length,
          wanted.filter(({ errorCode }) => errorCode !== 0).length,
        ]);
      }),
    );
  });
});
