import { describe, expect, it } from 'vitest';
import { faultKinds } from '#api/faults/catalogue.ts';
import { faultFields } from '#api/faults/fault-fields.ts';
import { parseDuration } from '../shared/option-values.ts';
import { describeSettings, parseFault } from './fault-arguments.ts';

function errorMessageOf(action: () => unknown): string {
  try {
    action();
    return 'none';
  } catch (failure) {
    return failure instanceof Error ? failure.message : String(failure);
  }
}

describe('fault arguments', () => {
  it('uses defaults for omitted settings', () => {
    expect(parseFault('delayLinks', ['delayMs=20', 'peers=2'])).toEqual({
      kind: 'delayLinks',
      delayMs: 20,
      jitterMs: 0,
      peers: '2',
    });
    expect(parseFault('ignoreFsync', ['powerCutAfterMs=none'])).toMatchObject({ powerCutAfterMs: null });
  });

  it('lists the default of a setting first', () => {
    expect(describeSettings(faultFields('addInvalidMember'))).toBe('mode=unreachable|duplicate');
  });

  it('lists the valid choices in errors', () => {
    expect(errorMessageOf(() => parseFault('explode', []))).toMatch(
      /^Unknown fault "explode"\. Available faults: kill, /,
    );
    expect(errorMessageOf(() => parseFault('kill', ['hard=yes']))).toBe(
      'Invalid setting "hard=yes" for kill. Settings: none.',
    );
    expect(errorMessageOf(() => parseFault('writeErrors', ['mode=slowly']))).toMatch(
      /^Invalid value for writeErrors: mode: .*\. Settings: mode=full\|failing freeBytes=0\.$/,
    );
  });

  it('rejects negative and empty numbers', () => {
    expect(errorMessageOf(() => parseFault('slowDisk', ['delayMs=-5']))).toMatch(
      /delayMs: must be at least 0/,
    );
    expect(errorMessageOf(() => parseFault('slowDisk', ['delayMs=']))).toMatch(/delayMs: .*number/);
  });

  it('describes the settings of every fault kind', () => {
    const texts = faultKinds.map((kind) => describeSettings(faultFields(kind)));
    expect(texts.filter((text) => text !== null && !/^(\w+=[^ ]+ ?)+$/.test(text))).toEqual([]);
  });
});

describe('parseDuration', () => {
  it('requires a unit', () => {
    expect(['500ms', '30s', '2m', '1h'].map(parseDuration)).toEqual([500, 30_000, 120_000, 3_600_000]);
    expect(['10min', '10 min', '1d'].map(parseDuration)).toEqual([600_000, 600_000, 86_400_000]);
    expect(errorMessageOf(() => parseDuration('30'))).toContain('30s');
  });
});
