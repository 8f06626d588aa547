/** Clients that do harm, of every fault that asked for some. */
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

/** Members that were just started elect a leader first. */
const clearTimeoutMs = 15_000;
/** Conditions may still hold then, and what is left stays on record. */
const clearAtEndTimeoutMs = 1_000;

/** Answers that repeating does not change: a znode with somebody else's below it, an ACL, a path that is none. */
const finalCodes: ReadonlySet<ZkFailureCode> = new Set(['notEmpty', 'noAuth', 'badArguments']);

type Ensemble = Pick<ChangeEnvironment, 'view' | 'isClosing'>;

export class HarmfulLoads {
  readonly #host: ClientsHost;
  readonly #ends = new Map<string, StopAsync>();

  constructor(host: ClientsHost) {
    this.#host = host;
  }

  /** `servers`: those that are to suffer. */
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
    hand.did(faultsMessages.clientsMakeAt({ clients: load.clients, how: termText(load.how), servers }));
    return ok(null);
  }

  /** Returns whether there was one. */
  async end(hand: FaultInHand): Promise<boolean> {
    const end = this.#ends.get(hand.id);
    this.#ends.delete(hand.id);
    await end?.();
    return end !== undefined;
  }

  /** Removes what the clients wrote, once they are gone. What somebody else put beside it stays. */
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
      // In the order of the requests: the parent goes last.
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
        faultsMessages.whatClientsWrote({ left: left === '' ? '' : faultsMessages.butForWhat({ left }) }),
      );
    } finally {
      await client.close();
    }
  }
}

/** Ends the clients now, and removes what they wrote if that can be done; returns whether there were any. */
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
    what: faultsMessages.loadDidNot({ problem }),
    meaning: faultsMessages.clientsWereSent,
    todo: faultsMessages.lookAtMuster,
  });
}

function notCleared(member: number, problem: DisplayText): ApiError {
  return operationFailed(member, {
    what: faultsMessages.whatClientsLoad({ problem }),
    meaning: faultsMessages.clientsGoneRemoving,
    todo: faultsMessages.lookAtMuster2,
  });
}
