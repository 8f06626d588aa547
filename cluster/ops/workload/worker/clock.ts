/** Wall time that never goes back. It follows the system clock forward, as after system sleep. */

const jumpMinMs = 1_000;
let originMs = performance.timeOrigin;

export function steadyWallMs(): number {
  const systemOriginMs = Date.now() - performance.now();
  if (systemOriginMs - originMs > jumpMinMs) originMs = systemOriginMs;
  return originMs + performance.now();
}
