/** Schemas and commands for user-written drill files. */
import { z } from 'zod';
import { apiMessages } from '#i18n/messages/api.en.ts';
import { withMessage } from '../validation.ts';
import { localText } from './drills.ts';

/** In characters. A file of this length fits into one message. */
export const drillLengthMax = 600_000;

/** The player must see all that will run, so it is one line without invisible characters. */
export const applicationCommand = z
  .string()
  .min(1)
  .max(2_000)
  .regex(/^(?! )(?!.* {9})(?:[^\p{C}\p{Z}]| )*$/u, withMessage(apiMessages.invalidApplicationCommand));

export const drillFileName = z
  .string()
  .max(100)
  .regex(/^[\p{L}\p{N}][\p{L}\p{N}_. -]*\.ya?ml$/u, withMessage(apiMessages.invalidDrillFileName));

export const drillProblem = z.object({
  /** Line and column are 1-based. */
  line: z.number(),
  column: z.number(),
  /** For example `method[0].fault.kind`; empty for the entire document. */
  path: z.string(),
  reason: localText,
  /** Suggested values, most likely first. */
  possible: z.array(z.string()),
});
export type DrillProblem = z.infer<typeof drillProblem>;

export const userDrillFile = z.object({
  file: z.string(),
  changedAtMs: z.number(),
  /** Null if the file is not a valid drill. */
  drill: z.object({ id: z.string(), title: localText }).nullable(),
  problems: z.number(),
});
export type UserDrillFile = z.infer<typeof userDrillFile>;

const text = z.string().max(drillLengthMax);

export const drillAuthoringCommands = {
  'drill.files': {
    description: 'Lists the user’s drill files by name.',
    access: 'read',
    input: z.object({}),
    output: z.object({ folder: z.string(), files: z.array(userDrillFile) }),
  },
  'drill.source': {
    description: 'Returns the text of a drill file or of a listed drill.',
    access: 'read',
    input: z.union([z.object({ file: drillFileName }), z.object({ drill: z.string().max(100) })]),
    output: z.object({ text: z.string(), version: z.string() }),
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
    drill: { isScored: false },
    /** With the `version` from `drill.source`, a file that has changed since is not replaced. */
    input: z.object({
      file: drillFileName,
      text,
      replace: z.boolean(),
      version: z.string().max(100).optional(),
    }),
    output: z.object({ problems: z.array(drillProblem), version: z.string(), id: z.string().nullable() }),
  },
  'drill.delete': {
    description: 'Deletes a drill file.',
    access: 'write',
    drill: { isScored: false },
    input: z.object({ file: drillFileName }),
    output: z.null(),
  },
} as const;
