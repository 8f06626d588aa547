import { expect, it } from 'vitest';
import { base64 } from './base64.ts';

it("matches Node's base64 encoding for every input length", () => {
  for (let length = 0; length < 20; length += 1) {
    const bytes = Uint8Array.from({ length }, (_, i) => (i * 97 + length) % 256);
    expect(base64(bytes)).toBe(Buffer.from(bytes).toString('base64'));
  }
});
