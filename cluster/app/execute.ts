/** Runs one command of the API: checks its input, asks the part behind it, answers with a value. */
import {
  type CommandInput,
  type CommandName,
  type CommandOutput,
  isCommandName,
  parseInput,
} from '../api/commands.ts';
import { fail, ok } from '../base/result.ts';
import { askMember } from '../ops/inspect/member-words.ts';
import { recentEvents } from '../ops/inspect/timeline-feed.ts';
import { readRecording, showRecording } from '../ops/recording/recordings.ts';
import { treeHandlers } from '../ops/znodes/handlers.ts';
import { elsewhereHandlers } from '../server/connection-handlers.ts';
import { apiFailure } from '../server/failures.ts';
import type { MemberOperation, Outcome } from '../server/ports.ts';
import type { Sources } from './feeds.ts';

type Handlers = {
  readonly [Name in CommandName]: (
    input: CommandInput<Name>,
    sources: Sources,
  ) => Outcome<CommandOutput<Name>>;
};

const handlers: Handlers = {
  'ensemble.read': async (_input, { supervisor }) => ok(supervisor.view()),
  'timeline.read': async ({ after }, { supervisor }) => ok(recentEvents(supervisor, after)),
  'member.start': onMember('start'),
  'member.stop': onMember('stop'),
  'member.kill': onMember('kill'),
  'member.pause': onMember('pause'),
  'member.resume': onMember('resume'),
  'member.restart': onMember('restart'),
  'words.read': (input, { supervisor }) => askMember(input, supervisor),
  partition: ({ groups }, { supervisor }) => supervisor.faults.partition(groups),
  heal: (_input, { supervisor }) => supervisor.faults.healAll(),
  'fault.list': async (_input, { supervisor }) => ok([...supervisor.faults.list()]),
  'fault.inject': (request, { supervisor }) => supervisor.faults.inject(request),
  'fault.plan': async (request, { supervisor }) => ok(supervisor.faults.plan(request)),
  'fault.cutLinks': ({ links }, { supervisor }) => supervisor.faults.cutLinks(links),
  'fault.heal': ({ id }, { supervisor }) => supervisor.faults.heal(id),
  'site.repair': (request, { supervisor }) => supervisor.faults.repair(request),
  'faultSchedule.start': async (schedule, { supervisor }) => supervisor.faults.schedule.start(schedule),
  'faultSchedule.stop': async (_input, { supervisor }) => ok(await supervisor.faults.schedule.stop()),
  'faultSchedule.read': async (_input, { supervisor }) => ok(supervisor.faults.schedule.view()),
  'settings.change': (wish, { supervisor }) => supervisor.settings.change(wish),
  'autopilot.set': async (input, { supervisor }) => supervisor.autopilot.set(input),
  'change.plan': async ({ change }, { supervisor }) => supervisor.changes.plan(change),
  'change.begin': ({ change }, { supervisor }) => supervisor.changes.beginSoon(change),
  'change.continue': async (_input, { supervisor }) => supervisor.changes.resume(),
  'change.abandon': async (_input, { supervisor }) => supervisor.changes.abandon(),
  'action.plan': async ({ action }, { supervisor }) => ok(supervisor.planAction(action)),
  'action.run': ({ action }, { supervisor }) => supervisor.act(action),
  'recovery.survey': (_input, { supervisor }) => supervisor.recovery.survey(),
  'recovery.plan': ({ survivor }, { supervisor }) => supervisor.recovery.plan(survivor),
  'recovery.planRefounding': (wish, { supervisor }) => supervisor.recovery.planRefounding(wish),
  'recovery.refound': (request, { supervisor }) => supervisor.recovery.refound(request),
  'directory.act': (act, { supervisor }) => supervisor.recovery.actOnDirectory(act),
  'recovery.read': async (_input, { supervisor }) => ok([...supervisor.recovery.words]),
  'recovery.vouch': async (word, { supervisor }) => ok(supervisor.recovery.vouch(word)),
  'recovery.run': ({ plan }, { supervisor }) => supervisor.recovery.run(plan),
  'archive.list': (_input, { supervisor }) => supervisor.recovery.archive.list(),
  'archive.prune': ({ names }, { supervisor }) => supervisor.recovery.archive.prune(names),
  'workload.start': (request, { supervisor }) => supervisor.workload.start(request),
  'workload.stop': ({ cuts }, { supervisor }) => supervisor.workload.stop(cuts),
  'workload.refresh': async (_input, { supervisor }) => supervisor.workload.refresh(),
  'workload.read': async (_input, { supervisor }) => ok(supervisor.workload.view()),
  'backup.list': (_input, { supervisor }) => supervisor.backups.list(),
  'backup.take': ({ to }, { supervisor }) => supervisor.backups.take({ why: 'asked', to }),
  'backup.verify': ({ backup }, { supervisor }) => supervisor.backups.verify(backup),
  'backup.copy': (input, { supervisor }) => supervisor.backups.copy(input),
  'backup.delete': ({ backup }, { supervisor }) => supervisor.backups.remove(backup),
  'backup.compare': (input, { supervisor }) => supervisor.backups.compare(input),
  'backup.plan': (input, { supervisor }) => supervisor.backups.restorer.plan(input),
  'backup.restore': (input, { supervisor }) => supervisor.backups.restorer.restore(input),
  'backup.schedule': ({ schedule }, { supervisor }) => supervisor.backups.schedule(schedule),
  'backup.import': (input, { supervisor }) => supervisor.backups.import(input),
  'moment.list': (input, { supervisor }) => supervisor.backups.actsIn(input),
  'moment.get': (input, { supervisor }) => supervisor.backups.znodeThen(input),
  'work.list': async (_input, { supervisor }) => ok(supervisor.work.list()),
  'work.end': async ({ id }, { supervisor }) => supervisor.work.callOff(id),
  'tree.export': (input, { supervisor }) => supervisor.backups.export(input),
  'tree.plan': (input, { supervisor }) => supervisor.backups.restorer.planImport(input),
  'tree.import': (input, { supervisor }) => supervisor.backups.restorer.import(input),
  ...treeHandlers,
  'znode.get': (input, { znodes }) => znodes.get(input),
  'znode.stat': (input, { znodes }) => znodes.stat(input),
  'znode.acl': (input, { znodes }) => znodes.acl(input),
  'znode.sync': (input, { znodes }) => znodes.sync(input),
  'znode.children': (input, { znodes }) => znodes.children(input),
  'znode.create': (input, { znodes }) => znodes.create(input),
  'znode.set': (input, { znodes }) => znodes.set(input),
  'znode.delete': (input, { znodes }) => znodes.remove(input),
  'znode.setAcl': (input, { znodes }) => znodes.setAcl(input),
  'znode.acls': (input, { supervisor }) => supervisor.looks.readAcls(input),
  'znode.history': (input, { supervisor }) => supervisor.backups.history(input),
  'znode.past': (input, { supervisor }) => supervisor.backups.past(input),
  'identity.read': (_input, { znodes }) => znodes.identity.read(),
  'identity.add': ({ identity }, { znodes }) => znodes.identity.add(identity),
  'identity.forget': (_input, { znodes }) => znodes.identity.forget(),
  'log.read': (input, { supervisor }) => supervisor.readLog(input),
  'log.search': (input, { supervisor }) => supervisor.looks.searchLog(input),
  'log.find': (input, { supervisor }) => supervisor.looks.findInLog(input),
  'session.list': (input, { supervisor, znodes }) => supervisor.looks.listSessions(input, znodes.session),
  'session.show': (input, { supervisor, znodes }) => supervisor.looks.showSession(input, znodes.session),
  'session.expire': (input, { supervisor }) => supervisor.looks.expireSession(input),
  'watch.list': (input, { supervisor }) => supervisor.looks.listWatches(input),
  ...elsewhereHandlers,
  'recording.show': showRecording,
  'recording.read': readRecording,
  'drill.list': (_input, { drills }) => drills.list(),
  'drill.show': (input, { drills }) => drills.show(input),
  'drill.start': (input, { drills }) => drills.start(input),
  'drill.read': async (_input, { drills }) => ok(drills.read()),
  'drill.declare': (_input, { drills }) => drills.declare(),
  'drill.diagnose': (input, { drills }) => drills.diagnose(input),
  'drill.hint': (_input, { drills }) => drills.hint(),
  'drill.abort': (_input, { drills }) => drills.abort(),
  'drill.history': (input, { drills }) => drills.history(input),
  'drill.report': (input, { drills }) => drills.report(input),
  'drill.document': (input, { drills }) => drills.document(input),
  'drill.files': (_input, { drills }) => drills.files.list(),
  'drill.source': (input, { drills }) => drills.files.source(input),
  'drill.check': (input, { drills }) => drills.files.check(input),
  'drill.save': (input, { drills }) => drills.files.save(input),
  'drill.delete': (input, { drills }) => drills.files.remove(input),
  'drill.campaigns': (_input, { drills }) => drills.campaigns.list(),
  'drill.beginCampaign': (input, { drills }) => drills.campaigns.begin(input),
  'drill.deleteCampaign': (input, { drills }) => drills.campaigns.remove(input),
};

/** Asks as a part of this process does: its input needs no check, and its answer has a type. */
export type Ask = <Name extends CommandName>(
  name: Name,
  input: CommandInput<Name>,
) => Outcome<CommandOutput<Name>>;

export function asking(sources: Sources): Ask {
  return (name, input) => handlers[name](input, sources);
}

/** Answers the command `name`; `input` is whatever the client sent. */
export async function execute(
  command: { readonly name: string; readonly input: unknown },
  sources: Sources,
): Outcome<unknown> {
  const { name, input } = command;
  if (!isCommandName(name))
    return fail(apiFailure('unknownCommand', `There is no command "${name}".`, { name }));
  return run(name, { input, sources });
}

async function run<Name extends CommandName>(
  name: Name,
  { input, sources }: { readonly input: unknown; readonly sources: Sources },
): Outcome<CommandOutput<Name>> {
  const parsed = parseInput(name, input);
  const { overseer } = sources;
  if (parsed.ok) {
    const act = () => handlers[name](parsed.value, sources);
    return overseer === null ? act() : overseer.oversee({ name, input: parsed.value }, act);
  }
  return fail(apiFailure('invalidInput', `Input of ${name}: ${parsed.error}`, { name }));
}

function onMember(operation: MemberOperation) {
  return ({ member }: { readonly member: number }, { supervisor }: Sources): Outcome<null> =>
    supervisor.operate(member, operation);
}
