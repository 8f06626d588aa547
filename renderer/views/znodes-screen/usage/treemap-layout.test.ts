import { expect, it } from 'vitest';
import { layOutTreemap } from './treemap-layout.ts';

it('fills the area without overlap, in proportion to the sizes', () => {
  const sizes = [6, 6, 4, 3, 2, 2, 1];
  const tiles = layOutTreemap(sizes, { left: 0, top: 0, width: 6, height: 4 });
  const overlap = (from: number, length: number, otherFrom: number, otherLength: number) =>
    Math.max(0, Math.min(from + length, otherFrom + otherLength) - Math.max(from, otherFrom));
  for (const [index, { left, top, width, height }] of tiles.entries()) {
    expect(overlap(left, width, 0, 6) * overlap(top, height, 0, 4)).toBeCloseTo(sizes[index] ?? 0);
    expect(Math.max(width / height, height / width)).toBeLessThan(3);
    for (const other of tiles.slice(0, index))
      expect(
        overlap(left, width, other.left, other.width) * overlap(top, height, other.top, other.height),
      ).toBeCloseTo(0);
  }
});
