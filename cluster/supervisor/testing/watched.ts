/** Runs a health rule over a simulated series of member reports and returns its findings. */
import type { HealthReason } from '../../api/health.ts';
import { type Judge, seated } from '../../ops/health/judge.ts';
import { type Seen, sceneOf } from '../../ops/health/scene.ts';
import { type SampleMember, sampleMembers, sampleSeen } from './sample-ensemble.ts';

const reportPeriodMs = 200;

/** `membersAt` returns the members' state at the given elapsed time. */
export function watched<Memory>(
  judge: Judge<Memory>,
  forMs: number,
  at: (afterMs: number) => readonly SampleMember[],
  changes: Partial<Seen> = {},
): readonly HealthReason[] {
  const seat = seated(judge);
  const beganMs = 5_000_000;
  const sceneAt = (afterMs: number) => {
    const nowMs = beganMs + afterMs;
    return sceneOf(sampleSeen(sampleMembers(at(afterMs), nowMs), changes), nowMs);
  };
  for (let afterMs = 0; afterMs <= forMs; afterMs += reportPeriodMs) seat.look(sceneAt(afterMs));
  return seat.reasons(sceneAt(forMs));
}
