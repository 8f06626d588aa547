/** Muster's default Raft timing in 10 ms ticks, shared by most tests. */
import type { RaftTiming } from '../state.ts';

export const testTiming: RaftTiming = {
  heartbeatTicks: 5,
  electionTicksMin: 25,
  electionTicksMax: 50,
  fastCampaignTicksMax: 2,
};
