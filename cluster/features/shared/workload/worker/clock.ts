/** A monotonic wall clock. It follows forward jumps of the system clock, such as after sleep. */

const jumpMinMs = 1_000;
let originMs = performance.timeOrigin;

export function steadyWallMs(): number {
  const systemOriginMs = Date.now() - performance.now();
  if (systemOriginMs - originMs > jumpMinMs) originMs = systemOriginMs;
  return originMs + performance.now();
}
