/** State of the fault form, and its conversion to and from a fault request. */
import { defaultFault, faultFields } from '#api/faults/fault-fields.ts';
import { type FaultKind, type FaultRequest, faultRequest } from '#api/faults/faults.ts';
import { percentText } from './field-format.ts';
import { randomSeed } from './seed.ts';

export interface FaultDraft {
  readonly kind: FaultKind;
  readonly target: string;
  /** Edited values by field name. Other fields use their defaults. */
  readonly values: Readonly<Record<string, string | number | boolean | null>>;
  readonly durationMs: number | null;
  /** Raw input, in percent. */
  readonly probability: string;
  readonly seed: string;
}

export function newDraft(kind: FaultKind, overrides: Partial<FaultDraft> = {}): FaultDraft {
  return {
    target: 'leader',
    durationMs: null,
    probability: '100',
    seed: randomSeed(),
    ...overrides,
    kind,
    values: {},
  };
}

export function draftFromRequest({ fault, target, durationMs, probability, seed }: FaultRequest): FaultDraft {
  const { kind, ...values } = fault;
  return {
    kind,
    target,
    values,
    durationMs,
    probability: percentText(probability),
    seed: seed ?? randomSeed(),
  };
}

export type ParsedDraft =
  | { readonly kind: 'request'; readonly request: FaultRequest }
  /** `fields` names the invalid fields, which may include `target`, `probability` and `seed`. */
  | { readonly kind: 'invalid'; readonly fields: ReadonlySet<string> };

export function parseDraft({ kind, target, values, durationMs, probability, seed }: FaultDraft): ParsedDraft {
  const known = new Set(faultFields(kind).map(({ name }) => name));
  const edited = Object.entries(values).filter(([name]) => known.has(name));
  const parsed = faultRequest.safeParse({
    fault: { ...defaultFault(kind), ...Object.fromEntries(edited) },
    target,
    durationMs,
    probability: probability.trim() === '' ? null : Number(probability) / 100,
    seed: seed.trim() === '' ? null : seed.trim(),
  });
  if (parsed.success) return { kind: 'request', request: parsed.data };
  return { kind: 'invalid', fields: new Set(parsed.error.issues.map(({ path }) => String(path.at(-1)))) };
}
