/**
 * A store for replay. It overrides the clock, ensemble and workload with recorded values and passes all other
 * state through.
 */
import type { AppState } from '../state.ts';
import type { Store } from '../store.ts';

export type RecordedState = Pick<AppState, 'nowMs' | 'ensemble' | 'workload'>;

/** Recorded data must not appear stale when the live connection is lost. */
const connection = { kind: 'connected', instance: '', dataFolder: '' } as const;

export function createReplayStore(live: Store, recorded: RecordedState): Store {
  let cached: { readonly live: AppState; readonly state: AppState } | null = null;
  return {
    ...live,
    getState() {
      const liveState = live.getState();
      if (cached?.live !== liveState)
        cached = { live: liveState, state: { ...liveState, ...recorded, connection } };
      return cached.state;
    },
  };
}
