import { describe, expect, it } from 'vitest';
import { defaultFault, faultFields } from './fault-fields.ts';
import { fault } from './faults.ts';

const kinds = fault.options.map(({ shape }) => shape.kind.value);

describe('faultFields', () => {
  it.each(kinds)('returns the schema fields and defaults of %s', (kind) => {
    const defaults = Object.fromEntries(faultFields(kind).map((field) => [field.name, field.defaultValue]));
    expect({ kind, ...defaults }).toEqual(defaultFault(kind));
  });

  it('reports limits, choices and optional fields', () => {
    const findField = (kind: (typeof kinds)[number], name: string) =>
      faultFields(kind).find((field) => field.name === name);
    expect(findField('flipBits', 'bytes')).toMatchObject({
      type: 'number',
      min: 1,
      max: 1_000,
      isInteger: true,
    });
    expect(findField('starve', 'cpuShare')).toMatchObject({ min: 0, max: 1, isInteger: false });
    expect(findField('skewClock', 'offsetMs')).toMatchObject({ min: null, max: null });
    expect(findField('stop', 'restartAfterMs')).toMatchObject({
      type: 'number',
      isOptional: true,
      defaultValue: null,
    });
    expect(findField('writeErrors', 'mode')).toMatchObject({ type: 'choice', choices: ['full', 'failing'] });
    expect(findField('oneWayPartition', 'peers')).toMatchObject({ type: 'members', isOptional: true });
    expect(findField('load', 'rampUp')).toMatchObject({ type: 'flag', defaultValue: false });
    expect(findField('load', 'flag')).toMatchObject({ type: 'text', isOptional: true });
  });
});
