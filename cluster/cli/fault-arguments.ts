/** Faults as the command line writes them: a kind, and `name=value` for what is not to be as usual. */
import { InvalidArgumentError } from 'commander';
import { z } from 'zod';
import { type Fault, type FaultKind, fault } from '../api/faults.ts';
import { describeProblem } from '../api/problem.ts';
import { parseDurationMs } from '../base/duration.ts';

export const faultKinds: readonly FaultKind[] = fault.options.map(({ shape }) => shape.kind.value);

/** Fails with a sentence that lists what is possible. */
export function parseFault(name: string, settings: readonly string[]): Fault {
  const kind = faultKinds.find((one) => one === name);
  if (kind === undefined) {
    throw new InvalidArgumentError(`There is no fault "${name}". There are: ${faultKinds.join(', ')}.`);
  }
  const known = settingsOf(kind);
  const possible = `It knows: ${describeSettings(kind) ?? 'no settings'}.`;
  const given = settings.map((setting) => {
    const [key = '', ...value] = setting.split('=');
    const schema = known.get(key);
    if (schema === undefined || value.length === 0) {
      throw new InvalidArgumentError(`${kind} knows no "${setting}". ${possible}`);
    }
    const text = value.join('=');
    const durationMs = key.endsWith('Ms') ? parseDurationMs(text) : null;
    return [key, durationMs ?? readSetting(schema, text)] as const;
  });
  const parsed = fault.safeParse({ kind, ...Object.fromEntries(given) });
  if (parsed.success) return parsed.data;
  const problem = describeProblem(parsed.error);
  throw new InvalidArgumentError(`Wrong value for ${kind}: ${problem}. ${possible}`);
}

/** What can be set, with what it is otherwise: `how=full|failing freeBytes=0`. Null: nothing. */
export function describeSettings(kind: FaultKind): string | null {
  const settings = [...settingsOf(kind)].map(([name, schema]) => {
    const { default: usual, ...rest } = z.toJSONSchema(schema, { io: 'input' });
    const others = (rest.enum ?? []).filter((value) => value !== usual);
    return `${name}=${[usual ?? 'none', ...others].map(String).join('|')}`;
  });
  return settings.length === 0 ? null : settings.join(' ');
}

function settingsOf(kind: FaultKind): ReadonlyMap<string, z.ZodType> {
  const option = fault.options.find(({ shape }) => shape.kind.value === kind);
  return new Map(Object.entries<z.ZodType>(option?.shape ?? {}).filter(([name]) => name !== 'kind'));
}

/** Whatever the setting takes of a text, a number and `none`; when it takes none of them, what was most likely meant. */
function readSetting(schema: z.ZodType, text: string): unknown {
  const isNumber = text.trim() !== '' && !Number.isNaN(Number(text));
  const meant = isNumber ? Number(text) : text;
  const readings = [text, meant, ...(text === 'none' ? [null] : [])];
  const taken = readings.find((reading) => schema.safeParse(reading).success);
  return taken === undefined ? meant : taken;
}
