/**
 * The contract between the supervisor and a process of clients (`bin/workload.ts`): a workload that is measured and
 * judged, or a load that does harm (fault F25).
 *
 *   workload:  begin ──► begun, second … ; judge ──► verdict ; end
 *   load:      beginLoad ──► begun ; end
 */
import { z } from 'zod';
import { displayText } from '../../api/display-text.ts';
import { loadFault } from '../../api/faults.ts';
import {
  permittedCut,
  workloadRequest,
  workloadSecond,
  workloadVerdict,
  workloadView,
} from '../../api/workload.ts';
import { fail, ok, type Result } from '../../base/result.ts';

/** `host:port,host:port` */
const servers = z.string().min(1);

const clientsOrder = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('begin'),
    request: workloadRequest.extend({ seed: z.string() }),
    servers,
    historyFile: z.string(),
  }),
  z.object({ kind: z.literal('beginLoad'), load: loadFault, servers }),
  /** Where clients connect from now on; connections that stand are kept. */
  z.object({ kind: z.literal('setServers'), servers }),
  /** The clients stop; then every running member is read, and the verdict is made. */
  z.object({
    kind: z.literal('judge'),
    members: z.array(z.object({ name: z.string(), server: z.string() })),
    /** What the ensemble forgot meanwhile, and what it was allowed to. */
    forgotten: z.array(permittedCut),
    permitted: z.array(permittedCut),
  }),
  z.object({ kind: z.literal('end') }),
]);
export type ClientsOrder = z.infer<typeof clientsOrder>;

const clientsWord = z.discriminatedUnion('kind', [
  /** The ensemble takes their writes. */
  z.object({ kind: z.literal('begun') }),
  z.object({
    kind: z.literal('second'),
    second: workloadSecond,
    totals: workloadView.shape.totals,
  }),
  z.object({ kind: z.literal('verdict'), verdict: workloadVerdict }),
  /** Sent last, before the process ends. */
  z.object({ kind: z.literal('failed'), problem: displayText }),
]);
export type ClientsWord = z.infer<typeof clientsWord>;

/** Checks what came from the supervisor; the failure says what is wrong with it. */
export function parseClientsOrder(value: unknown): Result<ClientsOrder, string> {
  const parsed = clientsOrder.safeParse(value);
  return parsed.success ? ok(parsed.data) : fail(z.prettifyError(parsed.error));
}

/** Checks what came from the clients' process. */
export function parseClientsWord(value: unknown): Result<ClientsWord, string> {
  const parsed = clientsWord.safeParse(value);
  return parsed.success ? ok(parsed.data) : fail(z.prettifyError(parsed.error));
}
