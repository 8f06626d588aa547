/** Real servers that differ from the practice servers, each with a shell in which the routine's script is loaded. */
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, onTestFinished } from 'vitest';
import { routineScript } from '#api/runbook/routine-script.ts';
import { shellQuote } from '#base/command-text.ts';
import { createZkClient } from '#client/client.ts';
import { endAll, findPids, signalAll } from '#client/testing/launcher.ts';
import {
  formatSettings,
  RealServer,
  serverArguments,
  serverList,
  untilServing,
} from '#client/testing/real-server.ts';
import { hostContext, stateFolder } from '#control/console-server/state-folder.ts';
import { findInstallation } from '#control/drivers/zookeeper/installation.ts';
import { loggingConfigurations } from '#control/drivers/zookeeper/logging.ts';
import { freePorts } from '#control/supervisor/testing/free-ports.ts';
import { temporaryFolder } from '#control/supervisor/testing/temporary-folder.ts';
import type { TaughtCommand } from '#drills/course/taught-commands.ts';
import { commandLine, type Placeholders } from '../examine.ts';

const installation = await findInstallation({ stateFolder: stateFolder(hostContext()) });
export const hasZooKeeper = installation.ok;
const debianJar = '/usr/share/java/zookeeper.jar';

/** Only root can run the servers as another user, who must be able to read the installation. */
export const hasOtherOwner = process.getuid?.() === 0 && existsSync(debianJar);
const asOwner = hasOtherOwner ? 'setpriv --reuid=65534 --regid=65534 --clear-groups ' : '';
export const patience = { timeout: 120_000, interval: 300 };

/**
 * Server 1 has linked folders, a service manager that restarts it, and the settings as functions. Server 2 has a
 * `dataLogDir`, Windows line ends, and scripts like Kafka's. Server 3 has a linked `myid` and no log, as on Debian.
 */
const layouts = [
  'mkdir "real data" database; ln -s "real data" data; ln -s ../database data/version-2; echo 1 >data/myid',
  'mkdir data txlog; echo 2 >data/myid; printf "dataLogDir = %s/txlog \\r\\n" "$PWD" >>zoo.cfg',
  'mkdir data; echo 3 >myid; ln -s ../myid data/myid',
];

interface Outcome {
  readonly code: unknown;
  readonly output: string;
}

export class Host {
  /** Wraps each command without `--force` that could stop a server, so that a test can check its effect. */
  aroundStop = (run: () => Promise<Outcome>) => run();
  readonly id: number;
  readonly folder: string;
  readonly port: number;
  readonly transcript: string[];
  readonly server: RealServer;
  readonly #settings: string;

  constructor(id: number, { root, port, transcript }: { root: string; port: number; transcript: string[] }) {
    assert(installation.ok);
    const { java, classPath, logging } = installation.value;
    const folder = join(root, `zk${id}`);
    const logger = ['slf4j-log4j12', 'log4j-1.2'].map((name) => `/usr/share/java/${name}.jar`);
    const isDebian = hasOtherOwner || classPath.includes(debianJar);
    const { option, fileName, server } = loggingConfigurations[isDebian ? 'log4j' : logging];
    const jars = (isDebian ? [debianJar, ...logger] : classPath).join(':');
    const configurationFile = join(folder, 'zoo.cfg');
    const flags = ['-Xmx96m', '-XX:TieredStopAtLevel=1', `${option}${fileName}`];
    const command =
      asOwner + [java, ...serverArguments(flags, jars, configurationFile)].map(shellQuote).join(' ');
    const pattern = `^[^ ]*java .*QuorumPeerMain ${folder}/`;
    const findPid = `pgrep -f '${pattern}'`;
    const restarting = `start) [ -e enabled ] && exit; : >enabled
  (while [ -e enabled ]; do ${command}; sleep 1; done; : >stopped) >/dev/null 2>&1 </dev/null & ;;
stop) [ -e enabled ] || exit 0; rm enabled
  until [ -e stopped ]; do kill -9 $(${findPid}) 2>/dev/null; sleep 0.2; done; rm stopped ;;`;
    const plain = `start) ${command} >/dev/null 2>&1 </dev/null & ;;
stop) kill ${id === 2 ? '' : '-9 '}$(${findPid}) 2>/dev/null || { echo 'No server to stop'; exit 1; } ;;`;
    mkdirSync(join(folder, 'copies'), { recursive: true });
    writeFileSync(join(folder, fileName), server);
    writeFileSync(join(folder, routineScript.fileName), routineScript.text);
    writeFileSync(
      join(folder, 'manager'),
      `cd ${folder}; case $1 in\n${id === 1 ? restarting : plain}\nesac\n`,
    );
    this.id = id;
    this.folder = folder;
    this.port = port;
    this.transcript = transcript;
    const launcher = { launch: () => this.start(), pids: () => findPids('-f', pattern) };
    this.server = new RealServer({ address: { host: '127.0.0.1', port }, configurationFile, launcher });
    this.#settings = [
      `cd ${folder}; PATH=${shellQuote(join(java, '..'))}:$PATH`,
      `CONF=${folder}/zoo.cfg COPY=${folder}/copies FSTAB=${folder}/fstab JARS=${shellQuote(isDebian ? debianJar : jars)}`,
      `zk_pid() { ${findPid}; }`,
      `zk_text() { cat ${id === 3 ? '/dev/null' : 'log/zookeeper.log'}; }`,
      id === 1
        ? "START='sh manager start' OWN_STOP='sh manager stop'"
        : "START='sh manager start' STOP='sh manager stop'",
      // Loading the script twice must change nothing.
      `. ./${routineScript.fileName}; . ./${routineScript.fileName}`,
    ].join('\n');
  }

  /** Runs lines as if they were pasted: an error in one does not end the shell. */
  run(...lines: readonly string[]): Promise<Outcome> {
    const mayStop = lines.some((line) => /zk_(?:stop|hold)(?! --force)/.test(line));
    return mayStop ? this.aroundStop(() => this.#run(lines)) : this.#run(lines);
  }

  #run(lines: readonly string[]): Promise<Outcome> {
    const pasted = lines.map((line) => (lines.length > 1 ? `(eval ${shellQuote(line)})` : line));
    const script = `exec 2>&1\n${this.#settings}\n${pasted.join('\n')}`;
    return new Promise((resolve) => {
      execFile(this.id === 1 ? 'bash' : 'sh', ['-c', script], (failure, output) => {
        this.transcript.push(
          `zk${this.id}# ${lines.length > 9 ? '(the page)' : lines.join('; ')}\n${output}`,
        );
        resolve({ code: failure?.code ?? 0, output: output.trim() });
      });
    });
  }

  async type(name: TaughtCommand, placeholders: Placeholders = {}): Promise<string> {
    return (await this.run(commandLine(name, placeholders))).output;
  }

  async must(command: string): Promise<string> {
    const { code, output } = await this.run(command);
    expect(code, output).toBe(0);
    return output;
  }

  mode(): Promise<string | undefined> {
    return this.server.mode();
  }

  start(): Promise<string> {
    return this.must(`${hasOtherOwner ? 'chown -R 65534 .; chown -R 0 copies; ' : ''}sh manager start`);
  }

  async crash(): Promise<void> {
    signalAll([this.server.launcher], 'SIGKILL');
    // The manager of server 1 would start it again.
    await this.run('sh manager stop');
    await endAll([this.server.launcher], 'SIGKILL', 100);
  }

  connect() {
    const client = createZkClient({ servers: `127.0.0.1:${this.port}`, requestTimeoutMs: 60_000 });
    onTestFinished(() => client.close());
    return client;
  }
}

export class Hosts {
  readonly all: readonly Host[];
  readonly transcript: string[] = [];
  /** The znodes whose creation was acknowledged. Each has its own path as its data. */
  readonly acknowledged: string[] = [];

  private constructor(root: string, ports: readonly number[]) {
    const { transcript } = this;
    this.all = ports.map((port, at) => new Host(at + 1, { root, port, transcript }));
  }

  /** Three servers have their list in a dynamic file. A single one has neither a list nor a `myid`. */
  static async install(count: 1 | 3): Promise<Hosts> {
    const ports = await freePorts(9);
    const hosts = new Hosts(temporaryFolder(), ports.slice(0, count));
    const list = serverList(
      [1, 2, 3],
      (id) => `127.0.0.1:${ports[id + 2]}:${ports[id + 5]};127.0.0.1:${ports[id - 1]}`,
    );
    onTestFinished(async () => void (await Promise.all(hosts.all.map((host) => host.crash()))));
    for (const [at, host] of hosts.all.entries()) {
      const { folder, port } = host;
      writeFileSync(join(folder, 'servers'), formatSettings(list));
      host.server.configure({
        tickTime: 1_000,
        initLimit: 60,
        syncLimit: 30,
        preAllocSize: 64,
        'admin.enableServer': 'false',
        dataDir: `${folder}/data`,
        ...(count === 1
          ? { clientPort: port, clientPortAddress: '127.0.0.1' }
          : { dynamicConfigFile: `${folder}/servers` }),
      });
      await host.must(`${count === 1 ? 'mkdir data' : layouts[at]}; chmod 755 ..`);
    }
    await hosts.serve(...hosts.all);
    await hosts.write(hosts.at(1));
    return hosts;
  }

  at(id: number): Host {
    const host = this.all[id - 1];
    assert(host);
    return host;
  }

  async serve(...hosts: readonly Host[]): Promise<void> {
    for (const host of hosts) await host.start();
    await untilServing(hosts.map(({ server }) => server));
  }

  async write(host: Host): Promise<void> {
    await untilServing([host.server]);
    const client = host.connect();
    for (let count = 0; count < 10; count += 1) {
      const path = `/order-${this.acknowledged.length}`;
      const created = () => client.create({ path, data: Buffer.from(`<${path}>`) });
      // An election can interrupt the first attempt.
      await expect
        .poll(async () => (await created()).ok || (await client.getData(path)).ok, patience)
        .toBe(true);
      this.acknowledged.push(path);
    }
    await client.close();
  }

  /** The acknowledged znodes that a client of this server does not get. */
  async missingOn(host: Host): Promise<readonly string[]> {
    const client = host.connect();
    await client.sync('/');
    const read = await Promise.all(this.acknowledged.map((path) => client.getData(path)));
    await client.close();
    return this.acknowledged.filter((path, at) => {
      const result = read[at];
      return !result?.ok || Buffer.from(result.value.data).toString() !== `<${path}>`;
    });
  }
}
