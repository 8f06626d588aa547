/** The installed servers of one seed, and what can be observed of them without the routine's script. */
import { assert } from '#base/assert.ts';
import {
  formatSettings,
  mainClass,
  RealServer,
  serverList,
  untilServing,
} from '#client/testing/real-server.ts';
import { until } from '#client/testing/until.ts';
import type { Release } from '../releases.ts';
import { Hosts, runOn } from '../repair/hosts.ts';
import { address, hostName } from '../sandbox.ts';
import { type Installation, install } from './installations.ts';
import { Machine, prepareNetwork } from './machine.ts';
import type { RoutineSettings } from './settings.ts';

export interface Server extends Installation {
  readonly id: number;
  readonly machine: Machine;
  readonly port: number;
}

export interface Status {
  readonly id: number;
  readonly mode: string;
  readonly zxid: number;
}

export class Servers extends Hosts {
  readonly settings: RoutineSettings;
  readonly all: Server[] = [];
  /** The servers whose logs the outage has damaged. */
  readonly damaged = new Set<number>();

  private constructor(release: Release, settings: RoutineSettings) {
    super(release, { voters: settings.voters });
    this.settings = settings;
  }

  static async install(release: Release, settings: RoutineSettings): Promise<Servers> {
    const servers = new Servers(release, settings);
    const { monitoring, layout } = settings;
    const isShared = layout === 'sharedHost';
    const offset = (id: number) => (isShared ? id - 1 : 0);
    const list = serverList(
      servers.voters,
      (id) => `${hostName(isShared ? 1 : id)}:${2888 + offset(id)}:${3888 + offset(id)}`,
    );
    prepareNetwork();
    for (const id of servers.voters) {
      const machine = (isShared ? servers.all[0]?.machine : undefined) ?? (await Machine.boot(id));
      const port = 2181 + offset(id);
      const configuration = formatSettings({
        tickTime: 500,
        initLimit: 60,
        syncLimit: 30,
        maxSessionTimeout: 40_000,
        preAllocSize: 64,
        snapCount: 200,
        clientPort: port,
        ...(monitoring === 'AdminServer'
          ? { 'admin.serverPort': 8080 + offset(id) }
          : { 'admin.enableServer': 'false' }),
        '4lw.commands.whitelist': monitoring === 'mntr' ? 'srvr,mntr' : null,
        ...list,
      });
      const installation = install({ machine, id, release, settings }, configuration);
      servers.all.push({ ...installation, id, machine, port });
    }
    return servers;
  }

  at(id: number): Server {
    const server = this.all[id - 1];
    assert(server !== undefined, 'unknown server');
    return server;
  }

  get reachable(): number[] {
    return this.voters.filter((id) => !this.isOff(id));
  }

  clientAddress(id: number): string {
    return `${address(this.at(id).machine.host)}:${this.at(id).port}`;
  }

  protected override server(id: number): RealServer {
    const { machine, port, conf, start } = this.at(id);
    return new RealServer({
      address: { host: address(machine.host), port },
      configurationFile: conf,
      launcher: { launch: () => runOn(machine.host, start), pids: () => machine.processes(mainClass, conf) },
      srvrTimeoutMs: 10_000,
    });
  }

  override async form(...ids: number[]): Promise<void> {
    await this.launch(...ids);
    await untilServing(ids.map((id) => this.server(id)));
  }

  /** The supervisor stops restarting the server, as systemd does at its start limit. */
  override async kill(...ids: number[]): Promise<void> {
    await super.kill(...ids);
    for (const { machine, onRequest } of ids.map((id) => this.at(id)))
      machine.run(onRequest['OWN_STOP'] ?? ':');
  }

  /** Has one entry for each serving server. */
  async statuses(): Promise<Status[]> {
    const answers = this.reachable.map(async (id) => {
      const [, zxid, mode] = /Zxid: (\w+)\s+Mode: (\w+)/.exec(await this.server(id).srvr()) ?? [];
      return mode === undefined ? [] : [{ id, mode, zxid: Number(zxid) }];
    });
    return (await Promise.all(answers)).flat();
  }

  override async serving(): Promise<number[]> {
    return (await this.statuses()).map(({ id }) => id);
  }

  /** Waits until every running server serves. */
  async leader(): Promise<number> {
    let leader: Status | undefined;
    await until('a leader', async () => {
      const statuses = await this.statuses();
      leader = statuses.find(({ mode }) => mode === 'leader');
      const running = this.reachable.filter((id) => !this.damaged.has(id) && this.processes(id).length > 0);
      return leader !== undefined && running.every((id) => statuses.some((it) => it.id === id));
    });
    return leader?.id ?? 0;
  }
}
