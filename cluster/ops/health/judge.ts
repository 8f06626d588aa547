/** Interfaces for health rules. Each rule detects one class of problem. */
import type { HealthReason } from '../../api/health.ts';
import type { Scene } from './scene.ts';

/** Both functions must be pure. */
export interface Judge<Memory> {
  readonly start: Memory;
  remember(memory: Memory, scene: Scene): Memory;
  reasons(scene: Scene, memory: Memory): readonly HealthReason[];
}

/** A rule together with its state for one ensemble. */
export interface Seat {
  look(scene: Scene): void;
  reasons(scene: Scene): readonly HealthReason[];
}

export function seated<Memory>(judge: Judge<Memory>): Seat {
  let memory = judge.start;
  return {
    look: (scene) => {
      memory = judge.remember(memory, scene);
    },
    reasons: (scene) => judge.reasons(scene, memory),
  };
}

export function atSight(reasons: (scene: Scene) => readonly HealthReason[]): Seat {
  return { look: () => undefined, reasons };
}
