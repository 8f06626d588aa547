/** Checks safety under random faults, and liveness after they are healed. */
// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { memberIdentities } from '#base/membership.ts';
import { paxosEngine } from '#engine/paxos/engine.ts';
import { raftEngine } from '#engine/raft/engine.ts';
import type { EngineDefinition } from './engine.ts';
import { Chaos } from './testing/chaos.ts';
import { Ensemble } from './testing/ensemble.ts';
import { seededRandom } from './testing/random.ts';

const phasesPerSeed = 40;
/** Short timeouts cause many elections. */
const timing = { heartbeatTicks: 2, electionTicksMin: 6, electionTicksMax: 12, fastCampaignTicksMax: 2 };
const seeds = Array.from({ length: 40 }, (_, i) => i + 1);
/** Enough to exercise every action that the last test lists. */
const sampleSeedMax = 8;
const definitions: Readonly<Record<string, EngineDefinition>> = { Raft: raftEngine, Paxos: paxosEngine };

describe.each(Object.entries(definitions))('%s', (_, definition) => {
  const counts = new Map<string, number>();

  for (const seed of seeds) {
    it(`stays safe and recovers with seed ${seed}`, {
      tags: seed > sampleSeedMax ? ['exhaustive'] : [],
    }, () => {
      const random = seededRandom(seed);
      const ensemble = new Ensemble({
        definition,
        size: 3 + random(3),
        random,
        preVote: random(4) === 0 ? 'off' : 'on',
        checkQuorum: random(4) === 0 ? 'off' : 'on',
        timing,
      });
      const chaos = new Chaos(ensemble, random);
      for (let phase = 0; phase < phasesPerSeed; phase += 1) chaos.runPhase();
      for (const [action, count] of chaos.counts) counts.set(action, (counts.get(action) ?? 0) + count);
      chaos.heal();
      expect(checkLiveness(ensemble)).toBe('all members applied the last proposal');
      expect(chaos.violations).toEqual([]);
    });
  }

  it('exercises membership changes, transfers, snapshots and log damage', () => {
    const covered = Object.fromEntries([...counts].sort());
    for (const action of [
      'addLearner',
      'promote',
      'remove',
      'transfer',
      'installed',
      'damage point',
      'damage unknown',
    ])
      expect(covered).toHaveProperty(action);
  });
});

function checkLiveness(ensemble: Ensemble): string {
  const { leader } = ensemble;
  if (leader === null) return 'no leader';
  const proposal = { kind: 'proposed', payloads: [new Uint8Array([1])] } as const;
  const { refused } = ensemble.step(leader, proposal);
  if (refused !== null) return `refused: ${refused}`;
  ensemble.run(30);
  ensemble.compareLogs();
  const { last, membership } = ensemble.engine(leader).status();
  const behind = memberIdentities(membership).filter(
    ({ id }) => ensemble.member(id).applied.at(-1)?.index !== last,
  );
  if (behind.length > 0) return `behind: ${behind.map(({ id }) => id).join(' ')}`;
  return 'all members applied the last proposal';
}
