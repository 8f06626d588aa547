/** Combines the command handlers of all features. */

import { ok } from '#base/result.ts';
import { connectionHandlers } from '#control/console-server/connection-handlers.ts';
import type { AllHandlers, Handlers } from '#control/console-server/handlers.ts';
import type { ConsoleSupervisor, MemberOperation } from '#control/console-server/ports.ts';
import { accountHandlers } from '#features/practice/account/handlers.ts';
import { backupHandlers } from '#features/practice/backups/handlers.ts';
import { faultHandlers } from '#features/practice/faults/handlers.ts';
import { memberWriteHandlers } from '#features/practice/faults/write-on-member.ts';
import { inspectionHandlers } from '#features/practice/inspect/handlers.ts';
import { sendWordToMember } from '#features/practice/inspect/member-words.ts';
import { membershipHandlers } from '#features/practice/membership/handlers.ts';
import { recordingHandlers } from '#features/practice/recording/handlers.ts';
import { recoveryHandlers } from '#features/practice/recovery/handlers.ts';
import { rehearsalHandlers } from '#features/practice/recovery/rehearsal.ts';
import { requestContext, requestHandlers } from '#features/practice/requests/handlers.ts';
import { treeHandlers } from '#features/practice/tree/handlers.ts';
import { treeHistoryHandlers } from '#features/practice/tree-history/handlers.ts';
import { sessionOperations } from '#features/production/remote/tree/session-operations.ts';
import { recentEvents } from '#features/shared/inspect/event-feed.ts';
import { workloadHandlers } from '#features/shared/workload/handlers.ts';
import { ApplicationFinder } from '#features/shared/znodes/applications/application-finder.ts';
import { sessionSource } from '#features/shared/znodes/applications/metadata-reader.ts';
import { znodeHandlers } from '#features/shared/znodes/client/handlers.ts';
import type { OwnedZnodes } from '#features/shared/znodes/client/znodes.ts';
import { drillHandlers } from './drill-handlers.ts';
import { createCommandInvoker, type InvokeCommand } from './execute.ts';
import { exportHandlers } from './export-handlers.ts';
import type { InstanceServices } from './feeds.ts';
import { JournalRecorder } from './journal-recorder.ts';
import type { Supervisor } from './supervisor.ts';

export function createHandlers(
  supervisor: Supervisor,
  {
    supervisor: visible,
    znodes,
    drills,
    recorder,
    connections,
    localInstances,
  }: Omit<InstanceServices, 'handlers'> & { readonly znodes: OwnedZnodes },
): Omit<AllHandlers, `terminal.${string}`> {
  const { faults, changes, recovery, workload, backups, inspection } = supervisor;
  const session = sessionOperations(znodes);
  const applications = new ApplicationFinder(sessionSource(znodes.runRequest));
  const journal = new JournalRecorder(supervisor);
  const send: InvokeCommand = (name, input) => createCommandInvoker({ handlers })(name, input);
  const handlers: Omit<AllHandlers, `terminal.${string}`> = {
    ...ensembleHandlers(visible),
    ...faultHandlers(faults),
    ...membershipHandlers(changes),
    ...recoveryHandlers(recovery),
    ...rehearsalHandlers(supervisor.rehearsal, supervisor.settings),
    ...workloadHandlers(workload),
    ...backupHandlers(backups),
    ...inspectionHandlers(inspection, znodes),
    ...requestHandlers(supervisor.accounts),
    ...treeHistoryHandlers(supervisor.history, {
      context: () => requestContext(supervisor.accounts.clients),
      folderOfRun: (run) => drills.recordings.treeOf(run),
    }),
    ...znodeHandlers(znodes),
    ...treeHandlers(supervisor.tree, inspection, { znodes, session }),
    ...exportHandlers(supervisor, session),
    ...recordingHandlers(recorder, drills),
    ...accountHandlers(supervisor, drills),
    ...drillHandlers(drills, { send, journal }),
    ...connectionHandlers(connections, localInstances),
    ...supervisor.serverFiles.handlers,
    ...memberWriteHandlers(() => supervisor.view()),
    ...namedClientHandlers(supervisor, znodes),
    'tree.applications': ({ path }) => applications.find(path),
    'recovery.next': async () => {
      const step = supervisor.diskExperiment.step ?? supervisor.nextStep.next();
      return ok(
        step && (supervisor.lockExperiment.postpone(step) ?? supervisor.autopilot.withIntention(step)),
      );
    },
    'recovery.choices': () => supervisor.nextStep.decision(),
    'experiment.loseDisks': () => supervisor.diskExperiment.start(),
    'experiment.cutLockHolder': () => supervisor.lockExperiment.start(),
    'clientTest.start': ({ target }) => supervisor.clientTest.start(target),
    'clientTest.read': async () => ok(supervisor.clientTest.view),
    'clientTest.stop': async () => ok(await supervisor.clientTest.stop()),
    'ensemble.reset': () => supervisor.reset(),
    'settings.change': (update) => supervisor.settings.change(update),
    'autopilot.set': async (input) => supervisor.autopilot.set(input),
    'processLog.read': (query) => supervisor.readProcessLogs(query),
    'work.list': async () => ok(supervisor.jobs.list()),
    'work.end': async ({ id }) => supervisor.jobs.cancel(id),
  };
  return Object.assign(handlers, journal.wrap(handlers));
}

/** Outside a drill, sessions and log entries have the names of their clients. */
function namedClientHandlers(supervisor: Supervisor, znodes: OwnedZnodes) {
  const { inspection } = supervisor;
  const inspected = inspectionHandlers(inspection, znodes);
  return {
    'session.list': async (input) => {
      const listed = await inspection.listSessions(input, znodes);
      if (!listed.ok || supervisor.drill !== null) return listed;
      const sessions = listed.value.sessions.map((it) => supervisor.accounts.clients.withClient(it));
      return ok({ ...listed.value, sessions });
    },
    'session.show': async (input) => {
      const shown = await inspected['session.show'](input);
      if (!shown.ok || shown.value.session === null || supervisor.drill !== null) return shown;
      return ok({ ...shown.value, session: supervisor.accounts.clients.withClient(shown.value.session) });
    },
    'log.search': async (input) => {
      const found = await inspection.storage.searchLog(input);
      return found.ok && supervisor.drill === null
        ? ok(supervisor.accounts.clients.withClients(found.value))
        : found;
    },
  } satisfies Handlers;
}

export function ensembleHandlers(supervisor: ConsoleSupervisor) {
  const memberHandler =
    (operation: MemberOperation) =>
    ({ member }: { readonly member: number }) =>
      supervisor.operate(member, operation);
  return {
    'ensemble.read': async () => ok(supervisor.view()),
    'timeline.read': async ({ after, isPaged }) => ok(recentEvents(supervisor, after, isPaged)),
    'member.start': memberHandler('start'),
    'member.stop': memberHandler('stop'),
    'member.kill': memberHandler('kill'),
    'member.pause': memberHandler('pause'),
    'member.resume': memberHandler('resume'),
    'member.restart': memberHandler('restart'),
    'words.read': (input) => sendWordToMember(input, supervisor),
    'action.plan': async ({ action }) => ok(supervisor.planAction(action)),
    'action.run': ({ action }) => supervisor.runAction(action),
    'log.read': (input) => supervisor.readLog(input),
  } satisfies Handlers;
}
