import { expect, it } from 'vitest';
import { shortenLabel } from './distinct-label.ts';

it.each([
  [
    ['Session 0x200000037a', 'Session 0x200000037b'],
    ['Session 0x20…0037a', 'Session 0x20…0037b'],
  ],
  [
    ['orders-worker-17.eu-west.example', 'orders-worker-27.eu-west.example'],
    ['orders-w…ker-17.e…', 'orders-w…ker-27.e…'],
  ],
  [
    ['orders-worker-17.eu-west.example', 'Writes'],
    ['orders-worker-17.…', 'Writes'],
  ],
])('keeps the part in which %j differ', (labels, shortened) => {
  expect(labels.map((label) => shortenLabel(label, labels, 18))).toEqual(shortened);
});
