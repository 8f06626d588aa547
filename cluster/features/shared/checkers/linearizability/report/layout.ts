/** Lays out the timeline by event order. Timestamps would make the bars too uneven to read. */
import type { Counterexample, WindowOperation } from '../counterexample.ts';

export interface Lane {
  readonly process: string;
  /** Top edge of the lane's bars. */
  readonly y: number;
  readonly middle: number;
}

export interface Bar {
  readonly operation: WindowOperation;
  /** Index in the window. */
  readonly at: number;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly isOpen: boolean;
}

export interface Layout {
  readonly lanes: readonly Lane[];
  readonly bars: readonly Bar[];
  readonly width: number;
  readonly height: number;
}

const barHeight = 26;
const laneHeight = 58;
const margin = 24;
/** Pixels per character of a bar's label. */
const characterWidth = 7.2;
const stepWidth = 34;

export function layOut({ window }: Counterexample): Layout {
  const processes = [...new Set(window.map(({ process }) => process))];
  const lanes = processes.map((process, at) => {
    const y = margin + at * laneHeight + 14;
    return { process, y, middle: y + barHeight / 2 };
  });
  const xOf = positions(window);
  const width = Math.max(...xOf.values(), 0) + 2 * margin + stepWidth;
  const bars = window.map((operation, at) => {
    const lane = lanes[processes.indexOf(operation.process)];
    const x = xOf.get(operation.calledAt) ?? margin;
    const end = operation.returnedAt === null ? width : (xOf.get(operation.returnedAt) ?? width);
    const y = lane?.y ?? margin;
    return { operation, at, x, y, width: end - x, height: barHeight, isOpen: operation.returnedAt === null };
  });
  return { lanes, bars, width, height: margin + processes.length * laneHeight + margin };
}

/** Maps each event index to an x coordinate, leaving enough space for every bar's label. */
function positions(window: readonly WindowOperation[]): ReadonlyMap<number, number> {
  const callOf = new Map<number, WindowOperation>();
  const events = new Set<number>();
  for (const operation of window) {
    events.add(operation.calledAt);
    if (operation.returnedAt !== null) {
      events.add(operation.returnedAt);
      callOf.set(operation.returnedAt, operation);
    }
  }
  const coordinates = new Map<number, number>();
  let x = margin;
  for (const event of [...events].sort((a, b) => a - b)) {
    const ended = callOf.get(event);
    const textEnd =
      ended === undefined
        ? 0
        : (coordinates.get(ended.calledAt) ?? 0) + (ended.text.length + 5) * characterWidth + 12;
    x = Math.max(x + stepWidth, textEnd);
    coordinates.set(event, x);
  }
  return coordinates;
}
