/** Fault F25: clients that do harm, in a process of their own. */
import type { LoadFault } from '../../api/faults.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { workloadMessages } from '../../base/i18n/messages/workload.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { StopAsync } from '../../base/scope.ts';
import { type ClientsHost, launchClients } from './clients-process.ts';

const beginTimeoutMs = 30_000;

export interface LoadTarget {
  /** Names the files of its process: unique among the loads of an ensemble. */
  readonly name: string;
  readonly load: LoadFault;
  /** `host:port,host:port`: those that are to suffer. */
  readonly servers: string;
}

/**
 * Begins a load. What comes back ends it; what it made stays (`znodesOfLoad`), and so does what it deleted. The
 * failure says why it did not begin.
 */
export async function startLoad(
  host: ClientsHost,
  { name, load, servers }: LoadTarget,
): Promise<Result<StopAsync, DisplayText>> {
  let settle: (begun: Result<null, DisplayText>) => void = () => undefined;
  const begun = new Promise<Result<null, DisplayText>>((resolve) => {
    settle = resolve;
  });
  const launched = await launchClients(host, name, {
    said: (word) => settle(word.kind === 'failed' ? fail(word.problem) : ok(null)),
    ended: (how) => settle(fail(workloadMessages.processEnded({ how }))),
  });
  if (!launched.ok) return launched;
  const timer = setTimeout(
    () => settle(fail(workloadMessages.didNotBegin({ beginTimeoutMs: beginTimeoutMs / 1_000 }))),
    beginTimeoutMs,
  );
  launched.value.tell({ kind: 'beginLoad', load, servers });
  const outcome = await begun;
  clearTimeout(timer);
  if (outcome.ok) return ok(() => launched.value.end());
  await launched.value.end();
  return outcome;
}
