/** Decides whether the workload's clients are failing, which can happen while every member is healthy. */
import type { WorkloadSecond, WorkloadView } from './workload.ts';

/** Failures in a single second, as in a leader change, do not count. */
const failingSecondsMin = 2;
const windowSeconds = 5;

export function areClientsFailing({ state, seconds }: Pick<WorkloadView, 'state' | 'seconds'>): boolean {
  return state === 'running' && seconds.slice(-windowSeconds).filter(hasFailures).length >= failingSecondsMin;
}

function hasFailures({ writes, reads, probe }: WorkloadSecond): boolean {
  // Requests that are still waiting for their deadline are not counted anywhere.
  const isStalled = probe === 'bad' && writes.ok + reads.ok === 0;
  return isStalled || writes.failed + writes.unknown + reads.failed + reads.unknown > 0;
}
