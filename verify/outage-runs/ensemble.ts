/** The servers and clients of one scenario, and the operations that break them. Runs inside the sandbox. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { ChildLauncher, endAll, signalAll } from '#client/testing/launcher.ts';
import {
  quickStartFlags,
  quickTiming,
  RealServer,
  type Settings,
  serverArguments,
  serverList,
  untilServing,
} from '#client/testing/real-server.ts';
import { until } from '#client/testing/until.ts';
import { isAtLeast, type Release } from './releases.ts';
import { address, clientHost, hostFolder, hostName, hostsFile, shell, spawnOn } from './sandbox.ts';

export const conf = '/opt/zookeeper/conf';
export const classArchive = '/opt/zookeeper/cache/classes.jsa';
export const peerLine = (host: number): string => `${hostName(host)}:2888:3888`;
export const debianClassPath = ['zookeeper', 'slf4j-log4j12', 'log4j-1.2', 'servlet-api']
  .map((name) => `/usr/share/java/${name}.jar`)
  .join(':');

export class Ensemble {
  readonly release: Release;
  readonly ids: readonly number[];
  /** The server that the scenario breaks. */
  target: number;
  leader = 0;
  readonly #servers = new Map<number, RealServer<ChildLauncher>>();
  readonly #flags = new Map<number, readonly string[]>();
  #client: ChildLauncher | null = null;
  readonly #held: (Server | ZkClient | ChildProcess)[] = [];
  #znodes = 0;

  constructor(release: Release, size: number, target: number) {
    this.release = release;
    this.ids = Array.from({ length: size }, (_, index) => index + 1);
    this.target = target;
    const peers = serverList(size === 1 ? [] : this.ids, peerLine);
    for (const host of [...this.ids, clientHost]) {
      this.writeConf(host, release.logging.file, release.logging.configuration(release.pattern));
      this.writeConf(host, 'hosts', `127.0.0.1 localhost\n${hostsFile}`);
    }
    for (const id of this.ids) {
      this.configure([id], {
        ...quickTiming,
        dataDir: '/var/lib/zookeeper',
        clientPort: 2181,
        clientPortAddress: address(id),
        ...(isAtLeast(release, '3.5') && { 'admin.enableServer': 'false' }),
        ...peers,
      });
      if (size > 1) this.inData(id, `echo ${id} > myid`);
    }
  }

  get others(): number[] {
    return this.ids.filter((id) => id !== this.target);
  }

  /** A host outside the ensemble can have a server too. */
  server(host: number): RealServer<ChildLauncher> {
    const args = () => serverArguments(this.#flagsOf(host), this.classPath('lib'), `${conf}/zoo.cfg`);
    const server =
      this.#servers.get(host) ??
      new RealServer({
        address: { host: address(host), port: 2181 },
        configurationFile: `${hostFolder(host)}/conf/zoo.cfg`,
        launcher: new ChildLauncher(() => spawnOn(host, ['java', ...args()])),
      });
    this.#servers.set(host, server);
    return server;
  }

  configure(ids: readonly number[], settings: Settings): void {
    for (const id of ids) this.server(id).configure(settings);
  }

  /** Replaces the additional JVM flags for the next start. */
  setFlags(hosts: readonly number[], ...flags: string[]): void {
    for (const host of hosts) this.#flags.set(host, flags);
  }

  writeConf(host: number, name: string, text: string): void {
    writeFileSync(`${hostFolder(host)}/conf/${name}`, text);
  }

  inData(id: number, script: string): string {
    return shell(script, `${hostFolder(id)}/data`);
  }

  log(host: number): string {
    return readFileSync(`${hostFolder(host)}/log`, 'utf8');
  }

  get jvmFlags(): string[] {
    const { property, file } = this.release.logging;
    return [
      '-Xmx256m',
      ...quickStartFlags,
      '-XX:-UsePerfData',
      ...(existsSync(`/srv${classArchive}`)
        ? [`-XX:SharedArchiveFile=${classArchive}`, '-Xlog:disable']
        : []),
      // On a busy machine, a new leader needs longer than the default to open its port.
      '-Dzookeeper.leaderConnectDelayDuringRetryMs=1000',
      // The logs must not identify the machine's kernel.
      '-Dos.version=6.1.0',
      `-Djdk.net.hosts.file=${conf}/hosts`,
      `-D${property}=file:${conf}/${file}`,
    ];
  }

  #flagsOf(host: number): string[] {
    return [...this.jvmFlags, ...(this.#flags.get(host) ?? [])];
  }

  #launchersOf(...hosts: number[]): ChildLauncher[] {
    return hosts.flatMap((host) => (host === clientHost ? (this.#client ?? []) : this.server(host).launcher));
  }

  classPath(folder: string): string {
    return this.release.jars === null ? debianClassPath : `/opt/zookeeper/${folder}/*`;
  }

  start(...ids: number[]): void {
    for (const id of ids) this.server(id).launcher.launch();
  }

  /** Starts `zkCli`, which runs `commands` and then waits for more. */
  startClient(ids: readonly number[], commands = '', port = 2181): void {
    const servers = ids.map((id) => `${hostName(id)}:${port}`).join(',');
    const main = 'org.apache.zookeeper.ZooKeeperMain';
    const args = [...this.#flagsOf(clientHost), '-cp', this.classPath('client'), main, '-server', servers];
    this.#client = new ChildLauncher(() => spawnOn(clientHost, ['java', ...args]));
    this.#client.launch().stdin?.write(commands);
  }

  isRunning(host: number): boolean {
    return this.#launchersOf(host).some((launcher) => launcher.pids().length > 0);
  }

  signal(host: number, signal: NodeJS.Signals): void {
    signalAll(this.#launchersOf(host), signal);
  }

  stop(...hosts: number[]): Promise<void> {
    return endAll(this.#launchersOf(...hosts), 'SIGTERM');
  }

  async restart(...ids: number[]): Promise<void> {
    await this.stop(...ids);
    this.start(...ids);
  }

  srvr(id: number): Promise<string> {
    return this.server(id).srvr();
  }

  async untilServing(ids = this.ids): Promise<void> {
    const modes = await untilServing(ids.map((id) => this.server(id)));
    this.leader = ids[modes.findIndex((mode) => mode === 'leader' || mode === 'standalone')] ?? this.leader;
  }

  async untilLogged(pattern: RegExp, hosts = [...this.ids, clientHost]): Promise<void> {
    await until(String(pattern), () => hosts.some((host) => pattern.test(this.log(host))));
  }

  /** Starts every server, writes some znodes and makes a follower the target. */
  async form(): Promise<void> {
    this.start(...this.ids);
    await this.untilServing();
    if (this.target === this.leader) this.target = this.others[0] ?? this.target;
    await this.write(this.leader);
  }

  /** Creates znodes until one fails, and returns whether all were created. */
  async tryWrite(id: number, { count = 10, dataBytes = 100, nameBytes = 0 } = {}): Promise<boolean> {
    const client = createZkClient({ servers: `${address(id)}:2181` });
    const data = Buffer.alloc(dataBytes, 'value ');
    let isWritten = true;
    for (let index = 0; index < count && isWritten; index++) {
      const path = `/item-${this.#znodes++}`.padEnd(nameBytes, 'x');
      isWritten = (await client.create({ path, data })).ok;
    }
    await client.close();
    return isWritten;
  }

  async write(id: number, sizes: Parameters<Ensemble['tryWrite']>[1] = {}): Promise<void> {
    if (!(await this.tryWrite(id, sizes))) throw new Error(`A write to server ${id} failed`);
  }

  async occupyPort(id: number, port: number): Promise<void> {
    const server = createServer((socket) => socket.destroy()).listen(port, address(id));
    this.#held.push(server);
    await once(server, 'listening');
  }

  async holdSession(id: number): Promise<void> {
    const client = createZkClient({ servers: `${address(id)}:2181` });
    this.#held.push(client);
    if (!(await client.exists('/')).ok) throw new Error(`Server ${id} granted no session`);
  }

  async delaySyncs(id: number, seconds: number): Promise<void> {
    const injection = ['-e', 'trace=fdatasync', '-e', `inject=fdatasync:delay_enter=${seconds}s`];
    const strace = spawn('strace', [
      '-f',
      '-o/dev/null',
      ...injection,
      `-p${this.server(id).launcher.child?.pid}`,
    ]);
    this.#held.push(strace);
    await once(strace.stderr, 'data');
  }

  /** Undoes `occupyPort`, `holdSession` and `delaySyncs`. */
  async releaseAll(): Promise<void> {
    for (const held of this.#held.splice(0)) {
      if ('kill' in held) held.kill();
      else await held.close();
    }
  }

  /** Saves what an operator would collect from each host that has run a process. */
  async collect(folder: string): Promise<void> {
    mkdirSync(folder, { recursive: true });
    const started = this.ids.filter((id) => this.server(id).launcher.child !== null);
    const reports = await Promise.all(started.map((id) => this.srvr(id)));
    for (const [index, id] of started.entries()) {
      const server = join(folder, hostName(id));
      mkdirSync(server);
      writeFileSync(join(server, 'srvr.txt'), reports[index] ?? '');
      writeFileSync(join(server, 'zookeeper.log'), this.log(id));
      const source = hostFolder(id);
      shell(
        `for file in ${source}/conf/zoo.cfg* ${source}/data/myid; do [ ! -f $file ] || cat $file > \${file##*/}; done`,
        server,
      );
      writeFileSync(join(server, 'ls.txt'), this.inData(id, 'LC_ALL=C TZ=UTC ls -l version-2 2>&1 || :'));
    }
    if (this.#client !== null) writeFileSync(join(folder, 'client.log'), this.log(clientHost));
  }
}
