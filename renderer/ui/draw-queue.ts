/** Spreads chart redraws over several animation frames to avoid long tasks. */
import type { Stop } from '../../cluster/base/scope.ts';

const drawsPerFrame = 2;
const waiting = new Map<object, () => void>();

/** Replaces any pending draw for the same owner. */
export function scheduleDraw(owner: object, draw: () => void): Stop {
  if (waiting.size === 0) requestAnimationFrame(drawBatch);
  waiting.set(owner, draw);
  return () => waiting.delete(owner);
}

function drawBatch(): void {
  for (const [owner, draw] of [...waiting].slice(0, drawsPerFrame)) {
    waiting.delete(owner);
    draw();
  }
  if (waiting.size > 0) requestAnimationFrame(drawBatch);
}
