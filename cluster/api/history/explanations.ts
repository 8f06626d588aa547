/** Schemas and commands for the explanations of a local ensemble's failures, and for their sequence diagrams. */
import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { recordedRun } from './recording.ts';

const lifeline = z.enum(['follower', 'candidate', 'leader', 'crashed']);
export type Lifeline = z.infer<typeof lifeline>;

/** `received` is all that a ZooKeeper server's log says of a message. */
const messageStatus = z.enum([
  'received',
  'processed',
  'rejected',
  'ignored',
  'lost',
  'delayed',
  'duplicated',
]);
export type MessageStatus = z.infer<typeof messageStatus>;

/** One event of a sequence diagram, in the Lab or in a recording. */
const diagramRow = z.object({
  /** The member that acts, or that receives the message. */
  member: z.number(),
  title: displayText,
  sentences: z.array(displayText).readonly(),
  /** Each member's role after the event, in the order of the diagram's members. */
  roles: z.array(lifeline).readonly(),
  message: z
    .object({
      from: z.number(),
      status: messageStatus,
      fields: z.array(z.string()).readonly(),
      /** The number of the row that sent it, counted from 1. Null if that event is not shown. */
      sentAt: z.number().nullable(),
    })
    .nullable(),
  /** The label of each message that the event sent, with its recipients. */
  sent: z.array(z.string()).readonly(),
  advancesCommit: z.boolean(),
  /** The time since the first row. The Lab has no time. */
  elapsedMs: z.number().optional(),
});
export type DiagramRow = z.infer<typeof diagramRow>;

const diagram = z.object({
  members: z.array(z.number()).readonly(),
  rows: z.array(diagramRow).readonly(),
  /** The number of events that are left out because of the limit on rows. */
  omitted: z.number(),
});
export type Diagram = z.infer<typeof diagram>;

const failureExplanation = z.object({
  id: z.number(),
  atMs: z.number(),
  /** The time of the last observed cause. It is absent if no cause was observed, and in older recordings. */
  lastCauseAtMs: z.number().optional(),
  /** What happened, why the service continued or stopped, and what the clients saw. */
  sentences: z.array(displayText).max(3).readonly(),
  /** What is still wrong, or why the outage lasts. This and the next three fields are absent in older recordings. */
  state: displayText.optional(),
  /** What the failure shows about consensus, which answers the question of an experiment. */
  answer: displayText.optional(),
  /** What the repair did to the data. */
  recovery: z.array(displayText).readonly().optional(),
  marks: z
    .array(z.object({ kind: z.enum(['cause', 'election', 'repair']), atMs: z.number() }))
    .readonly()
    .optional(),
  /** The ensemble is healthy again, or a later failure has followed. Only a verdict is added later. */
  isOver: z.boolean(),
});
export type FailureExplanation = z.infer<typeof failureExplanation>;

export const recordedFailure = failureExplanation.extend({ diagram });
export type RecordedFailure = z.infer<typeof recordedFailure>;

export const explanationCommands = {
  'explanation.list': {
    description: 'Explains the latest failures of this ensemble, or of a finished drill run, oldest first.',
    access: 'read',
    input: z.object({ run: recordedRun }),
    output: z.array(failureExplanation).readonly(),
  },
  'explanation.show': {
    description: 'Returns a failure with its recorded messages, or null if it is no longer kept.',
    access: 'read',
    input: z.object({ run: recordedRun, id: z.number().int() }),
    output: recordedFailure.nullable(),
  },
} as const;
