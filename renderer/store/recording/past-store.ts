/**
 * A store for replay. It overrides the clock, ensemble and workload with recorded values and passes all other
 * state through.
 */
import type { AppState } from '../state.ts';
import type { Store } from '../store.ts';

export type PastState = Pick<AppState, 'nowMs' | 'ensemble' | 'workload'>;

/** Recorded data must not appear stale when the live connection is lost. */
const connection = { kind: 'connected', instance: '', dataFolder: '' } as const;

export function pastStore(live: Store, past: PastState): Store {
  let seen: { readonly live: AppState; readonly state: AppState } | null = null;
  return {
    ...live,
    getState() {
      const now = live.getState();
      if (seen?.live !== now) seen = { live: now, state: { ...now, ...past, connection } };
      return seen.state;
    },
  };
}
