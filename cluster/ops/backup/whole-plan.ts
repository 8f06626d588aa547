/**
 * Plan IDs for full restores: the source and the number of znodes to be deleted or overwritten. The ID cannot
 * cover individual znodes, because clients keep writing while the operator reviews the plan.
 */

/** An ID stays valid until the number of affected znodes grows by more than this factor. */
const growthMax = 2;

export function wholePlanId(source: string, harmed: number): string {
  return `${source}-${harmed}`;
}

export function confirmsWhole(seen: string, id: string): boolean {
  const [[source, harmed], [seenSource, seenHarmed]] = [id.split('-'), seen.split('-')];
  return source === seenSource && Number(harmed) <= growthMax * Number(seenHarmed);
}
