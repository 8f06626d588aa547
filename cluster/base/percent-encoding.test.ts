// @module-tag sampled
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodePercent, storedOffset } from './percent-encoding.ts';

const text = fc.string({ unit: fc.constantFrom('a', '/', ':', '%', ' ', '4', '1', 'é', '订', '😀') });

it('decodes every part of a name, and finds its stored position', () => {
  fc.assert(
    fc.property(text, text, (start, rest) => {
      const stored = encodeURIComponent(start + rest);
      expect(decodePercent(stored)).toBe(start + rest);
      expect(storedOffset(stored, start.length)).toBe(encodeURIComponent(start).length);
    }),
  );
});

it('keeps stray signs, invalid sequences and invisible characters', () => {
  expect(decodePercent('100%-%zz-%C0%80-%FF-%1B-%E2%80%AE-%3a')).toBe('100%-%zz-%C0%80-%FF-%1B-%E2%80%AE-:');
});
