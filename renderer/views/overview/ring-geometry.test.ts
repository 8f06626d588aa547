import { describe, expect, it } from 'vitest';
import {
  labelPlace,
  labelSize,
  middleBox,
  type Point,
  ringPosition,
  type Stage,
  stageFor,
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
const rooms = [
  { width: 440, height: 320 },
  { width: 600, height: 230 },
  { width: 600, height: 300 },
  { width: 640, height: 420 },
  { width: 1_000, height: 460 },
  { width: 1_300, height: 700 },
  { width: 2_400, height: 1_300 },
];
const cases = rooms.flatMap((room) => [1, 2, 3, 4, 5, 6, 7].map((members) => ({ ...room, members })));

function around({ x, y }: Point, half: Point, what: string): Box {
  return { what, left: x - half.x, right: x + half.x, top: y - half.y, bottom: y + half.y };
}

/** Bounding boxes of the discs, member labels and term. */
function boxesOf(stage: Stage, members: number): readonly Box[] {
  const places = Array.from({ length: members }, (_, at) => ringPosition(stage, at, members));
  const discs = places.map((place, at) =>
    around(place, { x: stage.radius, y: stage.radius }, `disc ${at + 1}`),
  );
  const labels = places.map((place, at): Box => {
    const { x, y, anchor } = labelPlace(stage, place);
    const size = labelSize[stage.labels];
    const width = size.width * rem;
    const start = place.x + x - (anchor === 'end' ? width : anchor === 'middle' ? width / 2 : 0);
    const top = place.y + y - 0.7 * rem;
    return {
      what: `label ${at + 1}`,
      left: start,
      right: start + width,
      top,
      bottom: top + (size.height - 0.75) * rem,
    };
  });
  const term =
    stage.middle === 'centre'
      ? around(stage.centre, { x: middleBox.width * rem * 0.9, y: middleBox.height * rem * 0.9 }, 'term')
      : { what: 'term', left: 0, right: 6 * rem, top: 0, bottom: 1.5 * rem };
  return [...discs, ...labels, term];
}

function overlaps(one: Box, other: Box): boolean {
  return one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;
}

describe('ring layout', () => {
  it.each(cases)(
    'fits $members members in $width × $height without overlap or clipping',
    (room) => {
      const stage = stageFor({ ...room, rem });
      const boxes = boxesOf(stage, room.members);
      const clashes = boxes.flatMap((one, at) =>
        boxes.slice(at + 1).flatMap((other) => (overlaps(one, other) ? [`${one.what} × ${other.what}`] : [])),
      );
      const outside = boxes.filter(
        ({ left, right, top, bottom }) =>
          left < -1 || top < -1 || right > room.width + 1 || bottom > room.height + 1,
      );
      expect({ clashes, outside: outside.map(({ what }) => what) }).toEqual({ clashes: [], outside: [] });
    },
  );

  it('keeps the term label clear of all links', () => {
    for (const { width, height, members } of cases) {
      const stage = stageFor({ width, height, rem, members });
      if (stage.middle === 'corner') continue;
      const places = Array.from({ length: members }, (_, at) => ringPosition(stage, at, members));
      for (const [at, from] of places.entries())
        for (const to of places.slice(at + 1)) {
          const points = Array.from({ length: 200 }, (_, step) => ({
            x: from.x + ((to.x - from.x) * step) / 199,
            y: from.y + ((to.y - from.y) * step) / 199,
          }));
          const touched = points.filter(
            ({ x, y }) =>
              Math.abs(x - stage.centre.x) < middleBox.width * rem * 0.7 &&
              Math.abs(y - stage.centre.y) < middleBox.height * rem * 0.7,
          );
          expect(touched, `${members} members in ${width} × ${height}`).toEqual([]);
        }
    }
  });
});
