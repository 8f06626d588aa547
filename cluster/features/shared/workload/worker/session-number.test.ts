// @module-tag slow-file
import { expect, it } from 'vitest';
import { sessionNumber } from './session-number.ts';

it('distinguishes Apache sessions that differ only in the counter or the server ID', () => {
  const numbers = [0x0100_0a1b_2c3d_0000n, 0x0100_0a1b_2c3d_0001n, 0xff00_0a1b_2c3d_0000n].map(sessionNumber);
  expect(new Set(numbers).size).toBe(3);
  expect(numbers.every(Number.isSafeInteger)).toBe(true);
});

it('keeps an ID that is a safe integer', () => {
  expect(sessionNumber(0x1_0000_002an)).toBe(0x1_0000_002a);
});
