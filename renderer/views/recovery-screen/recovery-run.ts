/** Derives the progress of a forced recovery or rebuild from the events, so that it survives a reload. */
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';

export type RunState = 'none' | 'stopping' | 'writing' | 'leading' | 'finished' | 'failed';

export interface RecoveryRun {
  readonly state: RunState;
  readonly atMs: number;
  /** The survivor, if any. */
  readonly member: number | null;
  readonly facts: EnsembleEvent['facts'];
}

const noRun: RecoveryRun = { state: 'none', atMs: 0, member: null, facts: {} };

export function isInProgress({ state }: RecoveryRun): boolean {
  return state === 'stopping' || state === 'writing' || state === 'leading';
}

export function lastRecovery(events: readonly EnsembleEvent[]): RecoveryRun {
  const event = events.findLast(({ kind }) => kind.startsWith('recovery'));
  if (event === undefined) return noRun;
  const { atMs, member, facts } = event;
  return { state: forcedState(event), atMs, member, facts };
}

function forcedState({ kind, facts }: EnsembleEvent): RunState {
  if (kind === 'recoveryFinished') return 'finished';
  if (kind === 'recoveryFailed') return 'failed';
  if (kind === 'recoveryStep') return facts['step'] === 'written' ? 'leading' : 'writing';
  return 'stopping';
}

export function lastRebuild(events: readonly EnsembleEvent[]): RecoveryRun {
  const event = events.findLast(({ kind }) => kind.startsWith('rebuild'));
  if (event === undefined) return noRun;
  const states = {
    rebuildFinished: 'finished',
    rebuildFailed: 'failed',
  } as const;
  const state =
    event.kind === 'rebuildFinished' || event.kind === 'rebuildFailed' ? states[event.kind] : 'writing';
  return { state, atMs: event.atMs, member: event.member, facts: event.facts };
}
