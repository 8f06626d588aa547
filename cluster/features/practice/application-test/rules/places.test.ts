// @module-tag sampled
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { generalize, siblingsPattern } from '#base/path-pattern.ts';
import { expectationFrom, type Request, record } from '../testing/scripted-record.ts';
import { chooseRounds, placeRoundsMax, type Round } from './rounds.ts';
import { selectRounds } from './selection.ts';

const roundsFor = (sends: readonly Request[]) =>
  chooseRounds(
    expectationFrom(record((step) => [{ owns: ['/up'], sends: step === 0 ? sends : [] }])),
    'observed',
  );

/** The request that loses its reply in a round. */
const hitBy = ({ fault }: Round, sends: readonly Request[]) =>
  sends.find(
    ([kind, path]) =>
      fault.kind === 'lostReply' &&
      fault.request === kind &&
      ![generalize(path), siblingsPattern(path)].some((it) => fault.place?.except.includes(it)),
  );

it('loses the reply to every request in one round, or names that round as over the limit', () => {
  const request = fc.tuple(
    fc.constantFrom('create-ephemeral', 'exists-watch', 'setData', 'getData' as const),
    fc
      .array(fc.constantFrom('a', 'b', 'c d'), { minLength: 1, maxLength: 3 })
      .map((names) => `/${names.join('/')}`),
  );
  fc.assert(
    fc.property(fc.uniqueArray(request, { selector: String, maxLength: 40, size: 'max' }), (sends) => {
      const rounds = roundsFor(sends);
      const hits = rounds
        .filter(({ omission }) => omission !== 'covered')
        .flatMap((it) => hitBy(it, sends)?.join() ?? []);
      expect(hits.sort()).toEqual(sends.map(String).sort());
      expect(new Set(rounds.map(({ name }) => name)).size).toBe(rounds.length);
      for (const { name } of rounds) expect(name).toMatch(/^[\w.@~-]+$/);
    }),
    { numRuns: 30 },
  );
});

it('takes the ephemeral creates and the watches first', () => {
  const parents = [...'ghijklmnop'];
  const rounds = roundsFor(
    (['getData', 'getChildren-watch', 'create-ephemeral'] as const).flatMap((kind) =>
      parents.map((parent): Request => [kind, `/${parent}/x`]),
    ),
  );
  const planned = rounds.filter(({ name, omission }) => name.includes('@') && omission === undefined);
  expect(planned.map(({ name }) => name.split('@')[0])).toEqual([
    ...Array(9).fill('lose-create-ephemeral'),
    ...Array(placeRoundsMax - 9).fill('lose-getChildren-watch'),
  ]);
});

it('names a place without the parts that differ between runs', () => {
  const names = (port: number, word: string) =>
    roundsFor([
      ['create-ephemeral', '/first'],
      ['create-ephemeral', `/hosts/h-${port}/${word}`],
    ]).map(({ name }) => name);
  expect(names(4_711, 'xkq')).toEqual(names(80, 'mwr'));
  expect(names(1, 'x')).toContain('lose-create-ephemeral@hosts.h-N');
});

it('finds the round of a printed command although its parent has another random name', () => {
  const rounds = roundsFor([
    ['getData', '/first'],
    ['getData', '/pods/xkq/state'],
  ]);
  const pathsOf = (name: string) =>
    selectRounds(rounds, [name]).planned.map(({ fault }) => fault.kind === 'lostReply' && fault.place?.path);
  expect(['lose-getData@pods.mwr', 'lose-getData@jobs', 'lose-delete@pods.xkq'].map(pathsOf)).toEqual([
    ['/pods/xkq/state'],
    [],
    [],
  ]);
});
