/** Structural sharing, so that components can skip rendering data that has not changed. */

/** Returns a value equal to `after` that reuses the unchanged parts of `before`. */
export function share<Value>(before: unknown, after: Value): Value {
  if (Object.is(before, after)) return after;
  if (Array.isArray(after)) return Array.isArray(before) ? shareList(before, after) : after;
  if (!isRecord(before) || !isRecord(after)) return after;
  const parts = Object.entries(after).map(([key, value]) => [key, share(before[key], value)] as const);
  const same =
    parts.length === Object.keys(before).length &&
    parts.every(([key, value]) => Object.hasOwn(before, key) && Object.is(value, before[key]));
  // Both results are deeply equal to `after`, so the cast is safe.
  return (same ? before : Object.fromEntries(parts)) as Value;
}

function shareList<Value>(before: readonly unknown[], after: Value & readonly unknown[]): Value {
  const next = after.map((value, at) => share(before[at], value));
  const same = before.length === next.length && next.every((value, at) => Object.is(value, before[at]));
  return (same ? before : next) as Value & readonly unknown[];
}

/** Plain objects only. Dates, typed arrays and maps are not traversed. */
function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}
