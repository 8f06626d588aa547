import { describe, expect, it } from 'vitest';
import {
  computeRingLayout,
  labelOffset,
  labelSize,
  type Point,
  type RingLayout,
  ringPosition,
  termBox,
} from './ring-geometry.ts';

interface Box {
  readonly what: string;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

const rem = 16;
/** Diagram sizes from a 480 px window up to a wall display. */
const sizes = [
  { width: 440, height: 320 },
  { width: 600, height: 230 },
  { width: 600, height: 300 },
  { width: 640, height: 420 },
  { width: 1_000, height: 460 },
  { width: 1_300, height: 700 },
  { width: 2_400, height: 1_300 },
];
const counts = [1, 2, 3, 4, 5, 6, 7];
const cases = [
  ...sizes.flatMap((size) => counts.map((members) => ({ ...size, members }))),
  // The lowest ring of the Overview at 1280×720.
  ...counts.map((members) => ({ width: 615, height: members > 5 ? 224 : 176, members })),
];

function boxAround({ x, y }: Point, half: Point, what: string): Box {
  return { what, left: x - half.x, right: x + half.x, top: y - half.y, bottom: y + half.y };
}

/** Bounding boxes of the discs, member labels and term. */
function boxesOf(layout: RingLayout, members: number): readonly Box[] {
  const positions = Array.from({ length: members }, (_, index) => ringPosition(layout, index, members));
  const discs = positions.map((position, index) =>
    boxAround(position, { x: layout.radius, y: layout.radius }, `disc ${index + 1}`),
  );
  const labels = positions.map((position, index): Box => {
    const { x, y, anchor } = labelOffset(layout, position);
    const size = labelSize[layout.labels];
    const width = size.width * rem;
    const start = position.x + x - (anchor === 'end' ? width : anchor === 'middle' ? width / 2 : 0);
    const top = position.y + y - 0.7 * rem;
    return {
      what: `label ${index + 1}`,
      left: start,
      right: start + width,
      top,
      bottom: top + (size.height - 0.75) * rem,
    };
  });
  const term =
    layout.termPosition === 'centre'
      ? boxAround(layout.centre, { x: termBox.width * rem * 0.9, y: termBox.height * rem * 0.9 }, 'term')
      : { what: 'term', left: 0, right: 6 * rem, top: 0, bottom: 1.5 * rem };
  return [...discs, ...labels, term];
}

function overlaps(box: Box, other: Box): boolean {
  return box.left < other.right && other.left < box.right && box.top < other.bottom && other.top < box.bottom;
}

describe('ring layout', () => {
  it.each(cases)('fits $members members in $width × $height without overlap or clipping', (size) => {
    const layout = computeRingLayout({ ...size, rem });
    const boxes = boxesOf(layout, size.members);
    const collisions = boxes.flatMap((box, index) =>
      boxes
        .slice(index + 1)
        .flatMap((other) => (overlaps(box, other) ? [`${box.what} × ${other.what}`] : [])),
    );
    const outside = boxes.filter(
      ({ left, right, top, bottom }) =>
        left < -1 || top < -1 || right > size.width + 1 || bottom > size.height + 1,
    );
    expect({ clashes: collisions, outside: outside.map(({ what }) => what) }).toEqual({
      clashes: [],
      outside: [],
    });
  });

  it('keeps the term label clear of all links', () => {
    for (const { width, height, members } of cases) {
      const layout = computeRingLayout({ width, height, rem, members });
      if (layout.termPosition === 'corner') continue;
      const positions = Array.from({ length: members }, (_, index) => ringPosition(layout, index, members));
      for (const [index, from] of positions.entries())
        for (const to of positions.slice(index + 1)) {
          const points = Array.from({ length: 200 }, (_, step) => ({
            x: from.x + ((to.x - from.x) * step) / 199,
            y: from.y + ((to.y - from.y) * step) / 199,
          }));
          const touched = points.filter(
            ({ x, y }) =>
              Math.abs(x - layout.centre.x) < termBox.width * rem * 0.7 &&
              Math.abs(y - layout.centre.y) < termBox.height * rem * 0.7,
          );
          expect(touched, `${members} members in ${width} × ${height}`).toEqual([]);
        }
    }
  });
});
