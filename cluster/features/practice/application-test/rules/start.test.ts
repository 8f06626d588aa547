// @module-tag sampled
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { sampleSize } from '#build/sample-size.ts';
import { expectationFrom, type Request, record, type Script, startMs } from '../testing/scripted-record.ts';
import { chooseRounds } from './rounds.ts';

const numRuns = sampleSize({ quick: 30, full: 300 });
const loopsOf = (script: Script, steps: number) =>
  [...expectationFrom(record(script, steps)).activities.values()].map(
    ({ kind, periodMs }) => `${kind} ${periodMs}`,
  );
const stepsAfter = (pauses: readonly number[]) =>
  pauses.map((_, index) => pauses.slice(0, index).reduce((a, b) => a + b, 0));

it('takes no requests to several siblings for a loop, whatever their pauses, and ends the start with the last', () => {
  fc.assert(
    fc.property(fc.array(fc.integer({ min: 1, max: 30 }), { minLength: 2, maxLength: 8 }), (pauses) => {
      const steps = stepsAfter(pauses);
      const script: Script = (step) => [
        {
          owns: ['/s/a'],
          sends: steps.includes(step) ? [['create', `/${'ghijklmn'.charAt(steps.indexOf(step))}`]] : [],
        },
      ];
      const last = Number(steps.at(-1));
      expect(loopsOf(script, last + 2)).toEqual([]);
      expect(expectationFrom(record(script, last + 34)).start.durationMs).toBe(last * 250);
    }),
    { numRuns },
  );
});

it('takes nothing for a loop that precedes the registration or the signal', () => {
  const polls = (step: number): Request[] => (step < 60 && step % 12 === 0 ? [['exists', '/settings']] : []);
  expect(loopsOf((step) => [{ owns: step < 40 ? [] : ['/s/a'], sends: polls(step) }], 60)).toEqual([]);
  const run = record((step) => [{ sends: polls(step) }], 60);
  expect(expectationFrom(run).activities.size).toBe(1);
  run.markReady(startMs + 10_000);
  expect(expectationFrom(run)).toMatchObject({
    activities: new Map(),
    start: { hasSignal: true, durationMs: 10_000 },
  });
});

it.each([
  ['every 10 s', [0, 1, 2, 40, 80, 120, 160], ['getData 10000']],
  ['now and then', [0, 4, 50, 160], []],
])('judges a request that is sent %s', (_, steps, expected) => {
  expect(loopsOf((step) => [{ sends: steps.includes(step) ? [['getData', '/leader']] : [] }], 170)).toEqual(
    expected,
  );
});

it('ends the start with a late registration or a late loop, but not with one late request', () => {
  const durationOf = (late: Script) =>
    expectationFrom(record((step) => (step < 48 ? [{ watches: ['/c'] }] : late(step)), 120)).start.durationMs;
  expect([
    durationOf(() => [{ watches: ['/c'], owns: ['/s/a'] }]),
    durationOf(() => [{ watches: ['/c'], sends: [['setData', '/beat']] }]),
    durationOf((step) => [{ watches: ['/c'], sends: step === 48 ? [['setData', '/beat']] : [] }]),
  ]).toEqual([12_000, 11_750, 0]);
});

it('loses a reply in the start and another in the loop, if both send a request', () => {
  const first: Request[] = [
    ['exists', '/s/a'],
    ['create-ephemeral', '/s/a'],
    ['setData', '/beat'],
  ];
  const loop: Request[] = [
    ['exists', '/s/a'],
    ['setData', '/beat'],
  ];
  const expectation = expectationFrom(record((step) => [{ sends: step === 0 ? first : loop }]));
  expect([...expectation.start.requests]).toEqual(['exists', 'create-ephemeral']);
  expect(
    chooseRounds(expectation, 'observed').flatMap(({ name, omission }) =>
      omission === undefined && name.startsWith('lose') ? name : [],
    ),
  ).toEqual(['lose-create-ephemeral', 'lose-setData', 'lose-exists', 'lose-exists-later']);
});
