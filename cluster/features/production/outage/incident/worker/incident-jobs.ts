/** Runs an incident for the console, in a job process. */
import type { Outcome } from '#api/errors.ts';
import { ok } from '#base/result.ts';
import {
  type JobInput,
  type JobOutcome,
  type JobReplies,
  type ReportProgress,
  replyName,
} from '#control/jobs/jobs.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import { Incident } from '#features/production/outage/incident/incident-folder.ts';
import type { IncidentTask, incidentJobs } from '#features/production/outage/incident/jobs.ts';
import { rehearsalProgress } from '#features/production/outage/incident/start-rehearsal.ts';
import { compareCopies } from '#features/shared/copies/compare-copies.ts';
import { scanPaths } from '#features/shared/copies/scan-copies.ts';
import { joinText } from '#i18n/message.ts';
import { restartMessages } from '#i18n/messages/restart.en.ts';
import { consoleOperator } from './console-operator.ts';
import { examineFiles } from './examine-files.ts';
import { rehearsePlan } from './rehearse-plan.ts';
import { restartSources } from './restart-sources.ts';
import { recoverSources } from './run-on-hosts.ts';
import { fillSample } from './sample-incident.ts';
import type { Session } from './session.ts';

type Run = typeof incidentJobs.runIncident;
type Compare = typeof incidentJobs.compareIncident;

export function runIncidentJob(
  { folder, command, task }: JobInput<Run>,
  reportProgress: ReportProgress,
  replies: JobReplies,
): JobOutcome<Run> {
  return catchFileErrors(async () => {
    // A rehearsal only reads the incident, so it can run while the real plan waits.
    const opened = task.kind === 'rehearsal' ? Incident.read(folder) : Incident.lock(folder);
    if (!opened.ok) return opened;
    const incident = opened.value;
    const interruption = new AbortController();
    replies.on(replyName, (reply) => reply === 'interrupt' && interruption.abort());
    const interrupt = () => interruption.abort();
    // A service manager sends SIGTERM to every process of the console.
    process.once('exit', interrupt).once('SIGTERM', interrupt);
    await reportProgress({ done: 0, total: 0 });
    const session = {
      incident,
      command,
      signal: interruption.signal,
      connection: undefined,
      isDryRun: false,
      choices: {},
    };
    const ended = await runTask(task, session, replies).finally(() => {
      process.off('exit', interrupt).off('SIGTERM', interrupt);
      incident.release();
    });
    return ended.ok ? ok(null) : ended;
  });
}

async function runTask(
  task: IncidentTask,
  session: Omit<Session, 'operator'>,
  replies: JobReplies,
): Outcome<unknown> {
  const { incident, signal } = session;
  if (task.kind === 'files' || task.kind === 'sample') {
    // The plan's local commands run here, and name a folder that does not exist yet.
    process.chdir(incident.folder);
    return task.kind === 'files' ? examineFiles(incident, task) : fillSample(incident);
  }
  if (task.kind === 'hosts') {
    const { sources, sudo, connection, variables } = task;
    const operator = consoleOperator(incident.progress, replies, signal);
    const protection = { connections: task.connections, asksLater: true };
    if (task.purpose !== undefined)
      return restartSources(
        { ...session, operator, protection, connection, variables },
        {
          sources,
          sudo,
          purpose: task.purpose,
          selection: task.selection ?? {},
          accept: async (_, risks) =>
            (await operator.approve(
              { name: 'stop', text: joinText([...risks, restartMessages.accept], ' ') },
              [],
            )) === true,
        },
      );
    return recoverSources(
      { ...session, operator, protection, connection, variables, needsAllData: true },
      sources,
      sudo,
    );
  }
  const progress = rehearsalProgress(incident.folder);
  const operator = consoleOperator(progress, replies, signal);
  // The purpose of a rehearsal is to show a loss before it is accepted.
  const [chosen] = incident.progress.value.plan?.choices ?? [];
  const acceptLoss: typeof operator.acceptLoss = async (id, choices) =>
    choices?.find(({ kind }) => kind === chosen?.kind)?.id ?? id;
  const approve = task.isStepwise ? operator.approve : async () => true;
  return rehearsePlan(
    { ...session, operator: { ...operator, approve, acceptLoss } },
    task.ensemble,
    progress,
  );
}

export function compareIncidentJob({ paths, survivor, ...options }: JobInput<Compare>): JobOutcome<Compare> {
  return catchFileErrors(async () =>
    ok(
      (
        await compareCopies(await scanPaths(paths, { ...options, needsLatestTree: true }), {
          survivor,
          limit: null,
        })
      ).view,
    ),
  );
}
