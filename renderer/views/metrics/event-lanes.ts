/** Arranges the annotations of the event strip in lanes, so that their labels do not overlap. */
import type { TimeRange } from '../../ui/chart-model.ts';
import type { Annotation } from './annotations.ts';

const minLabelWidthPx = 120;
const lanes = [0, 1, 2];

/** Faults and member outages are placed first, so that a series of elections cannot hide their cause. */
const placementOrder: Readonly<Record<Annotation['kind'], number>> = {
  fault: 0,
  down: 0,
  leaderless: 1,
  instant: 1,
};

interface Placed {
  readonly annotation: Annotation;
  readonly left: number;
  readonly width: number;
  readonly lane: number;
}

/** Puts each annotation in the first free lane and counts those that do not fit. The result is in time order. */
export function assignLanes(
  annotations: readonly Annotation[],
  { range, width }: { readonly range: TimeRange; readonly width: number },
): { readonly placed: readonly Placed[]; readonly hidden: number } {
  const { fromMs, toMs } = range;
  const inRange = annotations
    .filter((item) => item.fromMs <= toMs && (item.toMs ?? toMs) >= fromMs)
    .sort((a, b) => placementOrder[a.kind] - placementOrder[b.kind]);
  const toPixels = (ms: number) =>
    ((Math.min(toMs, Math.max(fromMs, ms)) - fromMs) / (toMs - fromMs)) * width;
  const placed: Placed[] = [];
  for (const annotation of inRange) {
    const length = Math.max(minLabelWidthPx, toPixels(annotation.toMs ?? toMs) - toPixels(annotation.fromMs));
    const left = Math.max(0, Math.min(toPixels(annotation.fromMs), width - minLabelWidthPx));
    const overlapping = placed.filter(
      (other) => other.left <= left + length && left <= other.left + other.width,
    );
    const lane = lanes.find((candidate) => overlapping.every((other) => other.lane !== candidate));
    if (lane !== undefined) placed.push({ annotation, left, width: Math.min(length, width - left), lane });
  }
  placed.sort((a, b) => a.annotation.fromMs - b.annotation.fromMs);
  return { placed, hidden: inRange.length - placed.length };
}
