/**
 * Keeps a rolling restart from stopping the last server that is known to serve the clients of a port.
 *
 * A change whose effect is unknown can lock clients out. Each stop drives them to the servers that still run as before,
 * so nothing fails until the last of those stops, and that step cannot be taken back. It therefore needs positive
 * evidence: another server has accepted a request of Muster's on that port, or a real client stays connected to it there.
 * A running process with the change is not sufficient evidence.
 */
import type { RestartObstacle } from '#api/outage/restart-check.ts';
import { isServing } from '../../repair-plan/predicates.ts';
import type { Member } from '../../repair-plan/situation.ts';
import { acceptsRequests } from '../../runner/client-access.ts';
import { type ClientSocket, clientPorts, type PortKind } from '../../runner/client-sockets.ts';
import { doubtsOf, runsAsBefore } from './change-spread.ts';
import { isLasting, sampleSeconds } from './client-watch.ts';
import type { CheckedEnsemble, RestartEnvironment } from './restart-environment.ts';

/** A client that the previous stop has disconnected may still be waiting to try again. */
const samplesMax = 4;

export interface UntestedPort {
  readonly kind: PortKind;
  readonly port: string;
  /** The servers on which a client could test it. */
  readonly others: readonly Member[];
}

/** The server that is to be stopped, and all those that this run has yet to restart. */
export interface NextStop {
  readonly member: Member;
  readonly waiting: readonly Member[];
}

type Probes = Pick<RestartEnvironment, 'probeAccess' | 'sampleSockets'>;

/** Returns the ports whose clients could be left without any server by this stop. */
export async function findUntestedPorts(
  stop: NextStop,
  checked: CheckedEnsemble,
  probes: Probes,
): Promise<readonly UntestedPort[]> {
  const { member } = stop;
  const doubts = doubtsOf(member, checked);
  if (doubts.length === 0) return [];
  const untested: UntestedPort[] = [];
  for (const [kind, port] of clientPorts(member.site)) {
    const others = checked.context.members.filter(
      (it) => it !== member && isServing(it) && clientPorts(it.site).has(kind),
    );
    // Without another server that has the port, the confirmation has covered this very stop.
    if (others.length === 0 || others.some((it) => runsAsBefore(it, stop, checked))) continue;
    const found = { kind, port, others };
    if (!(await servesMuster(found, doubts, probes)) && (await strandsClients(member, found, probes)))
      untested.push(found);
  }
  return [...untested, ...(await findEndingPorts(stop, checked, probes))];
}

/** The configuration no longer names these ports, so their clients have no server after the last one that listens. */
async function findEndingPorts(
  { member }: NextStop,
  checked: CheckedEnsemble,
  { sampleSockets }: Probes,
): Promise<readonly UntestedPort[]> {
  const others = checked.context.members.filter((it) => it !== member && isServing(it));
  // On a shared host, each server has other ports.
  const keeps = (other: Member, port: number) =>
    other.site.listeners?.some((it) => it.port === port) ||
    doubtsOf(other, checked).some(({ endingPort }) => other.site.sharesHost && endingPort !== undefined);
  const found: UntestedPort[] = [];
  for (const { endingPort } of others.length > 0 ? doubtsOf(member, checked) : []) {
    if (endingPort === undefined || others.some((it) => keeps(it, endingPort))) continue;
    const secureClient = { host: '', port: String(endingPort), isOnly: true };
    const sockets = await sampleSockets({ ...member, site: { ...member.site, secureClient } }, sampleSeconds);
    if (mayHaveClients(sockets, 'secure')) found.push({ kind: 'secure', port: secureClient.port, others });
  }
  return found;
}

/** If the socket table cannot be read, the server may have clients. */
const mayHaveClients = (sockets: readonly ClientSocket[] | null | undefined, kind: PortKind) =>
  sockets?.some((it) => it.kind === kind && it.life !== 'closed') ?? true;

/** A request without credentials shows nothing about logins, or about TLS on a port that also takes plain text. */
async function servesMuster(
  { kind, others }: UntestedPort,
  doubts: readonly RestartObstacle[],
  { probeAccess }: Probes,
): Promise<boolean> {
  for (const other of others) {
    const { site } = other;
    const needsCredentials = doubts.some(
      ({ credentials }) => credentials === 'login' || (credentials === 'tls' && site.client.mayUseTls),
    );
    const access = await probeAccess(other);
    const relevant = access.ok ? access.value.filter(({ isSaved }) => isSaved || !needsCredentials) : [];
    if (acceptsRequests(relevant, clientPorts(site).get(kind))) return true;
  }
  return false;
}

/**
 * Whether this server has clients on the port, while no other server keeps one.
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
    if (count === 0 && !mayHaveClients(own, kind)) return false;
  }
  return true;
}
