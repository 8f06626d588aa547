import { describe, expect, it } from 'vitest';
import { faultFields, usualFault } from './fault-fields.ts';
import { fault } from './faults.ts';

const kinds = fault.options.map(({ shape }) => shape.kind.value);

describe('faultFields', () => {
  it.each(kinds)('returns the schema fields and defaults of %s', (kind) => {
    const usual = Object.fromEntries(faultFields(kind).map((field) => [field.name, field.usual]));
    expect({ kind, ...usual }).toEqual(usualFault(kind));
  });

  it('reports limits, choices and optional fields', () => {
    const named = (kind: (typeof kinds)[number], name: string) =>
      faultFields(kind).find((field) => field.name === name);
    expect(named('flipBits', 'bytes')).toMatchObject({ type: 'number', min: 1, max: 1_000, isWhole: true });
    expect(named('starve', 'cpuShare')).toMatchObject({ min: 0, max: 1, isWhole: false });
    expect(named('skewClock', 'offsetMs')).toMatchObject({ min: null, max: null });
    expect(named('stop', 'restartAfterMs')).toMatchObject({ type: 'number', isOptional: true, usual: null });
    expect(named('writeErrors', 'how')).toMatchObject({ type: 'choice', choices: ['full', 'failing'] });
    expect(named('cutOneWay', 'peers')).toMatchObject({ type: 'members', isOptional: true });
    expect(named('load', 'grows')).toMatchObject({ type: 'flag', usual: false });
    expect(named('load', 'flag')).toMatchObject({ type: 'text', isOptional: true });
  });
});
