/**
 * Keeps a rolling restart from stopping the last server that is known to serve the clients of a port.
 *
 * A change whose effect is unknown can lock clients out. Each stop drives them to the servers that still run as before,
 * so nothing fails until the last of those stops, and that step cannot be taken back. It therefore needs positive
 * evidence: another server has accepted a request of Muster's on that port, or a real client stays connected to it there.
 */
import type { CheckedServer } from '#api/outage/restart-check.ts';
import { isServing } from '../../repair-plan/predicates.ts';
import type { Member } from '../../repair-plan/situation.ts';
import { acceptsRequests } from '../../runner/client-access.ts';
import { clientPorts, type PortKind } from '../../runner/client-sockets.ts';
import { isLasting, sampleSeconds } from './client-watch.ts';
import type { CheckedEnsemble, RestartEnvironment } from './restart-environment.ts';
import type { RestartState } from './restart-progress.ts';

/** A client that the previous stop has disconnected may still be waiting to try again. */
const samplesMax = 4;

export interface UntestedPort {
  readonly kind: PortKind;
  readonly port: string;
  /** The servers on which a client could test it. */
  readonly others: readonly Member[];
}

export const hasUnknownChange = ({ obstacles }: CheckedServer): boolean =>
  obstacles.some(({ safe, isConfirmable }) => safe === 'unknown' && isConfirmable);

type Probes = Pick<RestartEnvironment, 'probeAccess' | 'sampleSockets'>;

/** Returns the ports whose clients could be left without any server by the restart of this one. */
export async function findUntestedPorts(
  member: Member,
  { context }: CheckedEnsemble,
  { inDoubt = [], done }: Pick<RestartState, 'inDoubt' | 'done'>,
  probes: Probes,
): Promise<readonly UntestedPort[]> {
  // The latest check cannot tell: it no longer doubts a value that a restarted server has in use.
  const runsAsBefore = ({ site }: Member) => inDoubt.includes(site.name) && !done.includes(site.name);
  if (!runsAsBefore(member)) return [];
  const untested: UntestedPort[] = [];
  for (const [kind, port] of clientPorts(member.site)) {
    const others = context.members.filter(
      (it) => it !== member && isServing(it) && clientPorts(it.site).has(kind),
    );
    // Without another server that has the port, the confirmation has covered this very stop.
    if (others.length === 0 || others.some(runsAsBefore)) continue;
    const found = { kind, port, others };
    if (!(await servesMuster(found, probes)) && (await strandsClients(member, found, probes)))
      untested.push(found);
  }
  return untested;
}

async function servesMuster({ kind, others }: UntestedPort, { probeAccess }: Probes): Promise<boolean> {
  for (const other of others) {
    const access = await probeAccess(other);
    if (access.ok && acceptsRequests(access.value, clientPorts(other.site).get(kind))) return true;
  }
  return false;
}

/**
 * Whether this server has clients on the port, and none stays on another. A table that cannot be read may have some.
 * A new process on a busy host can need a whole sample to reject a client, so a connection must last through two.
 */
async function strandsClients(
  member: Member,
  { kind, others }: UntestedPort,
  probes: Probes,
): Promise<boolean> {
  let earlier: ReadonlySet<string> = new Set();
  for (let count = 0; count < samplesMax; count += 1) {
    const [own, ...theirs] = await Promise.all(
      [member, ...others].map((it) => probes.sampleSockets(it, sampleSeconds)),
    );
    const lasting = theirs
      .flatMap((sockets) => sockets ?? [])
      .filter((it) => it.kind === kind && isLasting(it))
      .map(({ address, port }) => `${address} ${port}`);
    if (lasting.some((it) => earlier.has(it))) return false;
    earlier = new Set(lasting);
    if (count === 0 && own?.some((it) => it.kind === kind && it.life !== 'closed') === false) return false;
  }
  return true;
}
