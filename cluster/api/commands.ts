/**
 * Every command of the console API: its name, what goes in, what comes out. Both sides derive their
 * types and their checks from this one table.
 */
import { z } from 'zod';
import { fail, ok, type Result } from '../base/result.ts';
import { archiveCommands } from './archive.ts';
import { autopilotPolicy, autopilotView } from './autopilot.ts';
import { encodedBytes } from './bytes.ts';
import {
  actionOutcome,
  actionPlan,
  actionRequest,
  changePlan,
  changeRequest,
  ensembleChange,
} from './changes.ts';
import { connectionCommands } from './connections.ts';
import { drillCommands } from './drill-commands.ts';
import { ensembleView } from './ensemble.ts';
import { faultPlan, faultSchedule, linkWay, linkWaysMax, scheduleView } from './fault-plans.ts';
import { directoryAct, faultRecord, faultRequest, healReport, siteRepair } from './faults.ts';
import { instanceCommands } from './instances.ts';
import { logFound, logPage, logPlace, logSearch } from './log.ts';
import { member } from './member-id.ts';
import { wordCommands } from './member-words.ts';
import { pastActs, pastActsRequest, znodeThen, znodeThenRequest } from './moments.ts';
import { describeProblem } from './problem.ts';
import { recordingCommands } from './recording.ts';
import {
  givenWord,
  recoveryOutcome,
  recoveryPreview,
  recoverySurvey,
  refounding,
  refoundRequest,
  refoundWish,
} from './recovery.ts';
import { sessionCommands } from './sessions.ts';
import { settingsWish } from './settings.ts';
import { timelineEvent } from './timeline.ts';
import { treeBrowsingCommands } from './tree-browsing-commands.ts';
import { backupCommands } from './tree-commands.ts';
import { workUnderWay } from './work.ts';
import { permittedCut, workloadRequest, workloadVerdict, workloadView } from './workload.ts';
import {
  childrenPage,
  createMode,
  newZnodePath,
  znodeAcl,
  znodePath,
  znodeStat,
  znodeValue,
} from './znode.ts';
import { znodeCommands } from './znode-commands.ts';

/** Children in one page. */
export const childrenPageMax = 1_000;
/** Log entries in one page. */
export const logPageEntriesMax = 1_000;
/** Timeline events in one answer; the newest are kept. */
export const timelineEventsMax = 1_000;

const onMember = { input: z.object({ member }), output: z.null() } as const;
/** A znode's version that a write demands; -1 matches any. */
const version = z.number().int().min(-1).max(2_147_483_647);

export const commands = {
  'ensemble.read': { input: z.object({}), output: ensembleView },
  'timeline.read': {
    /** Events after this sequence number, at most `timelineEventsMax`. */
    input: z.object({ after: z.number().int().nonnegative() }),
    output: z.array(timelineEvent),
  },

  'member.start': onMember,
  /** Asks the process to end, and waits for it. */
  'member.stop': onMember,
  /** kill -9. */
  'member.kill': onMember,
  /** SIGSTOP. */
  'member.pause': onMember,
  /** SIGCONT. */
  'member.resume': onMember,
  'member.restart': onMember,
  ...wordCommands,
  /** Cuts every link between members of different groups. A member in no group is a group of its own. */
  partition: { input: z.object({ groups: z.array(z.array(member).min(1)).min(1) }), output: z.null() },
  /** `fault.heal` of everything, for who only wants to know whether it worked. */
  heal: { input: z.object({}), output: z.null() },
  /** What was broken on purpose since the instance started, oldest first. In a drill: nothing. */
  'fault.list': { input: z.object({}), output: z.array(faultRecord) },
  /** Breaks something; settles when it has struck. Not in a drill. */
  'fault.inject': { input: faultRequest, output: faultRecord },
  /** Whom an injection would strike now, and what speaks against it. Touches nothing. Not in a drill. */
  'fault.plan': { input: faultRequest, output: faultPlan },
  /** Cuts exactly these directions of links, and joins all others. Not in a drill. */
  'fault.cutLinks': { input: z.object({ links: z.array(linkWay).max(linkWaysMax) }), output: z.null() },
  /** Heals one fault. Null is the kill switch: everything, at any moment, with the proof. Not in a drill. */
  'fault.heal': { input: z.object({ id: z.string().nullable() }), output: healReport },
  /** Mends what somebody on site can mend; names where something was wrong. */
  'site.repair': { input: siteRepair, output: z.object({ mended: z.array(z.string()) }) },
  /** Faults that come by themselves, one at a time; healing everything ends it, too. Not in a drill. */
  'faultSchedule.start': { input: faultSchedule, output: scheduleView },
  /** Ends it, and heals the fault that is active because of it. */
  'faultSchedule.stop': { input: z.object({}), output: scheduleView.nullable() },
  /** The one that runs, or the last one of this run; null: there was none. */
  'faultSchedule.read': { input: z.object({}), output: scheduleView.nullable() },
  /** What is left out stays as it is. Some settings hold from a member's next start on (`needsRestart`). */
  'settings.change': { input: settingsWish, output: z.null() },

  /** Switches one policy of the autopilot, or with null all of them. */
  'autopilot.set': {
    input: z.object({ policy: autopilotPolicy.nullable(), on: z.boolean() }),
    output: autopilotView,
  },

  /** What a change of members would do; null: what is left of the unfinished one. Touches nothing. */
  'change.plan': { input: z.object({ change: changeRequest.nullable() }), output: changePlan },
  /** Puts the change on record and begins it; its progress shows in the ensemble's view. */
  'change.begin': { input: z.object({ change: changeRequest }), output: ensembleChange },
  /** Goes on with a change that failed or was interrupted. */
  'change.continue': { input: z.object({}), output: ensembleChange },
  /** Gives such a change up where it stands. */
  'change.abandon': { input: z.object({}), output: ensembleChange },
  /** Whom an action would be asked of, and what speaks against it. Touches nothing. */
  'action.plan': { input: z.object({ action: actionRequest }), output: actionPlan },
  /** Settles when it has happened, or did not within its deadline. */
  'action.run': { input: z.object({ action: actionRequest }), output: actionOutcome },

  /** What every member's data directory holds; members may run meanwhile. Touches nothing. */
  'recovery.survey': { input: z.object({}), output: recoverySurvey },
  /** The same, and what a forced recovery from this survivor would mean. Touches nothing. */
  'recovery.plan': { input: z.object({ survivor: member.nullable() }), output: recoveryPreview },
  /** When every data directory is lost: what founding the ensemble anew from a backup would mean. Touches nothing. */
  'recovery.planRefounding': { input: refoundWish, output: refounding },
  /** Carries out that plan: new directories, which begin with the backup's tree. Settles when somebody leads. */
  'recovery.refound': { input: refoundRequest, output: refounding },
  /** What operators answer for. */
  'recovery.read': { input: z.object({}), output: z.array(givenWord) },
  /** Gives one's word about something that no probe can find out, or takes it back. */
  'recovery.vouch': {
    input: z.object({ about: givenWord.shape.about, given: z.boolean() }),
    output: z.null(),
  },
  /** Only in the ensemble of a drill. The member must not run. */
  'directory.act': { input: directoryAct, output: z.object({ what: z.string() }) },
  /** Stops every member, carries out the plan of this id, and starts the survivor. Settles when it leads. */
  'recovery.run': { input: z.object({ plan: z.string() }), output: recoveryOutcome },

  /** Settles when the workload's clients work. There is one at a time. */
  'workload.start': { input: workloadRequest, output: z.null() },
  /**
   * Ends it, and judges what it was promised. `cuts`: what may be lost; none: whatever recoveries and restores of
   * this ensemble gave up meanwhile.
   */
  'workload.stop': {
    input: z.object({ cuts: z.array(permittedCut).max(100).default([]) }),
    output: workloadVerdict,
  },
  /** Tells its clients the present list of servers. */
  'workload.refresh': { input: z.object({}), output: z.null() },
  'workload.read': { input: z.object({}), output: workloadView },

  ...backupCommands,
  ...treeBrowsingCommands,
  /** What was done to a part of the tree, by what members and backups remember. */
  'moment.list': { input: pastActsRequest, output: pastActs },
  /** One znode in two trees, now or earlier. */
  'moment.get': { input: znodeThenRequest, output: znodeThen },

  /** Heavy work on files that is under way. */
  'work.list': { input: z.object({}), output: z.array(workUnderWay) },
  /** Calls such work off; whoever waits for it is told. */
  'work.end': { input: z.object({ id: z.string().max(100) }), output: z.null() },

  'znode.get': { input: z.object({ path: znodePath }), output: znodeValue },
  'znode.stat': {
    input: z.object({ path: znodePath }),
    output: z.object({ path: z.string(), stat: znodeStat }),
  },
  'znode.acl': {
    input: z.object({ path: znodePath }),
    output: z.object({ path: z.string(), stat: znodeStat, acl: z.array(znodeAcl) }),
  },
  /** Until the member that the console uses knows every write that was acknowledged before. */
  'znode.sync': { input: z.object({ path: znodePath }), output: z.null() },
  /** One page of children. `stats` costs one read per child on the page. */
  'znode.children': {
    input: z.object({
      path: znodePath,
      offset: z.number().int().nonnegative(),
      limit: z.number().int().min(1).max(childrenPageMax),
      detail: z.enum(['names', 'stats']),
    }),
    output: childrenPage,
  },
  /** Ephemeral znodes belong to the console's own session: they last while this instance runs. */
  'znode.create': {
    input: z.object({
      path: newZnodePath,
      data: encodedBytes,
      mode: createMode,
      /** Null: open to everyone. */
      acl: z.array(znodeAcl).min(1).nullable(),
    }),
    /** The path made, with its number when sequential. */
    output: z.object({ path: z.string() }),
  },
  'znode.set': {
    input: z.object({ path: znodePath, data: encodedBytes, version }),
    output: z.object({ path: z.string(), stat: znodeStat }),
  },
  'znode.delete': { input: z.object({ path: znodePath, version }), output: z.null() },
  ...znodeCommands,

  /** Entries from `from` on; null: the last `count`. */
  'log.read': {
    input: z.object({
      member,
      from: z.number().int().min(1).nullable(),
      count: z.number().int().min(1).max(logPageEntriesMax),
    }),
    output: logPage,
  },
  /** One bounded step of a search through a member's log. */
  'log.search': { input: logSearch, output: logFound },
  /** Where something is in the log. Null: not in this member's. `member` null: as in a search. */
  'log.find': {
    input: z.object({ member: member.nullable().default(null), place: logPlace }),
    output: z.object({ member: z.number(), index: z.number().nullable() }),
  },

  ...sessionCommands,
  ...recordingCommands,
  ...drillCommands,
  ...instanceCommands,
  ...archiveCommands,
  ...connectionCommands,
} as const;

type Commands = typeof commands;
export type CommandName = keyof Commands;
export type CommandInput<Name extends CommandName> = z.infer<Commands[Name]['input']>;
export type CommandOutput<Name extends CommandName> = z.infer<Commands[Name]['output']>;

/** `commands` with the types tied to the name, for code that is generic in it. */
const contract: {
  readonly [Name in CommandName]: {
    readonly input: z.ZodType<CommandInput<Name>>;
    readonly output: z.ZodType<CommandOutput<Name>>;
  };
} = commands;

/** Checks a command's input; the failure says what is wrong with it. */
export function parseInput<Name extends CommandName>(
  name: Name,
  input: unknown,
): Result<CommandInput<Name>, string> {
  const parsed = contract[name].input.safeParse(input);
  return parsed.success ? ok(parsed.data) : fail(describeProblem(parsed.error));
}

/** Checks a command's output; the failure says what is wrong with it. */
export function parseOutput<Name extends CommandName>(
  name: Name,
  output: unknown,
): Result<CommandOutput<Name>, string> {
  const parsed = contract[name].output.safeParse(output);
  return parsed.success ? ok(parsed.data) : fail(describeProblem(parsed.error));
}

/** Whether `name` is a command; own properties only, so that `constructor` is not one. */
export function isCommandName(name: string): name is CommandName {
  return Object.hasOwn(commands, name);
}
