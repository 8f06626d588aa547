/** Drills that users write themselves: files in a folder of their own, beside those that come with Muster. */
import { z } from 'zod';
import { localText } from './drills.ts';

/** Longest text of a drill, in characters (own choice). */
export const drillLengthMax = 256 * 1024;

/** A name without a folder: letters, digits, `-`, `_` and dots inside, ending in `.yaml`. */
export const drillFileName = z
  .string()
  .max(100)
  .regex(/^[\p{L}\p{N}][\p{L}\p{N}_. -]*\.ya?ml$/u, 'a name such as my-drill.yaml');

/** What is wrong with a drill's text, and where. */
export const drillProblem = z.object({
  /** Both from 1. */
  line: z.number(),
  column: z.number(),
  /** Such as `method[0].fault.kind`; empty: the text as a whole. */
  path: z.string(),
  reason: localText,
  /** What could stand there, the likeliest first; empty: there is no list of it. */
  possible: z.array(z.string()),
});
export type DrillProblem = z.infer<typeof drillProblem>;

export const ownDrill = z.object({
  file: z.string(),
  changedAtMs: z.number(),
  /** Null: it is no drill yet. */
  drill: z.object({ id: z.string(), title: localText }).nullable(),
  problems: z.number(),
});
export type OwnDrill = z.infer<typeof ownDrill>;

const text = z.string().max(drillLengthMax);

export const drillAuthoringCommands = {
  'drill.files': {
    description: 'Lists the user’s drill files by name.',
    access: 'read',
    input: z.object({}),
    output: z.object({ folder: z.string(), files: z.array(ownDrill) }),
  },
  'drill.source': {
    description: 'Returns the text of a drill file or of a listed drill.',
    access: 'read',
    input: z.union([z.object({ file: drillFileName }), z.object({ drill: z.string().max(100) })]),
    output: z.object({ text: z.string() }),
  },
  'drill.check': {
    description: 'Validates a drill’s text, ignoring the current content of `file`.',
    access: 'read',
    input: z.object({ file: drillFileName.nullable(), text }),
    output: z.array(drillProblem),
  },
  'drill.save': {
    description: 'Saves a drill file, valid or not. An existing file requires `replace`.',
    access: 'write',
    isScored: false,
    input: z.object({ file: drillFileName, text, replace: z.boolean() }),
    output: z.object({ problems: z.array(drillProblem) }),
  },
  'drill.delete': {
    description: 'Deletes a drill file.',
    access: 'write',
    isScored: false,
    input: z.object({ file: drillFileName }),
    output: z.null(),
  },
} as const;
