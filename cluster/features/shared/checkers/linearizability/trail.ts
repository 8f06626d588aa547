/** The linearization that led to a configuration, as a persistent linked list with the newest step first. */

export interface Trail {
  readonly operation: number;
  /** Index of the event at which this step was chosen. */
  readonly at: number;
  /** The write took effect unobserved, just before the most recent blind write in the trail. */
  readonly covered: boolean;
  readonly depth: number;
  readonly previous: Trail | null;
}

export function extendTrail(
  previous: Trail | null,
  step: { readonly operation: number; readonly at: number; readonly covered: boolean },
): Trail {
  const { operation, at, covered } = step;
  return { operation, at, covered, depth: previous === null ? 1 : previous.depth + 1, previous };
}

/** The operations in the order in which they took effect. */
export function orderOf(trail: Trail | null, isBlind: (operation: number) => boolean): readonly number[] {
  const steps: Trail[] = [];
  for (let step = trail; step !== null; step = step.previous) steps.push(step);
  const order: number[] = [];
  for (const { operation, covered } of steps.reverse()) {
    if (!covered) {
      order.push(operation);
      continue;
    }
    const cover = order.findLastIndex(isBlind);
    order.splice(Math.max(cover, 0), 0, operation);
  }
  return order;
}
