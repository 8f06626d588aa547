/** State of the fault form, and its conversion to and from a fault request. */
import { faultFields, usualFault } from '../../../cluster/api/fault-fields.ts';
import { type FaultKind, type FaultRequest, faultRequest } from '../../../cluster/api/faults.ts';
import { drawSeed } from './seed.ts';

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

const usualDurationMs = 30_000;

export function newDraft(kind: FaultKind, before: Partial<FaultDraft> = {}): FaultDraft {
  return {
    target: 'leader',
    durationMs: usualDurationMs,
    probability: '100',
    seed: drawSeed(),
    ...before,
    kind,
    values: {},
  };
}

export function draftOf({ fault, target, durationMs, probability, seed }: FaultRequest): FaultDraft {
  const { kind, ...values } = fault;
  return {
    kind,
    target,
    values,
    durationMs,
    probability: String(probability * 100),
    seed: seed ?? drawSeed(),
  };
}

export type ReadDraft =
  | { readonly kind: 'request'; readonly request: FaultRequest }
  /** `fields` names the invalid fields, which may include `target`, `probability` and `seed`. */
  | { readonly kind: 'wrong'; readonly fields: ReadonlySet<string> };

export function readDraft({ kind, target, values, durationMs, probability, seed }: FaultDraft): ReadDraft {
  const known = new Set(faultFields(kind).map(({ name }) => name));
  const set = Object.entries(values).filter(([name]) => known.has(name));
  const parsed = faultRequest.safeParse({
    fault: { ...usualFault(kind), ...Object.fromEntries(set) },
    target,
    durationMs,
    probability: probability.trim() === '' ? null : Number(probability) / 100,
    seed: seed.trim() === '' ? null : seed.trim(),
  });
  if (parsed.success) return { kind: 'request', request: parsed.data };
  return { kind: 'wrong', fields: new Set(parsed.error.issues.map(({ path }) => String(path.at(-1)))) };
}
