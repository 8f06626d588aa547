/** Starts, stops and cleans up after the clients of load faults (F25). */
import type { ApiError } from '../../api/errors.ts';
import type { LoadFault } from '../../api/faults.ts';
import { type DisplayText, joinText, termText } from '../../base/i18n/message.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { StopAsync } from '../../base/scope.ts';
import { createZkClient } from '../../client/client.ts';
import type { ZkFailureCode } from '../../client/failure.ts';
import { znodesOfLoad } from '../../fault/load-znodes.ts';
import { operationFailed } from '../../supervisor/failures.ts';
import type { ChangeEnvironment } from '../membership/environment.ts';
import type { ClientsHost } from '../workload/clients-process.ts';
import { startLoad } from '../workload/load.ts';
import type { FaultInHand } from './fault-in-hand.ts';

/** Allows members that were just started to elect a leader. */
const clearTimeoutMs = 15_000;
/** Other faults may still be active at shutdown. Unfinished cleanup stays in the journal. */
const clearAtEndTimeoutMs = 1_000;

/** Errors that a retry cannot fix: unrelated children, an ACL or an invalid path. */
const finalCodes: ReadonlySet<ZkFailureCode> = new Set(['notEmpty', 'noAuth', 'badArguments']);

type Ensemble = Pick<ChangeEnvironment, 'view' | 'isClosing'>;

export class HarmfulLoads {
  readonly #host: ClientsHost;
  readonly #ends = new Map<string, StopAsync>();

  constructor(host: ClientsHost) {
    this.#host = host;
  }

  /** `servers` is the connect string of the target members. */
  async begin(
    hand: FaultInHand,
    { load, servers }: { readonly load: LoadFault; readonly servers: string },
  ): Promise<Result<null, ApiError>> {
    const [member = 1] = hand.members;
    const { owed } = hand.entry;
    const steps = [{ kind: 'clearLoad', member } as const, { kind: 'endLoad', member } as const];
    const prepared = hand.prepare({ owed: [...owed, ...steps] });
    if (!prepared.ok) return prepared;
    const started = await startLoad(this.#host, { name: `load-${hand.id}`, load, servers });
    if (!started.ok) return fail(notBegun(member, started.error));
    this.#ends.set(hand.id, started.value);
    hand.did(faultsMessages.loadStarted({ clients: load.clients, pattern: termText(load.how), servers }));
    return ok(null);
  }

  /** Returns whether the load was running. */
  async end(hand: FaultInHand): Promise<boolean> {
    const end = this.#ends.get(hand.id);
    this.#ends.delete(hand.id);
    await end?.();
    return end !== undefined;
  }

  /** Deletes only the load's own znodes. Call after its clients have stopped. */
  async clear(
    hand: FaultInHand,
    { view, isClosing }: Ensemble,
  ): Promise<Result<DisplayText | null, ApiError>> {
    const { fault } = hand.entry.record.request;
    const znodes = fault.kind === 'load' ? znodesOfLoad(fault).filter((path) => path !== '/') : [];
    if (znodes.length === 0) return ok(null);
    const requestTimeoutMs = isClosing() ? clearAtEndTimeoutMs : clearTimeoutMs;
    const client = createZkClient({ servers: view().connect, requestTimeoutMs });
    try {
      // Requests are processed in order, so the parent is deleted last.
      const deleted = await Promise.all(znodes.toReversed().map((path) => client.delete({ path })));
      const refused = deleted.flatMap((answer) =>
        answer.ok || answer.error.code === 'noNode' ? [] : [answer.error],
      );
      const notYet = refused.find(({ code }) => !finalCodes.has(code));
      if (notYet !== undefined) return fail(notCleared(hand.members[0] ?? 1, notYet.what));
      const left = joinText(
        refused.map(({ what }) => what),
        '; ',
      );
      return ok(
        left === '' ? faultsMessages.loadCleaned : faultsMessages.loadPartlyCleaned({ errors: left })
      );
    } finally {
      await client.close();
    }
  }
}

/** Stops the clients and deletes their znodes if possible. Returns whether the load was running. */
export async function endLoad(
  site: Ensemble & { readonly loads: HarmfulLoads },
  hand: FaultInHand,
): Promise<boolean> {
  const wasThere = await site.loads.end(hand);
  const isCleared = site.view().leader !== null && (await site.loads.clear(hand, site)).ok;
  hand.settle(
    ...hand.entry.owed.filter(({ kind }) => kind === 'endLoad' || (isCleared && kind === 'clearLoad')),
  );
  return wasThere;
}

function notBegun(member: number, problem: DisplayText): ApiError {
  return operationFailed(member, {
    what: faultsMessages.loadFailed({ problem }),
    meaning: faultsMessages.loadFailedDetail,
    todo: faultsMessages.loadFailedHint,
  });
}

function notCleared(member: number, problem: DisplayText): ApiError {
  return operationFailed(member, {
    what: faultsMessages.loadCleanupFailed({ problem }),
    meaning: faultsMessages.loadCleanupFailedDetail,
    todo: faultsMessages.retryHealHint,
  });
}
