/** Starts the abusive client load of fault F25 in a child process. */
import type { LoadFault } from '#api/faults/kinds/load.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { StopAsync } from '#base/scope.ts';
import { type ClientsHost, launchClients } from '#features/shared/workload/clients-process.ts';
import type { DisplayText } from '#i18n/message.ts';
import { workloadMessages } from '#i18n/messages/workload.en.ts';

const startTimeoutMs = 30_000;

export interface LoadTarget {
  /** Base name of the process's files. Must be unique within the ensemble. */
  readonly name: string;
  readonly load: LoadFault;
  /** Connect string of the target members. */
  readonly servers: string;
  /** Receives the current session ids of its clients, in decimal. */
  readonly onSessions?: (ids: readonly string[]) => void;
}

/** Returns a function that stops the load. Stopping does not undo its writes or deletions. */
export async function startLoad(
  host: ClientsHost,
  { name, load, servers, onSessions }: LoadTarget,
): Promise<Result<StopAsync, DisplayText>> {
  let settle: (result: Result<null, DisplayText>) => void = () => undefined;
  const started = new Promise<Result<null, DisplayText>>((resolve) => {
    settle = resolve;
  });
  const launched = await launchClients(host, name, {
    onMessage: (message) =>
      message.kind === 'sessions'
        ? onSessions?.(message.ids)
        : settle(message.kind === 'failed' ? fail(message.problem) : ok(null)),
    onExit: (reason) => settle(fail(workloadMessages.processExited({ reason }))),
  });
  if (!launched.ok) return launched;
  const timer = setTimeout(
    () => settle(fail(workloadMessages.startTimeout({ seconds: startTimeoutMs / 1_000 }))),
    startTimeoutMs,
  );
  launched.value.send({ kind: 'beginLoad', load, servers });
  const outcome = await started;
  clearTimeout(timer);
  if (outcome.ok) return ok(() => launched.value.stop());
  await launched.value.stop();
  return outcome;
}
