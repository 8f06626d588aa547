/** Schemas and commands for the accounts of a local ensemble's failures, and for their sequence diagrams. */

import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { znodePath } from '../tree/znode.ts';
import { observedClient, outstandingCount, outstandingItem, sessionEnd } from './observed-sessions.ts';
import { recordedRun } from './recording.ts';
import { accountOpening, repairActor } from './timeline.ts';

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

const affectedClient = observedClient.extend({
  /** Its member before the first reconnection, and after the last one. */
  firstMember: z.number(),
  lastMember: z.number(),
  reconnections: z.number(),
  /** The longest time for which it was disconnected or waited for a response. */
  withoutServiceMs: z.number(),
  /** Its member was not running, and could not observe when the wait began. */
  isUpperBound: z.boolean(),
  isWaiting: z.boolean(),
  /** Null unless the failure has ended the session. */
  end: sessionEnd.nullable(),
  text: displayText,
  /** The text without the duration. */
  outcome: displayText,
});
export type AffectedClient = z.infer<typeof affectedClient>;

/** An account counts this many affected sessions. */
export const affectedClientsMax = 10_000;

/** The affected clients that have had the same experience. */
const clientGroup = affectedClient
  .pick({ name: true, withoutServiceMs: true, isUpperBound: true, text: true, outcome: true })
  .extend({
    count: z.number(),
    /** Null if there are several. */
    session: z.string().nullable(),
    firstMembers: z.array(z.number()).readonly(),
    lastMembers: z.array(z.number()).readonly(),
    /** The failure has ended their sessions. */
    hasEnded: z.boolean(),
  });
export type ClientGroup = z.infer<typeof clientGroup>;

const dataChange = z.object({
  /** `count` is that of the lost writes, the deleted znodes or the entries that `member` has discarded. */
  kind: z.enum(['lost', 'deleted', 'discarded']),
  count: z.number(),
  isLowerBound: z.boolean(),
  member: z.number().nullable(),
  text: displayText,
  /** The writes by client. `path` is the smallest subtree that contains those of a group. */
  writes: z
    .array(
      z.object({
        session: z.string(),
        client: displayText,
        role: observedClient.shape.role,
        path: z.string(),
        count: z.number(),
      }),
    )
    .readonly(),
  /** The place in the log. For lost writes, it is the last entry that was kept. */
  index: z.number().nullable(),
  /** `before` is a decimal zxid, and `command` has the arguments of `muster`. */
  restore: z
    .object({
      path: z.string(),
      before: z.string().nullable(),
      backup: z.string().nullable(),
      command: z.string(),
    })
    .nullable(),
});
export type DataChange = z.infer<typeof dataChange>;

const timeToHealth = z.object({
  failure: z.number(),
  /** From the first cause until the ensemble was healthy again. */
  durationMs: z.number(),
  repairedBy: z.array(repairActor).readonly(),
});
export type TimeToHealth = z.infer<typeof timeToHealth>;

/** What the account shows first. */
const failureSummary = z.object({
  opening: accountOpening,
  /** One short sentence that names what failed. */
  headline: displayText,
  /** Why the service continued or stopped. */
  service: displayText,
  /** Whether acknowledged writes were lost. */
  data: displayText,
  /** What the clients have experienced, and what they have not recovered. */
  clients: displayText,
  /** The total time in which no write could be committed. It grows while `isOngoing`. */
  writesStopped: z.object({ durationMs: z.number(), isOngoing: z.boolean(), isLowerBound: z.boolean() }),
  /** `count` is null while it is unknown whether an acknowledged write was lost. */
  writesLost: z.object({ count: z.number().nullable(), isLowerBound: z.boolean() }),
  sessionsLost: z.number(),
  /** One short sentence for each kind of loss: writes, deleted znodes, locks and what has not come back. */
  losses: z.array(displayText).readonly(),
  /** The losses that neither the figures nor the lanes state, and what has come back. */
  notes: z.array(z.object({ text: displayText, isLoss: z.boolean() })).readonly(),
  /** What the workload's application has experienced. Null if none ran. */
  workload: z.object({ verdict: z.enum(['ok', 'failed', 'unknown']), text: displayText }).nullable(),
  /** One sentence that says who ended the outage, or else who made the last repair, and when. Null before the first repair. */
  repair: displayText.nullable(),
  /** Null until the ensemble is healthy again. */
  timeToHealth: timeToHealth.nullable(),
  /** The latest failures with the same causes, with the autopilot off and on. Null until both have ended. */
  comparison: z.object({ manual: timeToHealth, autopilot: timeToHealth, text: displayText }).nullable(),
});
export type FailureSummary = z.infer<typeof failureSummary>;

const accountFacts = z.object({
  summary: failureSummary,
  /** Null until the ensemble is healthy again. */
  endedAtMs: z.number().nullable(),
  events: z
    .array(
      z.object({
        kind: z.enum(['cause', 'election', 'repair', 'data']),
        atMs: z.number(),
        text: displayText,
        /** The members that a cause has hit, and whether it has paused them. */
        members: z.array(z.number()).readonly().optional(),
        isPause: z.boolean().optional(),
        /** Who made a repair. */
        by: repairActor.optional(),
      }),
    )
    .readonly(),
  data: z.array(dataChange).readonly(),
  /** The first of `clientCount` affected clients. */
  clients: z.array(affectedClient).readonly(),
  clientCount: z.number(),
  /** The same clients in groups. The first groups can have clients that `clients` leaves out. */
  clientGroups: z.array(clientGroup).readonly(),
  /** The first of the items that have not come back. */
  outstanding: z.array(outstandingItem).readonly(),
  outstandingCount,
  hasUndismissedLoss: z.boolean(),
  /** The failure lasts, or some of its effects are not known yet. */
  isChanging: z.boolean(),
});
export type AccountFacts = z.infer<typeof accountFacts>;

const failureAccount = z.object({
  id: z.number(),
  atMs: z.number(),
  /** The time of the last observed cause. It is absent if no cause was observed. */
  lastCauseAtMs: z.number().optional(),
  /** What is still wrong, or why the outage lasts. It is absent once the failure is over. */
  state: displayText.optional(),
  /** What the failure shows about consensus, which answers the question of an experiment. */
  answer: displayText.optional(),
  account: accountFacts,
});
export type FailureAccount = z.infer<typeof failureAccount>;

export const recordedFailure = failureAccount.extend({ diagram });
export type RecordedFailure = z.infer<typeof recordedFailure>;

export const accountCommands = {
  'account.list': {
    description: 'Explains the latest failures of this ensemble, or of a finished drill run, oldest first.',
    access: 'read',
    input: z.object({ run: recordedRun }),
    output: z.array(failureAccount).readonly(),
  },
  'account.read': {
    description:
      'Returns one failure, all, or the latest and those with a loss, with up to `count` clients each.',
    access: 'read',
    input: z.object({
      id: z.number().int().nullable(),
      all: z.boolean(),
      count: z.number().int().positive(),
    }),
    output: z.array(failureAccount).readonly(),
  },
  'account.check': {
    description: 'Checks whether the ensemble and the applications in a subtree have recovered.',
    access: 'read',
    input: z.object({ path: znodePath }),
    output: z.object({
      isRecovered: z.boolean(),
      /** The reasons against a recovery, other than the outstanding items. */
      obstacles: z.array(displayText).readonly(),
      outstanding: z.array(outstandingItem).readonly(),
      outstandingCount,
      /** The connected sessions of applications, and what they own and watch in the subtree. */
      present: z.object({ sessions: z.number(), ephemerals: z.number(), watches: z.number() }),
      /** These do not fail the check, but show that the applications may not have recovered. */
      notes: z.array(displayText).readonly(),
      /** What the check has observed, and what it cannot observe. */
      scope: z.array(displayText).readonly(),
    }),
  },
  'experiment.cutLockHolder': {
    description: 'Starts two clients that contend for a lock, and cuts off its holder.',
    access: 'write',
    isScored: false,
    timeoutMinutes: 1,
    input: z.object({}),
    output: z.null(),
  },
  'experiment.loseDisks': {
    description: 'Takes a backup, lets a minority fall behind, and deletes the data of the majority.',
    access: 'write',
    isScored: false,
    timeoutMinutes: 15,
    input: z.object({}),
    output: z.null(),
  },
  'account.dismiss': {
    description: 'Dismisses the losses of a failure.',
    access: 'write',
    drill: { isScored: false },
    input: z.object({ id: z.number().int() }),
    output: z.null(),
  },
  'account.show': {
    description: 'Returns a failure with its recorded messages, or null if it is no longer kept.',
    access: 'read',
    input: z.object({ run: recordedRun, id: z.number().int() }),
    output: recordedFailure.nullable(),
  },
} as const;
