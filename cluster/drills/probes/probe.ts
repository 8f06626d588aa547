/** A probe computes one value from an observation and its arguments. */

import type { z } from 'zod';
import { describeProblem } from '#api/validation.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import type { Observation } from '../observation.ts';

export type ProbeValue = string | number | boolean | null | readonly (string | number)[];

/** The result type of a probe. An array is an enum; `listOf` is a list of enum values. */
export type ValueKind =
  | readonly string[]
  | { readonly listOf: readonly string[] }
  | 'boolean'
  | 'number'
  | 'member'
  | 'text'
  | 'list';

/** Optional data that the observer must read for a probe. */
export interface RequiredReads {
  readonly znodes: readonly string[];
  readonly subtrees: readonly string[];
  readonly backups: boolean;
  readonly digests: boolean;
}

export interface Probe {
  /** Shown in the drill reference and the JSON Schema. */
  readonly description: string;
  readonly value: ValueKind;
  readonly unit: string | null;
  readonly arguments: z.ZodObject;
  /** Fails if the arguments are invalid or the value could not be read. */
  readonly read: (observation: Observation, args: unknown) => Result<ProbeValue, DisplayText>;
  readonly requires: (args: unknown) => Partial<RequiredReads>;
}

interface ProbeDefinition<Arguments extends z.ZodObject> {
  readonly description: string;
  readonly value: ValueKind;
  readonly unit?: string;
  readonly arguments: Arguments;
  /** Undefined if the value could not be read, which fails every check on it. */
  readonly read: (observation: Observation, args: z.infer<Arguments>) => ProbeValue | undefined;
  readonly requires?: (args: z.infer<Arguments>) => Partial<RequiredReads>;
}

/** Wraps a definition so that every call validates its arguments. */
export function defineProbe<Arguments extends z.ZodObject>(definition: ProbeDefinition<Arguments>): Probe {
  const { description, value, unit = null, requires } = definition;
  return {
    description,
    value,
    unit,
    arguments: definition.arguments,
    read: (observation, args) => {
      const parsed = definition.arguments.safeParse(args);
      if (!parsed.success) return fail(describeProblem(parsed.error));
      const value = definition.read(observation, parsed.data);
      return value === undefined ? fail(drillMessages.probeReadFailed) : ok(value);
    },
    requires: (args) => {
      const parsed = definition.arguments.safeParse(args);
      return parsed.success && requires !== undefined ? requires(parsed.data) : {};
    },
  };
}
