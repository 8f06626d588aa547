/**
 * Cache of query responses. A failed refresh keeps the previous response, so that it can be shown with its
 * age.
 */
import type { CommandInput, CommandName, CommandOutput } from '../../cluster/api/commands.ts';
import type { Action } from './action.ts';
import type { Failure } from './failure.ts';
import { share } from './share.ts';

/** `atMs` is the time of receipt on the server's clock. */
export interface Answer<Value> {
  readonly value: Value;
  readonly atMs: number;
}

export type Reading<Value> =
  | { readonly kind: 'waiting'; readonly last: Answer<Value> | null }
  | { readonly kind: 'answered'; readonly last: Answer<Value> }
  | {
      readonly kind: 'failed';
      readonly failure: Failure;
      readonly atMs: number;
      readonly last: Answer<Value> | null;
    };

export type Readings = ReadonlyMap<string, Reading<unknown>>;

/** The least recently requested query is evicted first. */
const readingsMax = 100;

export function questionOf<Name extends CommandName>(name: Name, input: CommandInput<Name>): string {
  return `${name} ${JSON.stringify(input)}`;
}

export function reduceReadings(readings: Readings, action: Action): Readings {
  switch (action.kind) {
    case 'query.started': {
      const last = readings.get(action.question)?.last ?? null;
      return withReading(readings, action.question, { kind: 'waiting', last });
    }
    case 'query.succeeded': {
      const known = readings.get(action.question)?.last?.value;
      const last = { value: share(known, action.value), atMs: action.atMs };
      return withReading(readings, action.question, { kind: 'answered', last });
    }
    case 'query.failed': {
      const { question, failure, atMs } = action;
      const last = readings.get(question)?.last ?? null;
      return withReading(readings, question, { kind: 'failed', failure, atMs, last });
    }
    default:
      return readings;
  }
}

function withReading(readings: Readings, question: string, reading: Reading<unknown>): Readings {
  const next = new Map(readings);
  next.delete(question);
  next.set(question, reading);
  for (const oldest of next.keys()) {
    if (next.size <= readingsMax) break;
    next.delete(oldest);
  }
  return next;
}

const unasked: Reading<never> = { kind: 'waiting', last: null };

export function readingOf<Name extends CommandName>(
  readings: Readings,
  name: Name,
  input: CommandInput<Name>,
): Reading<CommandOutput<Name>> {
  // The bridge has already validated the response against the command's schema.
  return (readings.get(questionOf(name, input)) as Reading<CommandOutput<Name>> | undefined) ?? unasked;
}
