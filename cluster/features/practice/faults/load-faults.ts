/** Starts, stops and cleans up after the clients of load faults (F25). */

import type { ApiError } from '#api/errors.ts';
import type { LoadFault } from '#api/faults/kinds/load.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { StopAsync } from '#base/scope.ts';
import { createZkClient } from '#client/client.ts';
import type { ZkFailureCode } from '#client/failure.ts';
import type { ChangeEnvironment } from '#control/supervisor/environment.ts';
import { znodesOfLoad } from '#engine/fault-injection/load-znodes.ts';
import type { ClientsHost } from '#features/shared/workload/clients-process.ts';
import { type DisplayText, joinText, termText } from '#i18n/message.ts';
import { faultsErrors, faultsMessages } from '#i18n/messages/faults.en.ts';
import type { FaultHandle } from './fault-handle.ts';
import { startLoad } from './start-load.ts';

/** Allows members that were just started to elect a leader. */
const clearTimeoutMs = 15_000;
/** Other faults may still be active at shutdown. Unfinished cleanup stays in the journal. */
const shutdownClearTimeoutMs = 1_000;

/** Errors that a retry cannot fix: unrelated children, an ACL or an invalid path. */
const permanentErrors: ReadonlySet<ZkFailureCode> = new Set(['notEmpty', 'noAuth', 'badArguments']);

const sessionsMax = 2_000;

type Ensemble = Pick<ChangeEnvironment, 'view' | 'isClosing'>;

export class LoadFaults {
  readonly #host: ClientsHost;
  /** Expired sessions remain, because an operator may have noted one before it expired. */
  readonly #sessionsById = new Map<string, readonly string[]>();
  readonly #stopById = new Map<string, StopAsync>();

  constructor(host: ClientsHost) {
    this.#host = host;
  }

  /** `servers` is the connect string of the target members. */
  async start(
    handle: FaultHandle,
    { load, servers }: { readonly load: LoadFault; readonly servers: string },
  ): Promise<Result<null, ApiError>> {
    const [member = 1] = handle.members;
    const { owed } = handle.entry;
    const steps = [{ kind: 'clearLoad', member } as const, { kind: 'endLoad', member } as const];
    const prepared = handle.writeAhead({ owed: [...owed, ...steps] });
    if (!prepared.ok) return prepared;
    const onSessions = (ids: readonly string[]) => {
      const known = new Set([...ids, ...(this.#sessionsById.get(handle.id) ?? [])]);
      this.#sessionsById.set(handle.id, [...known].slice(0, sessionsMax));
    };
    const started = await startLoad(this.#host, { name: `load-${handle.id}`, load, servers, onSessions });
    if (!started.ok) return fail(faultsErrors.loadFailed({ problem: started.error }, { member }));
    this.#stopById.set(handle.id, started.value);
    handle.log(faultsMessages.loadStarted({ clients: load.clients, pattern: termText(load.mode), servers }));
    return ok(null);
  }

  /** `client` is a hexadecimal session id or the path of a znode. */
  hasClient({ id, entry }: FaultHandle, client: string): boolean {
    const { fault } = entry.record.request;
    if (client.startsWith('/')) return fault.kind === 'load' && `${client}/`.startsWith(`${fault.path}/`);
    return this.#sessionsById.get(id)?.includes(String(BigInt(client))) === true;
  }

  /** Returns whether the load was running. */
  async stop(handle: FaultHandle): Promise<boolean> {
    const stop = this.#stopById.get(handle.id);
    this.#stopById.delete(handle.id);
    await stop?.();
    this.#sessionsById.delete(handle.id);
    return stop !== undefined;
  }

  /** Deletes only the load's own znodes. Call after its clients have stopped. */
  async clear(
    handle: FaultHandle,
    { view, isClosing }: Ensemble,
  ): Promise<Result<DisplayText | null, ApiError>> {
    const { fault } = handle.entry.record.request;
    const znodes = fault.kind === 'load' ? znodesOfLoad(fault).filter((path) => path !== '/') : [];
    if (znodes.length === 0) return ok(null);
    const requestTimeoutMs = isClosing() ? shutdownClearTimeoutMs : clearTimeoutMs;
    const client = createZkClient({ role: 'console', servers: view().connect, requestTimeoutMs });
    try {
      // Requests are processed in order, so the parent is deleted last.
      const deleted = await Promise.all(znodes.toReversed().map((path) => client.delete({ path })));
      const failures = deleted.flatMap((response) =>
        response.ok || response.error.code === 'noNode' ? [] : [response.error],
      );
      const transient = failures.find(({ code }) => !permanentErrors.has(code));
      if (transient !== undefined)
        return fail(
          faultsErrors.loadCleanupFailed({ problem: transient.what }, { member: handle.members[0] ?? 1 }),
        );
      const errors = joinText(
        failures.map(({ what }) => what),
        '; ',
      );
      return ok(errors === '' ? faultsMessages.loadCleaned : faultsMessages.loadPartlyCleaned({ errors }));
    } finally {
      await client.close();
    }
  }
}

/** Stops the clients and deletes their znodes if possible. Returns whether the load was running. */
export async function stopLoad(
  context: Ensemble & { readonly loads: LoadFaults },
  handle: FaultHandle,
): Promise<boolean> {
  const wasRunning = await context.loads.stop(handle);
  const isCleared = context.view().leader !== null && (await context.loads.clear(handle, context)).ok;
  handle.removeUndoSteps(
    ...handle.entry.owed.filter(({ kind }) => kind === 'endLoad' || (isCleared && kind === 'clearLoad')),
  );
  return wasRunning;
}
