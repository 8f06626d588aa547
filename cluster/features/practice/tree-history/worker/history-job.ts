/** Keeps the history of a local ensemble in memory, and answers its supervisor's questions. */
import { constants, getPriority, setPriority } from 'node:os';
import { dispatchCommand, type Handlers } from '#control/console-server/handlers.ts';
import {
  type JobInput,
  type JobOutcome,
  type JobReplies,
  type ReportProgress,
  replyName,
} from '#control/jobs/jobs.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import { type historyJobs, historyQuestion } from '#features/practice/tree-history/jobs.ts';
import { EnsembleHistory } from '#features/shared/tree-files/worker/ensemble-history.ts';
import { historyHandlers } from '#features/shared/znodes/worker/history-handlers.ts';
import { copiesErrors } from '#i18n/messages/copies.en.ts';

export async function serveHistoryJob(
  { isLive }: JobInput<typeof historyJobs.serveHistory>,
  reportProgress: ReportProgress,
  replies: JobReplies,
): JobOutcome<typeof historyJobs.serveHistory> {
  // The members and their clients take precedence.
  setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
  const ensemble = new EnsembleHistory();
  const handlers: Handlers = historyHandlers(ensemble.history, { isLive });
  const report = (part: unknown) => reportProgress({ done: 0, total: 0, part });
  replies.on(replyName, async (reply) => {
    const { id, source, ...command } = historyQuestion.parse(reply);
    const answer = await catchFileErrors(async () => {
      await ensemble.update(source);
      return dispatchCommand(handlers, { name: command.name, input: command.input }, copiesErrors.readOnly);
    });
    await report(answer.ok ? { id, value: answer.value } : { id, error: answer.error });
  });
  await report(null);
  // The supervisor ends the process.
  return new Promise(() => undefined);
}
