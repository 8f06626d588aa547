/** A workload profile: its znode layout and weighted client activities. */
import type { Activity } from '../activities/activity.ts';

export interface Profile {
  readonly name: string;
  /** Prefix of client names. */
  readonly client: string;
  /** Parent znodes to create under `/name`, in order. */
  readonly folders: readonly string[];
  readonly activities: (
    root: string,
    clients: number,
  ) => readonly { readonly weight: number; readonly activity: Activity }[];
}
