// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeUtf8, encodeUtf8 } from './utf8.ts';

describe('UTF-8 codec', () => {
  it('matches TextDecoder regardless of the cache contents', () => {
    // Many short strings over a small alphabet cause cache hits and collisions.
    const bytes = fc.uint8Array({ maxLength: 60 });
    const letters = fc
      .array(fc.constantFrom(0x2f, 0x61, 0x62, 0), { maxLength: 6 })
      .map((units) => Uint8Array.from(units));
    fc.assert(
      fc.property(fc.array(fc.oneof(bytes, letters), { minLength: 20, maxLength: 60 }), (texts) => {
        for (const text of [...texts, ...texts]) {
          expect(decodeUtf8(text)).toBe(new TextDecoder().decode(text));
        }
      }),
    );
  });

  it('round-trips text', () => {
    for (const text of ['', '/', '/a/b', 'é', '/naïve/☃', 'x'.repeat(100)]) {
      expect(decodeUtf8(encodeUtf8(text))).toBe(text);
    }
  });
});
