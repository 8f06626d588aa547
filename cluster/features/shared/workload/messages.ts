/**
 * IPC messages between the supervisor and a client process (`bin/workload.ts`).
 *
 *   workload:      begin → begun, second…;  judge → treesRead;  otherWrites → verdict;  end
 *   fault F25:     beginLoad → begun, sessions…;  end
 */
import { z } from 'zod';
import { displayText } from '#api/display-text.ts';
import { loadFault } from '#api/faults/kinds/load.ts';
import {
  type OtherWrite,
  otherWrite,
  permittedRollback,
  workloadRequest,
  workloadSecond,
  workloadVerdict,
  workloadView,
} from '#api/workload/workload.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { saslSettings } from '../sasl/sasl-settings.ts';

/** The requests since the start, by their kind, such as `create /shop/orders/*`. `error` is the last failure's code. */
const requestCounts = z.record(
  z.string(),
  z.object({ answered: z.number(), failed: z.number(), error: z.string() }),
);
export type RequestCounts = z.infer<typeof requestCounts>;

/** `host:port,host:port` */
const servers = z.string().min(1);

/** How to reach a cluster that Muster does not manage. It holds secrets, so it is sent only over IPC. */
const remoteAccess = z.object({
  /** The znode to create for this run. */
  root: z.string(),
  chroot: z.string(),
  tls: z
    .object({
      ca: z.string().nullable(),
      own: z.object({ certificate: z.string(), key: z.string() }).nullable(),
      verifiesHost: z.boolean(),
    })
    .nullable(),
  /** The local ports of the SSH tunnel, by `host:port`. */
  ports: z.record(z.string(), z.number()).nullable(),
  sasl: saslSettings.nullable(),
  /** `user:password` */
  digest: z.string().nullable(),
});
export type RemoteAccess = z.infer<typeof remoteAccess>;

/**
 * The request that makes the next read linearizable. ZooKeeper's leader answers `sync` before it has applied all
 * committed transactions, so there it takes a transaction.
 */
const readBarrier = z.enum(['sync', 'transaction']);
export type ReadBarrier = z.infer<typeof readBarrier>;

export interface StopOptions {
  readonly keepsZnodes?: boolean;
  /** Lists the writes of other clients in the workload's subtree. Their znodes are left out of the checks. */
  readonly readOtherWrites?: (root: string) => Promise<readonly OtherWrite[]>;
}

const clientsCommand = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('begin'),
    request: workloadRequest.extend({ seed: z.string() }),
    servers,
    historyFile: z.string(),
    remote: remoteAccess.optional(),
    readBarrier,
  }),
  z.object({ kind: z.literal('beginLoad'), load: loadFault, servers }),
  /** Updates the connect string without closing existing connections. */
  z.object({ kind: z.literal('setServers'), servers }),
  /** Paused clients keep their sessions and their znodes, but start no operation. */
  z.object({ kind: z.literal('setPaused'), isPaused: z.boolean() }),
  /** Stops the clients, reads every running member and checks the history. */
  z.object({
    kind: z.literal('judge'),
    members: z.array(z.object({ name: z.string(), server: z.string() })),
    /** Rollbacks that occurred, and rollbacks whose data loss is acceptable. */
    forgotten: z.array(permittedRollback),
    permitted: z.array(permittedRollback),
    /** The connection is read-only, so nothing may be deleted. */
    keepsZnodes: z.boolean(),
  }),
  /** Lets the check begin. It comes after the members have been read, because other clients may write until then. */
  z.object({ kind: z.literal('otherWrites'), writes: z.array(otherWrite) }),
  z.object({ kind: z.literal('end') }),
]);
export type ClientsCommand = z.infer<typeof clientsCommand>;

const clientsMessage = z.discriminatedUnion('kind', [
  /** The ensemble is accepting the clients' writes. */
  z.object({ kind: z.literal('begun') }),
  /** The session ids of a load, in decimal. */
  z.object({ kind: z.literal('sessions'), ids: z.array(z.string()) }),
  z.object({
    kind: z.literal('second'),
    second: workloadSecond,
    totals: workloadView.shape.totals,
    requests: requestCounts,
  }),
  z.object({ kind: z.literal('treesRead'), root: z.string() }),
  z.object({ kind: z.literal('verdict'), verdict: workloadVerdict }),
  /** Sent last, before the process ends. */
  z.object({ kind: z.literal('failed'), problem: displayText }),
]);
export type ClientsMessage = z.infer<typeof clientsMessage>;

export function parseClientsCommand(value: unknown): Result<ClientsCommand, string> {
  const parsed = clientsCommand.safeParse(value);
  return parsed.success ? ok(parsed.data) : fail(z.prettifyError(parsed.error));
}

export function parseClientsMessage(value: unknown): Result<ClientsMessage, string> {
  const parsed = clientsMessage.safeParse(value);
  return parsed.success ? ok(parsed.data) : fail(z.prettifyError(parsed.error));
}
