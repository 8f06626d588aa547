/** Creates a member's consensus engine from the ensemble's timing and settings. */

import { type Incarnation, memberId } from '#base/ids.ts';
import type { MemberConfiguration } from '#engine/member/protocol/member-messages.ts';
import type { ObservedStep } from '#engine/observation/observed-step.ts';
import { StepRecorder } from '#engine/observation/step-recorder.ts';
import type { TrafficObserver } from '#engine/observation/traffic-observer.ts';
import type { Consensus, RestoredLog } from '#engine/ports/consensus.ts';
import { createConsensus } from '#engine/replica/algorithms.ts';
import { createRandom } from '#engine/runtime/random.ts';
import { withLogChanges } from './log-changes.ts';

/** All consensus and session timeouts are measured in ticks of this length. */
export const tickMs = 10;
/** The maximum random delay before campaigning at startup or after the leader's process exits. */
const fastCampaignMaxMs = 30;

interface EngineParts {
  readonly incarnation: Incarnation;
  readonly restored: RestoredLog;
  /** Receives the steps of elections and recoveries. */
  readonly onStep: (step: ObservedStep) => void;
  readonly traffic: Pick<TrafficObserver, 'logChanged' | 'stages'>;
}

export function createEngine(
  { engine, member, timing, settings }: MemberConfiguration,
  { incarnation, restored, onStep, traffic }: EngineParts,
): Consensus {
  const random = createRandom();
  const { preVote, checkQuorum, elections } = settings;
  return createConsensus(engine, {
    id: memberId(member),
    incarnation,
    random: (limit) => random.below(limit),
    timing: {
      heartbeatTicks: ticks(timing.heartbeatMs),
      electionTicksMin: ticks(timing.electionMinMs),
      electionTicksMax: ticks(timing.electionMaxMs),
      fastCampaignTicksMax: ticks(fastCampaignMaxMs),
    },
    preVote,
    checkQuorum,
    elections,
    // Without pre-vote, an early campaign would disrupt a healthy leader.
    firstCampaign: preVote === 'on' ? 'soon' : 'afterTimeout',
    restored,
    runStep: traffic.stages.observe(withLogChanges(new StepRecorder(onStep).step, traffic.logChanged)),
  });
}

function ticks(durationMs: number): number {
  return Math.max(1, Math.round(durationMs / tickMs));
}
