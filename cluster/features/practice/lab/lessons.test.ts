/** Plays each lesson on the real cores and checks what the text of each step claims. */
// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { type LessonName, lessonNames, stepsOf } from './lessons.ts';
import { messageLabel } from './message-format.ts';
import type { Envelope } from './model.ts';
import { nameOf } from './values.ts';
import { World } from './world.ts';

/** Steps are numbered from 1, as on the screen. */
function play(name: LessonName, number: number) {
  const step = stepsOf(name)[number - 1];
  if (step === undefined) throw new Error(`${name} has no step ${number}`);
  const world = new World(step.setup, step.actions);
  const label = ({ from, to, message }: Envelope) =>
    `${from}>${to} ${messageLabel(step.setup.algorithm, message)}`;
  const events = world.events.slice(step.start);
  return {
    world,
    /** `role term log`, with `!` after each entry that the member knows to be committed. */
    members: () =>
      world.members.map(({ role, term, log, commit }) =>
        [
          role,
          term,
          ...log.map((entry) => `${nameOf(entry)}@${entry.term}${entry.index <= commit ? '!' : ''}`),
        ].join(' '),
      ),
    inFlight: world.inFlight.map(label),
    messages: events.flatMap(({ envelope, outcome }) =>
      envelope === null ? [] : `${label(envelope)} ${outcome}`,
    ),
    text: events.flatMap(({ sentences }) => sentences).join(' '),
  };
}

it.each(lessonNames)('opens %s with events in the diagram', (name) => {
  expect(play(name, 1).world.events).not.toEqual([]);
});

describe('electing a leader', () => {
  it('makes member 1 leader with two votes, and commits A', () => {
    expect(play('election', 1).inFlight).toEqual(['1>2 RequestVote(1)', '1>3 RequestVote(1)']);
    expect(play('election', 2).members()).toEqual(['leader 1 no-op@1', 'follower 1', 'follower 0']);
    expect(play('election', 3).members()[0]).toBe('leader 1 no-op@1! A@1!');
  });

  it('keeps A under the next leader, from which member 1 catches up', () => {
    expect(play('election', 4).members()[1]).toBe('leader 2 no-op@1! A@1! no-op@2!');
    expect(play('election', 5).members()[0]).toBe('follower 2 no-op@1! A@1! no-op@2!');
  });
});

describe('choosing one value', () => {
  it('makes member 1 leader of ballot 11 with two promises', () => {
    expect(play('one-value', 1).inFlight).toEqual(['1>2 Prepare(11)', '1>3 Prepare(11)']);
    expect(play('one-value', 2).members()).toEqual(['leader 11 no-op@11', 'follower 11', 'follower 0']);
    expect(play('one-value', 3).messages).toContain('3>1 Promise(11) ignored');
    expect(play('one-value', 3).world.members.map(({ commit }) => commit)).toEqual([1, 1, 1]);
  });

  it('chooses A in phase 2 alone, before any member knows it', () => {
    const { members, messages } = play('one-value', 4);
    expect(messages).toEqual(['1>2 Accept(11, [A]) processed']);
    expect(members()).toEqual([
      'leader 11 no-op@11! A@11',
      'follower 11 no-op@11! A@11',
      'follower 11 no-op@11!',
    ]);
    expect(play('one-value', 5).world.members.map(({ commit }) => commit)).toEqual([2, 2, 2]);
  });

  it('learns that A is chosen from member 3 if the reply of member 2 is dropped', () => {
    const { world, members } = play('one-value', 4);
    world.apply({ kind: 'drop', id: world.inFlight.find(({ from }) => from === 2)?.id ?? 0 });
    world.deliverAll();
    expect(members()[0]).toBe('leader 11 no-op@11! A@11!');
  });
});

describe('adopting an accepted value', () => {
  it('leaves A chosen, unknown to member 3', () => {
    expect(play('adoption', 1).members()[0]).toBe('leader 11 no-op@11!');
    expect(play('adoption', 2).members()).toEqual([
      'crashed 11 no-op@11 A@11',
      'follower 11 no-op@11! A@11',
      'follower 11 no-op@11!',
    ]);
  });

  it('proposes A again with its original ballot', () => {
    expect(play('adoption', 3).inFlight).toEqual(['2>3 Promise(23, [A])']);
    expect(play('adoption', 4).members()[2]).toBe('leader 23 no-op@11! A@11 no-op@23');
    expect(play('adoption', 4).text).toContain('must adopt the highest reported proposal, from ballot 11');
  });

  it('chooses B in slot 4, and member 1 catches up', () => {
    const { world, members } = play('adoption', 5);
    expect(members()[2]).toBe('leader 23 no-op@11! A@11! no-op@23! B@23!');
    world.apply({ kind: 'restart', member: 1 });
    world.apply({ kind: 'heartbeatTimeout', member: 3 });
    world.deliverAll();
    expect(members()[0]).toBe('follower 23 no-op@11! A@11! no-op@23! B@23!');
  });
});

describe('duelling proposers', () => {
  it('has two leaders, and rejects each in turn', () => {
    expect(play('duel', 1).inFlight).toEqual(['1>2 Accept(11, [no-op])']);
    expect(play('duel', 2).members()).toEqual(['leader 11 no-op@11', 'follower 13', 'leader 13 no-op@13']);
    expect(play('duel', 3).messages).toEqual([
      '1>2 Accept(11, [no-op]) rejected',
      '2>1 Reject(13) processed',
    ]);
    expect(play('duel', 3).members()[0]).toBe('follower 13 no-op@11');
    expect(play('duel', 4).messages).toContain('3>2 Accept(13, [no-op]) rejected');
    expect(play('duel', 4).members()).toEqual([
      'leader 21 no-op@11 no-op@21',
      'follower 21',
      'follower 21 no-op@13',
    ]);
  });

  it('completes ballot 21 and replaces the no-op of member 3', () => {
    expect(play('duel', 5).members()[2]).toBe('follower 21 no-op@11! no-op@21!');
  });
});

describe('a split vote', () => {
  it('elects no leader in term 1', () => {
    const votes = (step: number) => play('split-vote', step).world.members.map(({ votedFor }) => votedFor);
    expect(votes(2)).toEqual([1, null, null, 4, null]);
    expect(votes(3)).toEqual([1, 1, 4, 4, null]);
    const { world, members, messages, inFlight } = play('split-vote', 4);
    expect(messages.filter((line) => /RequestVote.* processed/.test(line))).toEqual([]);
    expect(inFlight).toEqual([]);
    expect(members()).toEqual(['candidate 1', 'follower 1', 'follower 1', 'candidate 1', 'crashed 0']);
    world.apply({ kind: 'restart', member: 5 });
    world.apply({ kind: 'electionTimeout', member: 5 });
    world.deliverAll();
    expect(members()[4]).toBe('candidate 1');
  });

  it('elects member 4 in term 2', () => {
    expect(play('split-vote', 5).members()).toEqual([
      'follower 2',
      'follower 2',
      'follower 1',
      'leader 2 no-op@2',
      'crashed 0',
    ]);
    expect(play('split-vote', 6).members()[3]).toBe('leader 2 no-op@2!');
  });
});

describe('figure 8', () => {
  const terms = (step: number) =>
    play('figure-8', step).world.members.map(({ log }) => log.map(({ term }) => term).join(''));

  it('does not commit an entry of an earlier term that a majority stores', () => {
    expect(terms(1)).toEqual(['2', '2', '2', '2', '2']);
    expect(terms(2)).toEqual(['22', '22', '2', '2', '2']);
    expect(terms(3)).toEqual(['22', '22', '2', '2', '23']);
    expect(terms(4)).toEqual(['224', '22', '2', '2', '23']);
    expect(terms(5)).toEqual(['224', '224', '22', '2', '23']);
    const { members, inFlight, text } = play('figure-8', 5);
    expect(members()[0]).toBe('leader 4 no-op@2 A@2 no-op@4');
    expect(inFlight).toEqual(['1>3 AppendEntries(4, [no-op])']);
    expect(text).toContain('A majority stores index 2, but it is from term 2, not the current term 4');
  });

  it('overwrites A in the first ending', () => {
    expect(terms(6)).toEqual(['224', '235', '235', '235', '235']);
    expect(play('figure-8', 6).members()[4]).toBe('leader 5 no-op@2! no-op@3! no-op@5!');
  });

  it('commits A in the second ending, after which member 5 cannot win', () => {
    expect(play('figure-8', 7).members()[0]).toBe('leader 4 no-op@2! A@2! no-op@4!');
    const { members, messages } = play('figure-8', 8);
    expect(messages.filter((line) => line.endsWith('rejected'))).toEqual([
      '5>2 RequestVote(5) rejected',
      '5>3 RequestVote(5) rejected',
    ]);
    expect(members()[4]).toBe('candidate 5 no-op@2 no-op@3');
  });
});

describe('the same leader crash', () => {
  it('starts from the same state under both algorithms', () => {
    const raft = ['crashed 1 no-op@1 A@1', 'follower 1 no-op@1! A@1!', 'follower 1 no-op@1!'];
    expect(play('leader-crash', 1).members()).toEqual(raft);
    expect(play('leader-crash', 4).members()).toEqual(raft.map((line) => line.replaceAll('1', '11')));
  });

  it('refuses the stale member under Raft', () => {
    expect(play('leader-crash', 2).text).toContain(
      'Member 2 refuses, because its log (last term 1, index 2)',
    );
    expect(play('leader-crash', 3).members().slice(1)).toEqual([
      'leader 3 no-op@1! A@1! no-op@3!',
      'follower 3 no-op@1! A@1! no-op@3!',
    ]);
  });

  it('lets the stale member lead under Paxos', () => {
    expect(play('leader-crash', 5).messages).toContain('2>3 Promise(23, [A]) processed');
    expect(play('leader-crash', 6).members()[2]).toBe('leader 23 no-op@11! A@11! no-op@23!');
  });
});
