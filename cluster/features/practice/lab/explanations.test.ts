/** Checks the explanations of random histories against the members' states and replies. */
// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { seededRandom } from '#engine/consensus/testing/random.ts';
import { termOf } from '#engine/observation/observed-step.ts';
import { messageFields, messageLabel } from './message-format.ts';
import { commonText, paxosText, raftText } from './messages/explanations.en.ts';
import type { Action, AlgorithmName, LabEvent } from './model.ts';
import { World } from './world.ts';

function randomWorld(algorithm: AlgorithmName, seed: number): World {
  const random = seededRandom(seed);
  const world = new World({ algorithm, size: seed % 2 === 0 ? 3 : 5 });
  while (!world.isFull) {
    const member = 1 + random(world.setup.size);
    const id = world.inFlight.at(-1 - random(Math.max(1, world.inFlight.length)))?.id ?? 0;
    const weighted: readonly (readonly [number, Action])[] = [
      [40, { kind: 'deliver', id }],
      [6, { kind: 'drop', id }],
      [3, { kind: 'duplicate', id }],
      [1, { kind: 'delay', id }],
      [2, { kind: 'electionTimeout', member }],
      [6, { kind: 'heartbeatTimeout', member }],
      [10, { kind: 'propose', member }],
      [1, { kind: 'crash', member }],
      [8, { kind: 'restart', member }],
    ];
    const actions = weighted.flatMap(([weight, action]) => Array<Action>(weight).fill(action));
    const action = actions[random(actions.length)];
    if (action !== undefined && world.whyUnavailable(action) === null) world.apply(action);
  }
  return world;
}

type Claim = (event: LabEvent, values: Readonly<Record<string, number>>, world: World) => boolean;

const replied = ({ sent }: LabEvent, kind: string) => sent.some(({ message }) => message.kind === kind);
const termIn = ({ envelope }: LabEvent) => (envelope === null ? Number.NaN : termOf(envelope.message));
const refuses = ({ sent }: LabEvent) =>
  sent.some(({ message }) =>
    message.kind === 'requestVoteReply'
      ? message.verdict === 'refused'
      : ['staleTerm', 'outOfOrder', 'appendRejected'].includes(message.kind),
  );
const stores: Claim = ({ before, after }) => before.log !== after.log;

/** The members whose replies of this kind reached the event's member in its term, and that member itself. */
function supporters(event: LabEvent, world: World): number {
  const senders = world.events.slice(0, event.number).flatMap(({ action, envelope, after }) => {
    if (action.kind !== 'deliver' || envelope?.to !== event.after.id || after.role === 'crashed') return [];
    const { message, from } = envelope;
    const isSupport = message.kind === 'promise' || ('verdict' in message && message.verdict === 'granted');
    return isSupport && termOf(message) === event.after.term ? from : [];
  });
  return new Set(senders).size + 1;
}

/** Each sentence's claim, checked without the code that selected the sentence. */
const claims: Readonly<Record<string, Claim>> = {
  staleRequest: (event, { current }) => termIn(event) < event.before.term && current === event.before.term,
  staleReply: (event) => termIn(event) < event.before.term,
  preempted: (event) => termIn(event) > event.before.term && event.after.role === 'follower',
  knownTerm: (event) => termIn(event) === event.before.term,
  promised: (event) => event.after.term > event.before.term && replied(event, 'promise'),
  promisedAgain: (event) => event.after.term === event.before.term && replied(event, 'promise'),
  reportsNothing: ({ after }) => after.log.length === 0,
  reportsValues: ({ after }, { ballot, slot }) =>
    after.log.length === slot && after.log.at(-1)?.term === ballot,
  adopted: ({ after, before }, { ballot }) =>
    after.log.at(-2)?.term === ballot && after.log.at(-2) !== before.log.at(-1),
  keptOwn: ({ after, before }) => after.log.at(-2) === before.log.at(-1),
  nothingToAdopt: ({ after }) => after.log.length === 1,
  voteGranted: ({ after, envelope }) => after.votedFor === envelope?.from,
  voted: ({ before, envelope }, { votedFor }) => before.votedFor === votedFor && votedFor !== envelope?.from,
  votedForSelf: ({ before }) => before.votedFor === before.id,
  logBehind: (_, { ownTerm = 0, ownIndex = 0, lastTerm = 0, lastIndex = 0 }) =>
    ownTerm > lastTerm || (ownTerm === lastTerm && ownIndex > lastIndex),
  counted: (event, { votes = 0, majority = 0 }, world) =>
    votes === supporters(event, world) && votes < majority,
  won: (event, { votes = 0 }, world) => votes === supporters(event, world) && votes * 2 > world.setup.size,
  noOp: ({ after }, { index }) => after.log.length === index && after.log.at(-1)?.kind === 'noop',
  stored: stores,
  storedFirst: stores,
  nothingNew: (...facts) => !stores(...facts),
  missing: ({ before }, { index = 0 }) => before.log.length < index,
  conflict: ({ before }, { index = 0, term }) => before.log[index - 1]?.term !== term,
  majorityReached: ({ after }, { index = 0 }) =>
    after.commit === index && after.log[index - 1]?.term === after.term,
  noMajority: ({ before, after }, { votes = 0, majority = 0 }) =>
    votes < majority && before.commit === after.commit,
  earlierTerm: ({ after }, { index = 0 }, { members }) =>
    after.commit < index &&
    (after.log[index - 1]?.term ?? after.term) < after.term &&
    members.filter(({ log }) => log.length >= index).length * 2 > members.length,
  // A later leader can still adopt the entry from another member, so only earlier events count.
  replaced: (event, _, { events }) => {
    const first = event.before.log.find((entry, i) => entry.term !== event.after.log[i]?.term);
    const earlier = events.slice(0, events.indexOf(event) + 1);
    return (
      first !== undefined && !earlier.some(({ after }) => after.log.slice(0, after.commit).includes(first))
    );
  },
  noticeAhead: ({ after }, { index = 0 }) => after.commit < index,
  nothingToResend: (event) => !replied(event, 'accept') && !replied(event, 'appendEntries'),
};

describe.each(['paxos', 'raft'] as const)('random %s histories', (algorithm) => {
  const worlds = Array.from({ length: 100 }, (_, seed) => randomWorld(algorithm, seed + 1));
  const events = worlds.flatMap((world) => world.events);
  const names = ({ sentences }: LabEvent) => sentences.map(({ key }) => key.split('.')[1] ?? '');
  const failing = (isWrong: (event: LabEvent) => boolean) => events.filter(isWrong).slice(0, 1);

  it('say "rejected" exactly when the recipient replies with a rejection', () => {
    expect(failing((event) => (event.outcome === 'rejected') !== refuses(event))).toEqual([]);
  });

  it('say "ignored" or "lost" only if nothing changes and nothing is sent', () => {
    const hasEffect = ({ before, after, sent }: LabEvent) =>
      sent.length > 0 || JSON.stringify(before) !== JSON.stringify(after);
    expect(failing((event) => ['ignored', 'lost'].includes(event.outcome ?? '') && hasEffect(event))).toEqual(
      [],
    );
  });

  it('make only true claims', () => {
    const wrong = worlds.flatMap((world) =>
      world.events.flatMap((event) =>
        event.sentences.filter(({ key, params }) => {
          const values = Object.fromEntries(
            Object.entries(params).map(([name, value]) => [name, Number(value)]),
          );
          return claims[key.split('.')[1] ?? '']?.(event, values, world) === false;
        }),
      ),
    );
    expect(wrong.slice(0, 3).map(String)).toEqual([]);
  });

  it('mention every change that a message makes to a term, a log or a commit index', () => {
    const omits = (event: LabEvent, ...expected: string[]) =>
      !names(event).some((name) => expected.includes(name));
    const isIncomplete = (event: LabEvent) =>
      (event.after.term !== event.before.term && omits(event, 'termRaised', 'promised')) ||
      (event.after.log !== event.before.log && omits(event, 'stored', 'storedFirst', 'noOp')) ||
      (event.after.commit !== event.before.commit && omits(event, 'learned'));
    expect(failing((event) => event.envelope !== null && isIncomplete(event))).toEqual([]);
  });

  it('use only the terms of their algorithm, and fill in every parameter', () => {
    const foreign =
      algorithm === 'paxos' ? /term|commit|index|vote|candidate|entr(y|ies)/i : /ballot|slot|chosen|promise/i;
    const textOf = ({ sentences, envelope }: LabEvent) =>
      [
        ...sentences,
        ...(envelope === null
          ? []
          : [messageLabel(algorithm, envelope.message), ...messageFields(algorithm, envelope.message)]),
      ].join(' ');
    expect(
      failing((event) => foreign.test(textOf(event)) || /undefined|null|NaN|object/.test(textOf(event))),
    ).toEqual([]);
  });

  it('reach every explanation', () => {
    const used = new Set(events.flatMap(names));
    const notEvents = /^(historyFull|noMessage|noHeartbeat|is[A-Z].*)$/;
    const all = Object.keys({ ...commonText, ...(algorithm === 'paxos' ? paxosText : raftText) });
    expect(all.filter((name) => !used.has(name) && !notEvents.test(name))).toEqual([]);
  });

  it('are reproduced by replaying their actions', () => {
    for (const { setup, actions, events } of worlds.slice(0, 3))
      expect(new World(setup, actions).events).toEqual(events);
  });
});
