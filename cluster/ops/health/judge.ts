/** One concern of the ensemble's health: what it says about a scene, and what it has to remember for that. */
import type { HealthReason } from '../../api/health.ts';
import type { Scene } from './scene.ts';

/** Both functions depend on their input alone. */
export interface Judge<Memory> {
  readonly start: Memory;
  /** What is worth remembering after this scene. */
  remember(memory: Memory, scene: Scene): Memory;
  reasons(scene: Scene, memory: Memory): readonly HealthReason[];
}

/** A judge at work: with the memory of the ensemble that it looks at. */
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

/** Takes no memory: the scene says it all. */
export function atSight(reasons: (scene: Scene) => readonly HealthReason[]): Seat {
  return { look: () => undefined, reasons };
}
