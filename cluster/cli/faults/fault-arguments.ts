/** Parses fault arguments: a kind followed by `name=value` settings. */

import { InvalidArgumentError } from 'commander';
import type { z } from 'zod';
import { faultKinds } from '#api/faults/catalogue.ts';
import { type FaultField, faultFields } from '#api/faults/fault-fields.ts';
import { type Fault, type FaultKind, fault } from '#api/faults/faults.ts';
import { describeProblem } from '#api/validation.ts';
import { parseDurationMs } from '#base/duration.ts';

/** Throws an `InvalidArgumentError` that lists the valid choices. */
export function parseFault(name: string, settings: readonly string[]): Fault {
  const kind = faultKinds.find((candidate) => candidate === name);
  if (kind === undefined) {
    const available = faultKinds.join(', ');
    throw new InvalidArgumentError(`Unknown fault "${name}". Available faults: ${available}.`);
  }
  const schemas = settingsOf(kind);
  const choices = `Settings: ${describeSettings(faultFields(kind)) ?? 'none'}.`;
  const entries = settings.map((setting) => {
    const [key = '', ...value] = setting.split('=');
    const schema = schemas.get(key);
    if (schema === undefined || value.length === 0) {
      throw new InvalidArgumentError(`Invalid setting "${setting}" for ${name}. ${choices}`);
    }
    const text = value.join('=');
    const durationMs = key.endsWith('Ms') ? parseDurationMs(text) : null;
    const parsed = schema.safeParse(durationMs ?? readSetting(schema, text));
    if (parsed.success) return [key, parsed.data] as const;
    // `choices` already lists the values of an enum.
    const isChoice = parsed.error.issues.some(({ code }) => code === 'invalid_value');
    const problem = isChoice ? `"${text}" is not allowed` : describeProblem(parsed.error);
    throw new InvalidArgumentError(`Invalid value for ${name}: ${key}: ${problem}. ${choices}`);
  });
  return fault.parse({ kind, ...Object.fromEntries(entries) });
}

/** Lists each setting with its default first: `mode=full|failing freeBytes=0`. Null if there are none. */
export function describeSettings(fields: readonly FaultField[]): string | null {
  const settings = fields.map(({ name, defaultValue, choices }) => {
    const others = choices.filter((value) => value !== defaultValue);
    return `${name}=${[defaultValue ?? 'none', ...others].map(String).join('|')}`;
  });
  return settings.length === 0 ? null : settings.join(' ');
}

function settingsOf(kind: FaultKind): ReadonlyMap<string, z.ZodType> {
  const option = fault.options.find(({ shape }) => shape.kind.value === kind);
  return new Map(Object.entries<z.ZodType>(option?.shape ?? {}).filter(([name]) => name !== 'kind'));
}

/** Tries string, number and null (`none`). If all are invalid, returns the likeliest, for a useful error. */
function readSetting(schema: z.ZodType, text: string): unknown {
  const isNumber = text.trim() !== '' && !Number.isNaN(Number(text));
  const likeliest = isNumber ? Number(text) : text;
  const candidates = [text, likeliest, ...(text === 'none' ? [null] : [])];
  const valid = candidates.find((candidate) => schema.safeParse(candidate).success);
  return valid === undefined ? likeliest : valid;
}
