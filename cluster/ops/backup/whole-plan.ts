/**
 * The id of a plan to replace the whole tree: its source, and how many znodes that are there would go or say
 * something else. Clients write on while somebody looks at the plan, so it cannot name each of them.
 */

/** An id is good for up to so many times the znodes that were seen to go. */
const growthMax = 2;

export function wholePlanId(source: string, harmed: number): string {
  return `${source}-${harmed}`;
}

/** Whether who confirms by `seen` saw what `id` stands for, or about as much. */
export function confirmsWhole(seen: string, id: string): boolean {
  const [[source, harmed], [seenSource, seenHarmed]] = [id.split('-'), seen.split('-')];
  return source === seenSource && Number(harmed) <= growthMax * Number(seenHarmed);
}
