/** The squarified treemap layout of Bruls, Huizing and van Wijk. */

export interface Rectangle {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** Divides `area` in proportion to the positive `sizes`. The rectangles are closest to squares if the sizes descend. */
export function layOutTreemap(sizes: readonly number[], area: Rectangle): Rectangle[] {
  const scale = (area.width * area.height) / sum(sizes);
  const areas = sizes.map((size) => size * scale);
  const placed: Rectangle[] = [];
  let { left, top, width, height } = area;
  while (placed.length < areas.length) {
    const isColumn = width >= height;
    const side = isColumn ? height : width;
    const start = placed.length;
    let end = start + 1;
    const ratioUpTo = (index: number) => worstRatio(areas.slice(start, index), side);
    while (end < areas.length && ratioUpTo(end + 1) <= ratioUpTo(end)) end += 1;
    const row = areas.slice(start, end);
    const thickness = sum(row) / side;
    let offset = 0;
    for (const length of row.map((size) => size / thickness)) {
      placed.push(
        isColumn
          ? { left, top: top + offset, width: thickness, height: length }
          : { left: left + offset, top, width: length, height: thickness },
      );
      offset += length;
    }
    if (isColumn) [left, width] = [left + thickness, width - thickness];
    else [top, height] = [top + thickness, height - thickness];
  }
  return placed;
}

/** The highest aspect ratio in a row of these areas along a side. */
function worstRatio(areas: readonly number[], side: number): number {
  const squaredThickness = (sum(areas) / side) ** 2;
  return Math.max(Math.max(...areas) / squaredThickness, squaredThickness / Math.min(...areas));
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
