/** Returns at most `countMax` leading items without iterating to the end. */
export function take<Item>(items: Iterable<Item>, countMax: number): Item[] {
  const taken: Item[] = [];
  for (const item of items) {
    if (taken.length >= countMax) break;
    taken.push(item);
  }
  return taken;
}
