/** Checks the narration of recorded steps, under every fault of the consensus tests, against what the members did. */
// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import type { EngineDefinition } from '#engine/consensus/engine.ts';
import { Chaos } from '#engine/consensus/testing/chaos.ts';
import { Ensemble } from '#engine/consensus/testing/ensemble.ts';
import { seededRandom } from '#engine/consensus/testing/random.ts';
import { type ObservedStep, termOf } from '#engine/observation/observed-step.ts';
import { StepRecorder } from '#engine/observation/step-recorder.ts';
import { paxosEngine } from '#engine/paxos/engine.ts';
import { raftEngine } from '#engine/raft/engine.ts';
import type { LocalizedMessage } from '#i18n/message.ts';
import { explainStep } from './explain-step.ts';
import type { AlgorithmName } from './model.ts';

const definitions: Readonly<Record<AlgorithmName, EngineDefinition>> = {
  raft: raftEngine,
  paxos: paxosEngine,
};
const timing = { heartbeatTicks: 2, electionTicksMin: 6, electionTicksMax: 12, fastCampaignTicksMax: 2 };

function recordedSteps(algorithm: AlgorithmName, seed: number): readonly ObservedStep[] {
  const steps: ObservedStep[] = [];
  const random = seededRandom(seed);
  const ensemble = new Ensemble({
    definition: definitions[algorithm],
    size: 3 + random(3),
    random,
    preVote: seed % 4 === 0 ? 'off' : 'on',
    checkQuorum: 'on',
    timing,
    // The steps reach the supervisor as JSON.
    engineOptions: () => ({
      runStep: new StepRecorder((step) => steps.push(JSON.parse(JSON.stringify(step)))).step,
    }),
  });
  const chaos = new Chaos(ensemble, random);
  for (let phase = 0; phase < 15; phase += 1) chaos.runPhase();
  return steps;
}

type Claim = (step: ObservedStep, values: Readonly<Record<string, number>>) => boolean;

const sends = ({ sent }: ObservedStep, kind: string) => sent.some(({ message }) => message.kind === kind);
const grants = ({ sent }: ObservedStep) =>
  sent.some(({ message }) => 'verdict' in message && message.verdict === 'granted');
const campaigns: Claim = ({ member, before, after }, { term }) =>
  after.role === 'candidate' && after.term === term && after.term > before.term && after.votedFor === member;
const isLed: Claim = (step) => !grants(step) && !sends(step, 'promise') && step.before.leader !== null;

/** Each sentence's claim, checked without the code that selected the sentence. */
const claims: Readonly<Record<string, Claim>> = {
  leaderGone: ({ before }, { from }) => before.leader === from,
  followerGone: ({ before }) => before.role === 'leader',
  noMajority: ({ input, before, after }, { votes = 0, majority = 0 }) =>
    input.kind === 'received'
      ? before.commit === after.commit && votes < majority
      : after.role === 'follower',
  ineligible: ({ mayLead }) => !mayLead,
  doesNotCampaign: ({ sent, after }) => sent.length === 0 && after.leader === null,
  startsPreVote: (step) => sends(step, 'preVote') && step.after.term === step.before.term,
  startsElection: (step, values) => campaigns(step, values) && sends(step, 'requestVote'),
  startsPhase1: (step, values) => campaigns(step, values) && sends(step, 'prepare'),
  leadsAlone: ({ majority, after }) => majority === 1 && after.role === 'leader',
  preVoteGranted: grants,
  voteGranted: (step, { from }) => grants(step) && step.after.votedFor === from,
  preVoteWon: (_, { votes = 0 }) => votes > 1,
  preVoteCounted: ({ before, after }, { votes }) =>
    votes === before.supporters + 1 && after.role === 'preCandidate',
  tieBreak: ({ member, before }, { from = 0 }) => before.role === 'preCandidate' && member < from,
  hasLeader: isLed,
  repairing: (step) => step.evidence.isRepairing && !grants(step),
  logBehind: ({ before }, { lastTerm = 0, lastIndex = 0 }) =>
    before.lastTerm > lastTerm || (before.lastTerm === lastTerm && before.last > lastIndex),
  won: ({ after, majority }, { votes = 0, term }) =>
    after.role === 'leader' && after.term === term && votes >= majority,
  noOp: ({ added, after }, { index = 0 }) =>
    added.some((entry) => entry.index === index && entry.kind === 'noop') ||
    (added.at(-1)?.kind === 'membership' && index === after.last - 1),
  counted: (_, { votes = 0, majority = 0 }) => votes < majority,
  takesOver: ({ after }) => after.role !== 'follower',
  cannotTakeOver: ({ after }) => after.role !== 'candidate',
  staleRequest: ({ input, before }) => input.kind === 'received' && termOf(input.message) < before.term,
  stored: ({ before, after }) => after.last > before.last || after.lastTerm !== before.lastTerm,
  nothingNew: ({ before, after }) => after.last === before.last && after.lastTerm === before.lastTerm,
  missing: ({ before }, { index = 0 }) => before.last < index,
  majorityReached: ({ before, after }, { index }) => after.commit === index && after.commit > before.commit,
  persisted: ({ before, after }) => after.commit > before.commit,
  alreadyCommitted: ({ input, after }) =>
    input.kind === 'received' &&
    ('match' in input.message ? input.message.match : 'slot' in input.message ? input.message.slot : 0) <=
      after.commit,
};

describe.each(['raft', 'paxos'] as const)('the narration of %s under faults', (algorithm) => {
  const narrated = Array.from({ length: 12 }, (_, seed) => recordedSteps(algorithm, seed + 1))
    .flat()
    .map((step) => ({ step, row: explainStep(algorithm, step, null) }));
  const nameOf = ({ key }: LocalizedMessage) => key.split('.')[1] ?? '';
  const sentences = narrated.flatMap(({ step, row }) =>
    (row.sentences as readonly LocalizedMessage[]).map((sentence) => ({ step, sentence })),
  );

  it('makes only true claims', () => {
    const wrong = sentences.filter(({ step, sentence }) => {
      const values = Object.fromEntries(
        Object.entries(sentence.params).map(([name, value]) => [name, Number(value)]),
      );
      return claims[nameOf(sentence)]?.(step, values) === false;
    });
    const byKind = new Map(
      wrong.map(({ step, sentence }) => [sentence.key, `${sentence} ${JSON.stringify(step)}`]),
    );
    expect([...byKind.values()]).toEqual([]);
    expect(new Set(sentences.map(({ sentence }) => nameOf(sentence))).size).toBeGreaterThan(40);
  });

  it('says "ignored" only if the member keeps its state', () => {
    const changes = ({ before, after }: ObservedStep) =>
      before.term !== after.term || before.role !== after.role || before.last !== after.last;
    const wrong = narrated.filter(({ step, row }) => row.message?.status === 'ignored' && changes(step));
    expect(wrong.slice(0, 2).map(({ step, row }) => `${row.sentences} ${JSON.stringify(step)}`)).toEqual([]);
  });

  it('uses only the terms of its algorithm, and fills in every parameter', () => {
    const foreign =
      algorithm === 'paxos' ? /\bterm\b|commit|index|entr(y|ies)/i : /ballot|slot|chosen|promise/i;
    const wrong = sentences
      .map(({ sentence }) => String(sentence))
      .filter((text) => foreign.test(text) || /undefined|null|NaN/.test(text));
    expect(wrong.slice(0, 3)).toEqual([]);
  });
});
