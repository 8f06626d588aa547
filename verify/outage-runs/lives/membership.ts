/** The members of one ensemble over its life, and the operations with which an operator changes them. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { assert } from '#base/assert.ts';
import { configPath } from '#base/path.ts';
import { createZkClient } from '#client/client.ts';
import { until } from '#client/testing/until.ts';
import { peerLine } from '../ensemble.ts';
import type { Hosts } from '../repair/hosts.ts';
import { address, clientHost, hostFolder, serverHosts, shell, userId } from '../sandbox.ts';

/** After a replacement, the id of a server differs from the number of its host. */
export interface Server {
  readonly host: number;
  readonly id: number;
  readonly isObserver: boolean;
}

const superUser = 'super:secret';
const superDigest = `super:${createHash('sha1').update(superUser).digest('base64')}`;

const lineOf = ({ host, isObserver }: Server) => `${peerLine(host)}${isObserver ? ':observer' : ''}`;

/** Equal for two lists with the same ids, hosts and roles, however the lines are written. */
export const describeList = (text: string): string =>
  [...text.matchAll(/^server\.(\d+)=([^:]+):\d+:\d+(:observer)?/gm)]
    .map(([, id, host, role = '']) => `${id}=${host}${role}`)
    .sort()
    .join(' ');

export const withoutObservers = (description: string): string =>
  description.replace(/ ?\S+:observer/g, '').trim();

export class Membership {
  readonly hosts: Hosts;
  /** The last committed membership. */
  servers: readonly Server[] = [];
  /** The hosts of former members, with their files as they left them. */
  readonly retired: number[] = [];
  usesReconfig = false;
  runsRelease34 = false;
  readonly #unused = [...serverHosts];

  constructor(hosts: Hosts) {
    this.hosts = hosts;
  }

  get memberHosts(): number[] {
    return this.servers.map(({ host }) => host);
  }

  get voters(): readonly Server[] {
    return this.servers.filter(({ isObserver }) => !isObserver);
  }

  get spareHosts(): number {
    return this.#unused.length;
  }

  get description(): string {
    return describeList(this.servers.map((it) => `server.${it.id}=${lineOf(it)}`).join('\n'));
  }

  /** Takes an unused host. */
  provision(isObserver: boolean, id?: number): Server {
    const host = this.#unused.shift();
    assert(host !== undefined, 'an event that needs a host checks that one is left');
    this.hosts.zk.inData(host, `echo ${id ?? host} > myid`);
    return { host, id: id ?? host, isObserver };
  }

  /** Replaces the whole `zoo.cfg` of each target, as configuration management does. */
  writeList(targets: readonly Server[], list: readonly Server[]): void {
    const client = (it: Server) => (this.usesReconfig ? `;${address(it.host)}:2181` : '');
    for (const { host, isObserver } of targets) {
      this.hosts.zk.configure([host], {
        ...Object.fromEntries(serverHosts.map((id) => [`server.${id}`, null])),
        ...Object.fromEntries(list.map((it) => [`server.${it.id}`, `${lineOf(it)}${client(it)}`])),
        peerType: isObserver ? 'observer' : null,
        ...(this.usesReconfig && {
          reconfigEnabled: 'true',
          standaloneEnabled: 'false',
          clientPort: null,
          clientPortAddress: null,
          'DigestAuthenticationProvider.superDigest': superDigest,
        }),
      });
      shell(`chown -R ${userId(host)} conf`, hostFolder(host));
    }
  }

  /** The list that the next start of this host reads. */
  listOn(host: number): string {
    const read = (name: string) => readFileSync(`${hostFolder(host)}/conf/${name}`, 'utf8');
    const dynamicFile = /^dynamicConfigFile=(.*)$/m.exec(read('zoo.cfg'))?.[1];
    return describeList(read(dynamicFile === undefined ? 'zoo.cfg' : basename(dynamicFile)));
  }

  /** Only with `reconfig` is this znode up to date on every server. */
  async servedList(host: number): Promise<string> {
    const client = createZkClient({ servers: `${address(host)}:2181` });
    const znode = await client.getData(configPath);
    await client.close();
    if (!znode.ok) throw new Error(`Host ${host} gave no session`);
    return describeList(Buffer.from(znode.value.data).toString());
  }

  /** Also finds the leader. */
  untilServing = (except: readonly number[] = []): Promise<void> =>
    this.hosts.zk.untilServing(this.memberHosts.filter((host) => !except.includes(host)));

  /** Waits for each server before it restarts the next. `absent` are the hosts that stay down. */
  async restartInTurn(hosts: readonly number[], absent: readonly number[] = []): Promise<void> {
    for (const host of hosts) {
      await this.hosts.kill(host);
      await this.hosts.launch(host);
      await this.hosts.zk.untilServing([host]);
    }
    await this.untilServing(absent);
  }

  leaderLast(hosts: readonly number[]): readonly number[] {
    const isLeader = (host: number) => Number(host === this.hosts.zk.leader);
    return hosts.toSorted((a, b) => isLeader(a) - isLeader(b));
  }

  /** The hosts in `absent` are down, and keep their old list. A removed server is stopped and stays so. */
  async change(next: readonly Server[], absent: readonly number[] = []): Promise<void> {
    const has = (list: readonly Server[]) => (server: Server) =>
      list.some(({ host }) => host === server.host);
    const joining = next.filter((it) => !has(this.servers)(it));
    const leaving = this.servers.filter((it) => !has(next)(it)).map(({ host }) => host);
    const staying = next.filter(has(this.servers)).filter(({ host }) => !absent.includes(host));
    this.retired.push(...leaving);
    if (this.usesReconfig) await this.#reconfigure({ next, joining, leaving, staying });
    else await this.#edit({ next, joining, leaving, staying }, absent);
    await this.untilServing(absent);
  }

  async #reconfigure({ next, joining, leaving, staying }: Change): Promise<void> {
    const { hosts } = this;
    for (const server of joining) {
      // A server that takes over an id cannot run beside its predecessor.
      const predecessors = this.servers.filter(({ id }) => id === server.id);
      await hosts.kill(...predecessors.map(({ host }) => host));
      this.writeList([server], [...this.servers.filter(({ id }) => id !== server.id), server]);
      await hosts.launch(server.host);
      await hosts.zk.untilServing([...staying.map(({ host }) => host), server.host]);
    }
    const lines = next.map((it) => `server.${it.id}=${lineOf(it)};${address(it.host)}:2181`);
    const through = staying[0]?.host ?? 0;
    this.servers = next;
    hosts.zk.startClient(
      [through],
      `addauth digest ${superUser}\nreconfig -members ${lines.join(',')}\nquit\n`,
    );
    await until('the reconfig', () => staying.every(({ host }) => this.listOn(host) === this.description));
    await hosts.zk.stop(clientHost);
    await hosts.kill(...leaving);
  }

  async #edit({ next, joining, leaving, staying }: Change, absent: readonly number[]): Promise<void> {
    const { hosts } = this;
    const restarted = staying.map(({ host }) => host);
    const keepsQuorum = 2 * (staying.filter(({ isObserver }) => !isObserver).length - 1) > this.voters.length;
    const onlyGrows = leaving.length + absent.length === 0;
    this.servers = next;
    await hosts.kill(...leaving);
    this.writeList([...joining, ...staying], next);
    await hosts.launch(...joining.map(({ host }) => host));
    // In release 3.4, a new voter cannot follow a leader that does not list it.
    if ((keepsQuorum || onlyGrows) && !this.runsRelease34) {
      await this.untilServing(absent);
      return this.restartInTurn(this.leaderLast(restarted), absent);
    }
    await hosts.kill(...restarted);
    await hosts.launch(...restarted);
  }
}

interface Change {
  readonly next: readonly Server[];
  readonly joining: readonly Server[];
  readonly staying: readonly Server[];
  readonly leaving: readonly number[];
}
