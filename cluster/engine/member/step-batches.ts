/** Timestamps the recorded steps and sends them in batches, so that sending does not delay an election. */
import type { ObservedStep, RecordedStep } from '../observation/observed-step.ts';
import { machineMonotonicMs, stepsPerMessageMax } from './protocol/member-messages.ts';

const batchMs = 20;

/** Steps beyond the limit of one batch are dropped. */
export function batchSteps(send: (steps: RecordedStep[]) => void): (step: ObservedStep) => void {
  const batch: RecordedStep[] = [];
  return (step) => {
    if (batch.length === 0) setTimeout(() => send(batch.splice(0)), batchMs).unref();
    if (batch.length < stepsPerMessageMax) batch.push({ ...step, monotonicMs: machineMonotonicMs() });
  };
}
