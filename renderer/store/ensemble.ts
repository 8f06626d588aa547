/** The latest ensemble view and the most recent leader change. */
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { Action } from './action.ts';
import { hasSameLeadership, leaderTerm } from './leader-term.ts';
import { share } from './share.ts';

export interface EnsembleState {
  /** Null until the first snapshot from this server instance. */
  readonly view: EnsembleView | null;
  readonly seenAtMs: number;
  /** When the leader or term last changed; null if no change has been observed. */
  readonly leaderChangedAtMs: number | null;
  /** The last leader and its term, also while there is none. */
  readonly leadership: string | null;
  readonly previousLeader: number | null;
}

export const initialEnsemble: EnsembleState = {
  view: null,
  seenAtMs: 0,
  leaderChangedAtMs: null,
  leadership: null,
  previousLeader: null,
};

export function reduceEnsemble(state: EnsembleState, action: Action): EnsembleState {
  if (action.kind !== 'ensemble.updated') return state;
  const { atMs } = action;
  const before = state.view;
  const ensemble = share(before, action.ensemble);
  const changed = before !== null && !hasSameLeadership(before, ensemble);
  const leadership =
    ensemble.leader === null ? state.leadership : `${ensemble.leader} ${leaderTerm(ensemble)}`;
  return {
    view: ensemble,
    seenAtMs: atMs,
    leadership,
    // A leader that only regains its quorum was not elected.
    leaderChangedAtMs: changed && leadership !== state.leadership ? atMs : state.leaderChangedAtMs,
    previousLeader: changed ? before.leader : state.previousLeader,
  };
}
