/** The proxies in front of the servers. They listen only while their server runs, so a dead one refuses connections. */

import type { MemberReport } from '#api/ensemble/ensemble.ts';
import type { MemberFaults } from '#api/faults/definition/member-faults.ts';
import { assert } from '#base/assert.ts';
import type { Stop } from '#base/scope.ts';
import type { MemberRecord } from '#control/supervisor/ensemble-file.ts';
import type { LinkDependencies } from '#engine/fault-injection/faulty-link.ts';
import { machineMonotonicMs } from '#engine/member/protocol/member-messages.ts';
import { TrafficObserver } from '#engine/observation/traffic-observer.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';
import { createClock } from '#engine/runtime/clock.ts';
import { createRandom } from '#engine/runtime/random.ts';
import { peerChannels, type ServerPorts } from '../server-ports.ts';
import { ClientLinks } from './client-links.ts';
import { replaceElectionAddress } from './initial-message.ts';
import { PeerLink, probePeriodMs } from './peer-link.ts';
import { loopback } from './proxy-connection.ts';
import { TcpProxy } from './tcp-proxy.ts';

/** A follower connects to the quorum port slightly before the new leader opens it. */
const peerRetryMs = 2_000;
/** Probes skip the sockets, so they cannot resolve shorter times. */
const roundTripMinMs = 0.1;

type Server = Pick<MemberRecord, 'id' | 'clientPort'>;

export class ServerNetwork {
  readonly ports: ServerPorts;
  readonly #members: readonly Server[];
  /** The listening proxies. `from` is null for clients. */
  #proxies: { readonly from: number | null; readonly to: number; readonly proxy: TcpProxy }[] = [];
  readonly #links = new Map<string, PeerLink>();
  readonly #clients = new Map<number, ClientLinks>();
  readonly #stopProbes: Stop;

  constructor(members: readonly Server[], ports: ServerPorts, send: (report: TrafficReport) => void) {
    const dependencies: LinkDependencies = { clock: createClock(), random: createRandom() };
    this.#members = members;
    this.ports = ports;
    for (const { id } of members) {
      this.#clients.set(
        id,
        new ClientLinks(
          dependencies,
          new TrafficObserver({ member: id, nowMs: Date.now, monotonicMs: machineMonotonicMs, send }),
        ),
      );
      for (const to of this.#peersOf(id))
        this.#links.set(`${id}>${to}`, new PeerLink(dependencies, () => this.#resetConnections(id, to)));
    }
    const sendProbes = () => {
      for (const link of this.#links.values()) link.sendProbe();
      for (const { traffic } of this.#clients.values()) traffic.tick();
    };
    sendProbes();
    this.#stopProbes = dependencies.clock.every(probePeriodMs, sendProbes);
  }

  serverStarted(to: number): void {
    const { ports } = this;
    for (const from of this.#peersOf(to)) {
      for (const channel of peerChannels) {
        const returnAddress = `${loopback}:${ports.link(to, from, 'election')}`;
        const proxy = new TcpProxy(ports.link(from, to, channel), () => ({
          targetPort: ports.server(to, channel),
          retryMs: peerRetryMs,
          forward: this.#link(from, to).path,
          back: this.#link(to, from).path,
          ...(channel === 'election' && { inspect: replaceElectionAddress(returnAddress) }),
        }));
        this.#proxies.push({ from, to, proxy });
      }
    }
  }

  /** Opens the port in the connection string, once the server has opened its own. */
  async serverReady(id: number, targetPort: number): Promise<void> {
    const port = this.#members.find((member) => member.id === id)?.clientPort;
    const clients = this.#clients.get(id);
    if (port === undefined || clients === undefined || port === targetPort) return;
    const proxy = new TcpProxy(port, () => clients.createRoute(targetPort));
    this.#proxies.push({ from: null, to: id, proxy });
    await proxy.listening;
  }

  serverExited(id: number): void {
    for (const { to, proxy } of this.#proxies) if (to === id) proxy.close();
    this.#proxies = this.#proxies.filter(({ to }) => to !== id);
  }

  /** The sender's entries describe a link completely, because a cut is listed at both ends. */
  setFaults(faultsOf: (id: number) => MemberFaults): void {
    for (const { id } of this.#members) {
      const { links, clients, sessions, applications } = faultsOf(id);
      this.#clients.get(id)?.setFaults(clients);
      this.#clients.get(id)?.sessions.setFaults({ sessions, applications });
      for (const to of this.#peersOf(id))
        this.#link(id, to).setFaults(
          links.filter(({ peer, direction }) => peer === to && direction === 'to'),
        );
    }
  }

  linksOf(id: number): MemberReport['links'] {
    return this.#peersOf(id).map((peer) => {
      const incoming = this.#link(peer, id);
      const outgoing = this.#link(id, peer);
      const there = outgoing.transitMs;
      const back = incoming.transitMs;
      return {
        id: peer,
        heardMsAgo: incoming.heardMsAgo,
        roundTripMs: there === null || back === null ? null : Math.max(roundTripMinMs, there + back),
        losses: incoming.losses + outgoing.losses,
      };
    });
  }

  close(): void {
    this.#stopProbes();
    for (const { id } of this.#members) this.serverExited(id);
    for (const link of this.#links.values()) link.close();
  }

  #resetConnections(from: number, to: number): void {
    for (const entry of this.#proxies)
      if (entry.from === from && entry.to === to) entry.proxy.resetConnections();
  }

  #peersOf(id: number): readonly number[] {
    return this.#members.flatMap((member) => (member.id === id ? [] : [member.id]));
  }

  #link(from: number, to: number): PeerLink {
    const link = this.#links.get(`${from}>${to}`);
    assert(link !== undefined, 'the link does not exist', { from, to });
    return link;
  }
}
