// @module-tag slow-file
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { HistoryEvent, Value } from '../history.ts';
import { pairOperations } from '../history-operations.ts';
import type { ModelName } from '../models/model.ts';
import { modelsByName } from '../models/registry.ts';
import { createProblem, isReturn, type Problem } from './problem.ts';
import { search } from './search.ts';
import { shrink } from './shrink.ts';
import { isLinearizableByDefinition } from './testing/brute-force.ts';
import { type HistoryOptions, mulberry32, simulateHistory } from './testing/simulated-history.ts';
import { windowFromAnyState } from './window.ts';
import { checkZones } from './zones.ts';

const noTimeout = { isTimedOut: () => false };

function toProblem(model: ModelName, events: readonly HistoryEvent[]): Problem {
  const paired = pairOperations(events);
  if (!paired.ok) throw new Error(paired.error.message);
  const { accepts, compile } = modelsByName[model];
  const relevant = paired.value.operations.filter((operation) => {
    const accepted = accepts(operation);
    if (!accepted.ok) throw new Error(accepted.error);
    return accepted.value;
  });
  return createProblem(relevant, compile(relevant, null));
}

function simulate(options: Partial<HistoryOptions> & { readonly model: ModelName; readonly seed: number }) {
  return simulateHistory({
    processes: 3,
    operations: 7,
    values: 2,
    keys: 1,
    unknown: 0.2,
    random: mulberry32(options.seed),
    ...options,
  });
}

/** Corrupts one random response. */
function corruptResponse(events: readonly HistoryEvent[], random: () => number): readonly HistoryEvent[] {
  const responses = events.flatMap(({ type }, at) => (type === 'ok' ? [at] : []));
  const chosen = responses[Math.floor(random() * responses.length)];
  const other = Math.floor(random() * 3);
  return events.map((event, at) =>
    at === chosen ? { ...event, value: corruptValue(event.value, other) } : event,
  );
}

function corruptValue(value: Value, other: number): Value {
  if (typeof value === 'object' && value !== null && 'version' in value)
    return { ...value, version: Number(value['version']) + other - 1 };
  return typeof value === 'string' ? value.slice(other) : other;
}

const operationMixes: readonly (readonly [ModelName, readonly string[] | undefined])[] = [
  ['register', undefined],
  ['register', ['read', 'write']],
  ['register', ['read', 'cas', 'write', 'cas']],
  ['kv', undefined],
  ['kv', ['get', 'append', 'put']],
  ['kv', ['get', 'append', 'cas', 'delete']],
  ['znode', undefined],
];

describe.each(operationMixes)('search on small %s histories (%s)', (model, only) => {
  const arbitrary = fc.record({
    seed: fc.integer(),
    values: fc.constantFrom(0, 1, 2, 3),
    processes: fc.integer({ min: 2, max: 5 }),
    operations: fc.integer({ min: 2, max: 8 }),
    unknown: fc.constantFrom(0, 0.2, 0.6),
    mutations: fc.integer({ min: 0, max: 3 }),
  });
  it('agrees with brute force', () => {
    const verdicts = { linearizable: 0, stuck: 0, undecided: 0 };
    fc.assert(
      fc.property(arbitrary, ({ mutations, ...params }) => {
        const random = mulberry32(params.seed + 1);
        let events: readonly HistoryEvent[] = simulate({ model, ...params, ...(only && { only }) });
        for (let time = 0; time < mutations; time += 1) events = corruptResponse(events, random);
        const input = toProblem(model, events);
        const found = search(input, noTimeout);
        verdicts[found.kind] += 1;
        expect(found.kind === 'linearizable').toBe(isLinearizableByDefinition(input));
      }),
      { numRuns: 400 },
    );
    expect(Math.min(verdicts.linearizable, verdicts.stuck)).toBeGreaterThan(20);
  });
});

describe('histories that are linearizable by construction', () => {
  it.each(operationMixes)(
    'are never rejected and are mostly decided at a small width (%s, %s)',
    (model, only) => {
      const kinds: string[] = [];
      const arbitrary = fc.record({
        seed: fc.integer(),
        values: fc.constantFrom(0, 2, 5),
        processes: fc.integer({ min: 2, max: 12 }),
        operations: fc.integer({ min: 20, max: 120 }),
        unknown: fc.constantFrom(0, 0.05, 0.2),
      });
      fc.assert(
        fc.property(arbitrary, (params) => {
          const input = toProblem(model, simulate({ model, ...params, ...(only && { only }) }));
          const { kind } = search(input, { ...noTimeout, widthMax: 96 });
          kinds.push(kind);
          expect(kind).not.toBe('stuck');
        }),
        { numRuns: 40 },
      );
      expect(kinds.filter((kind) => kind === 'linearizable').length).toBeGreaterThan(20);
    },
  );
});

describe('counterexamples', () => {
  const arbitrary = fc.record({
    seed: fc.integer(),
    values: fc.constantFrom(0, 2, 3),
    unknown: fc.constantFrom(0, 0.3),
    start: fc.nat({ max: 10 }),
    end: fc.nat({ max: 10 }),
  });
  it.each(operationMixes)(
    'rejects a window only if the full history is not linearizable (%s, %s)',
    (model, only) => {
      fc.assert(
        fc.property(arbitrary, ({ start, end, ...params }) => {
          const events = corruptResponse(
            simulate({ model, ...params, ...(only && { only }) }),
            mulberry32(params.seed),
          );
          const input = toProblem(model, events);
          const last = Math.max(start, input.events.length - 1 - end);
          const window = windowFromAnyState(input, { start, end: last });
          if (window === null || search(window.problem, noTimeout).kind !== 'stuck') return;
          expect(isLinearizableByDefinition(input)).toBe(false);
        }),
        { numRuns: 400 },
      );
    },
  );

  it.each(operationMixes)(
    'shrinks to a history that first fails at its last return (%s, %s)',
    (model, only) => {
      fc.assert(
        fc.property(arbitrary, (params) => {
          const events = corruptResponse(
            simulate({ model, ...params, ...(only && { only }) }),
            mulberry32(params.seed),
          );
          const input = toProblem(model, events);
          const result = search(input, noTimeout);
          if (result.kind !== 'stuck') return;
          const shrunk = shrink(input, result, noTimeout.isTimedOut);
          expect(shrunk && isLinearizableByDefinition(shrunk.window.problem)).toBe(false);
          expect(shrunk && isLinearizableByDefinition(withoutLastReturn(shrunk.window.problem))).toBe(true);
        }),
        { numRuns: 200 },
      );
    },
  );
});

/** Makes the last operation to return optional. */
function withoutLastReturn(input: Problem): Problem {
  const last = input.events.findLast(isReturn) ?? 0;
  return {
    ...input,
    events: input.events.filter((event) => event !== last),
    optional: input.optional.map((isOptional, operation) => isOptional || operation === ~last),
  };
}

describe('zones', () => {
  it('agrees with brute force and the search when written values are unique', () => {
    const arbitrary = fc.record({
      seed: fc.integer(),
      operations: fc.constantFrom(6, 8, 60, 200),
      processes: fc.integer({ min: 2, max: 8 }),
      unknown: fc.constantFrom(0, 0.2),
      mutations: fc.integer({ min: 0, max: 2 }),
    });
    const kinds = new Set<string>();
    fc.assert(
      fc.property(arbitrary, ({ mutations, ...params }) => {
        const random = mulberry32(params.seed + 1);
        const only = ['read', 'write'];
        let events: readonly HistoryEvent[] = simulate({ model: 'register', values: 0, only, ...params });
        for (let time = 0; time < mutations; time += 1) events = corruptRead(events, random);
        const input = toProblem('register', events);
        const zoneResult = checkZones(input);
        kinds.add(zoneResult.kind);
        const isSmall = params.operations <= 8;
        const expected = isSmall
          ? isLinearizableByDefinition(input)
          : search(input, noTimeout).kind === 'linearizable';
        expect(zoneResult.kind === 'linearizable').toBe(expected);
      }),
      { numRuns: 600 },
    );
    expect([...kinds].sort()).toEqual(['contradiction', 'linearizable']);
  });

  it('does not apply to repeated values or cas', () => {
    const event = (type: HistoryEvent['type'], f: string, value: Value): HistoryEvent => {
      return { process: 0, type, f, key: null, value, timeMs: null };
    };
    const kindOf = (...events: readonly HistoryEvent[]) => checkZones(toProblem('register', events)).kind;
    const written = [event('invoke', 'write', 1), event('ok', 'write', 1)];
    expect(kindOf(...written)).toBe('linearizable');
    expect(kindOf(...written, ...written)).toBe('inapplicable');
    expect(kindOf(...written, event('invoke', 'cas', [1, 2]))).toBe('inapplicable');
  });
});

/** Replaces the result of one random read with that of another. */
function corruptRead(events: readonly HistoryEvent[], random: () => number): readonly HistoryEvent[] {
  const reads = events.flatMap(({ type, f }, at) => (type === 'ok' && f === 'read' ? [at] : []));
  const pick = (): number => reads[Math.floor(random() * reads.length)] ?? -1;
  const target = pick();
  const other = pick();
  const value = events[other]?.value ?? null;
  return events.map((event, at) => (at === target ? { ...event, value } : event));
}
