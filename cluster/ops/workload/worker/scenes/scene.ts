/** A profile of the workload: whose world it is, and what its clients do there how often. */
import type { Activity } from '../activities/activity.ts';

export interface Scene {
  /** Of its part of the tree, below the root. */
  readonly name: string;
  /** What its clients are called, with a number each. */
  readonly client: string;
  /** Parents first. */
  readonly folders: readonly string[];
  readonly activities: (
    root: string,
    clients: number,
  ) => readonly { readonly weight: number; readonly activity: Activity }[];
}
