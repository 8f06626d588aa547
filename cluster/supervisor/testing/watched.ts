/** Runs a health rule over a simulated series of member reports and returns its findings. */
import type { HealthReason } from '../../api/health.ts';
import { type Judge, seated } from '../../ops/health/judge.ts';
import { type Seen, sceneOf } from '../../ops/health/scene.ts';
import { type SampleMember, sampleMembers, sampleSeen } from './sample-ensemble.ts';

const reportPeriodMs = 200;

/** `membersAt` returns the members' state at the given elapsed time. */
export function watched<Memory>(
  rule: Judge<Memory>,
  durationMs: number,
  membersAt: (elapsedMs: number) => readonly SampleMember[],
  changes: Partial<Seen> = {},
): readonly HealthReason[] {
  const evaluator = seated(rule);
  const startMs = 5_000_000;
  const stateAt = (elapsedMs: number) => {
    const nowMs = startMs + elapsedMs;
    return sceneOf(sampleSeen(sampleMembers(membersAt(elapsedMs), nowMs), changes), nowMs);
  };
  for (let elapsedMs = 0; elapsedMs <= durationMs; elapsedMs += reportPeriodMs)
    evaluator.look(stateAt(elapsedMs));
  return evaluator.reasons(stateAt(durationMs));
}
