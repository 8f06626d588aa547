/** Real servers that differ from the practice servers, each with a shell in which the routine's script is loaded. */
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, onTestFinished } from 'vitest';
import { routineScript } from '#api/runbook/routine-script.ts';
import { shellQuote } from '#base/command-text.ts';
import { createZkClient } from '#client/client.ts';
import { hostContext, stateFolder } from '#control/console-server/state-folder.ts';
import { findInstallation } from '#control/drivers/zookeeper/installation.ts';
import { loggingConfigurations } from '#control/drivers/zookeeper/logging.ts';
import { freePorts } from '#control/supervisor/testing/free-ports.ts';
import { temporaryFolder } from '#control/supervisor/testing/temporary-folder.ts';
import type { TaughtCommand } from '#drills/course/taught-commands.ts';
import { commandLine, modeIn, type Placeholders } from '../examine.ts';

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
  readonly #settings: string;

  constructor(id: number, { root, port, transcript }: { root: string; port: number; transcript: string[] }) {
    assert(installation.ok);
    const { java, classPath, logging } = installation.value;
    const folder = join(root, `zk${id}`);
    const logger = ['slf4j-log4j12', 'log4j-1.2'].map((name) => `/usr/share/java/${name}.jar`);
    const isDebian = hasOtherOwner || classPath.includes(debianJar);
    const { option, fileName, server } = loggingConfigurations[isDebian ? 'log4j' : logging];
    const jars = (isDebian ? [debianJar, ...logger] : classPath).join(':');
    const command = `${asOwner}${shellQuote(java)} -Xmx96m -XX:TieredStopAtLevel=1 -cp ${shellQuote(jars)} ${option}${fileName} org.apache.zookeeper.server.quorum.QuorumPeerMain ${folder}/zoo.cfg`;
    const findPid = `pgrep -f '^[^ ]*java .*QuorumPeerMain ${folder}/'`;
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

  async mode(): Promise<string | undefined> {
    const { output } = await this.run(`zkr_srvr 127.0.0.1 ${this.port}`);
    this.transcript.pop();
    return modeIn(output);
  }

  start(): Promise<string> {
    return this.must(`${hasOtherOwner ? 'chown -R 65534 .; chown -R 0 copies; ' : ''}sh manager start`);
  }

  async crash(): Promise<void> {
    await this.run('kill -9 $(zk_pid); sh manager stop; while zk_pid; do sleep 0.1; done');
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
    const list = [0, 1, 2].map(
      (at) => `server.${at + 1}=127.0.0.1:${ports[at + 3]}:${ports[at + 6]};127.0.0.1:${ports[at]}\n`,
    );
    onTestFinished(async () => void (await Promise.all(hosts.all.map((host) => host.crash()))));
    for (const [at, host] of hosts.all.entries()) {
      const { folder, port } = host;
      const timing = 'tickTime=1000\ninitLimit=60\nsyncLimit=30\npreAllocSize=64\nadmin.enableServer=false\n';
      const own =
        count === 1
          ? `clientPort=${port}\nclientPortAddress=127.0.0.1`
          : `dynamicConfigFile=${folder}/servers`;
      writeFileSync(join(folder, 'servers'), list.join(''));
      writeFileSync(join(folder, 'zoo.cfg'), `${timing}dataDir=${folder}/data\n${own}\n`);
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
    for (const host of hosts) await expect.poll(() => host.mode(), patience).toBeDefined();
  }

  async write(host: Host): Promise<void> {
    await expect.poll(() => host.mode(), patience).toBeDefined();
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
