// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type MemberSpan, severities } from '#api/history/timeline.ts';
import { describeCuts, type Network } from './link-cuts.ts';
import { type Evidence, openAccount } from './opening.ts';

const range = { fromMs: 1_000, toMs: 10_000 };
const idsUpTo = (count: number) => Array.from({ length: count }, (_, index) => index + 1);

/** Member 1 leads until the failure, which puts each member into its state. */
function evidenceOf(states: readonly MemberSpan['state'][], isStopped: boolean): Evidence {
  const write = { ...range, state: isStopped ? 'stopped' : 'acknowledged' } as const;
  return {
    range,
    members: states.map((state, index) => ({
      member: index + 1,
      spans: [
        {
          fromMs: 0,
          toMs: range.fromMs,
          state: index === 0 ? 'leader' : 'follower',
          term: 1,
          condition: null,
        },
        { ...range, state, term: null, condition: null },
      ],
    })),
    voters: [{ ...range, count: states.length, excluded: [] }],
    operations: [],
    networks: [],
    writes: [write],
    stops: isStopped ? [{ ...range, minMs: 9_000, maxMs: null, spans: [write] }] : [],
    consequences: [],
    cause: 'The cause.',
    isOver: false,
    remaining: [],
  };
}

/** `sides` has the group of each member. */
function split(sides: readonly number[]): Network {
  const members = idsUpTo(sides.length);
  const cuts = members.flatMap((from) =>
    members.flatMap((to) => (sides[from - 1] === sides[to - 1] ? [] : { from, to })),
  );
  return { members, cuts };
}

const linesOf = (evidence: Evidence) => {
  const { headline, reason, state } = openAccount(evidence);
  return [headline, reason, state].map(String);
};

describe('the opening of an account', () => {
  it('says what a lost majority has caused, and what remains to do', () => {
    expect(linesOf(evidenceOf(['paused', 'paused', 'electing', 'electing', 'paused'], true))).toEqual([
      'Writes have been stopped since members 1 (the leader), 2 and 5 became unavailable.',
      '3 of 5 members were paused, so no majority remained.',
      'Writes are still stopped. Members 1, 2 and 5 are still paused.',
    ]);
  });

  it('says why the loss of a follower has stopped nothing', () => {
    expect(linesOf(evidenceOf(['leader', 'down', 'follower'], false))).toEqual([
      'Writes continued without member 2.',
      'Member 2 was down, and 2 of 3 members remained, which is a majority.',
      'Writes work. Member 2 is still down.',
    ]);
  });

  it('blames the majority exactly if no group of running members has one', () => {
    const member = fc.record({
      state: fc.constantFrom('down', 'paused', 'electing', 'electing'),
      side: fc.nat(2),
    });
    fc.assert(
      fc.property(fc.array(member, { minLength: 3, maxLength: 7 }), (members) => {
        const network = split(members.map(({ side }) => side));
        const evidence = evidenceOf(
          members.map(({ state }) => state),
          true,
        );
        const networks = network.cuts.length === 0 ? [] : [{ ...range, ...network }];
        const sizes = [0, 1, 2].map(
          (side) => members.filter((it) => it.side === side && it.state === 'electing').length,
        );
        const [, reason] = linesOf({ ...evidence, networks });
        expect(/no majority|no group had a majority/.test(reason ?? '')).toBe(
          2 * Math.max(...sizes) <= members.length,
        );
      }),
    );
  });

  it('takes the worst consequence as its headline in any order, and lists every other loss', () => {
    fc.assert(
      fc.property(
        fc.array(fc.constantFrom('data', 'session', 'degraded')),
        fc.boolean(),
        (kinds, isStopped) => {
          const consequences = kinds.map((severity, index) => ({ severity, text: `loss ${index}` }));
          const opening = openAccount({
            ...evidenceOf(['down', 'leader', 'follower'], isStopped),
            consequences,
          });
          const present = [...kinds, isStopped ? 'writes' : 'degraded'];
          expect(opening.severity).toBe(severities.find((severity) => present.includes(severity)));
          const losses = consequences.flatMap(({ severity, text }) => (severity === 'degraded' ? [] : text));
          expect([opening.headline, ...opening.otherLosses]).toEqual(expect.arrayContaining(losses));
        },
      ),
    );
  });
});

it.each([
  [split([0, 1, 0]), 'the network separated the leader (member 2) from members 1 and 3'],
  [split([0, 0, 0, 1, 1, 2, 2]), 'the network split the members into 3 groups (1, 2, 3 | 4, 5 | 6, 7)'],
  [
    {
      members: idsUpTo(3),
      cuts: [
        { from: 1, to: 3 },
        { from: 3, to: 1 },
      ],
    },
    'the link 1–3 was cut',
  ],
  [
    {
      members: idsUpTo(3),
      cuts: [
        { from: 1, to: 2 },
        { from: 3, to: 2 },
      ],
    },
    'the messages from members 1 and 3 to the leader (member 2) were dropped',
  ],
])('describes cuts by who can reach whom (%#)', (network, text) => {
  expect(String(describeCuts(network, 2))).toBe(text);
});
