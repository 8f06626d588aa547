/** Ensembles of Apache ZooKeeper on loopback for tests and benchmarks, from Debian's packages. */
import { spawn } from 'node:child_process';
import { accessSync, constants, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { formatServer, type ServerAddress } from '#base/connect-string.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { freePorts } from '#control/supervisor/testing/free-ports.ts';
import { ChildLauncher, endAll } from './launcher.ts';
import { quickStartFlags, quickTiming, RealServer, serverArguments, serverList } from './real-server.ts';
import { until } from './until.ts';

/** The manifest of Debian's jar lists its dependencies. */
export const zookeeperJar = '/usr/share/java/zookeeper.jar';
/** Required by the AdminServer. */
const servletJar = '/usr/share/java/servlet-api.jar';
const debianClassPath = `/etc/zookeeper/conf:${zookeeperJar}:${servletJar}`;
const readyTimeoutMs = 50_000;
const startAttemptsMax = 2;
const pollMs = 25;

/** Returns the path of `java`, or the reason ZooKeeper cannot run on this machine. */
export function findApache(): Result<{ readonly java: string }, string> {
  const java = (process.env['PATH'] ?? '')
    .split(delimiter)
    .map((folder) => join(folder, 'java'))
    .find(isExecutable);
  if (java === undefined) return fail('Java is not installed (no `java` in PATH)');
  if (!existsSync(zookeeperJar)) return fail(`Debian's libzookeeper-java is not installed (${zookeeperJar})`);
  return ok({ java });
}

export class ApacheServer extends RealServer<ChildLauncher> {
  /** Contains the snapshots and transaction logs. */
  readonly dataFolder: string;
  readonly clientPort: number;
  /** What `start` runs. */
  readonly command: readonly string[];

  constructor(options: {
    readonly folder: string;
    readonly address: ServerAddress;
    readonly configurationFile: string;
    readonly java: string;
    readonly args: readonly string[];
  }) {
    const { folder, address, configurationFile, java, args } = options;
    const launcher = new ChildLauncher(() => spawn(java, args, { cwd: folder, stdio: 'ignore' }));
    super({ address, configurationFile, launcher, srvrTimeoutMs: 2_000 });
    this.dataFolder = join(folder, 'data/version-2');
    this.clientPort = address.port;
    this.command = [java, ...args];
  }

  /** Null while stopped. */
  get pid(): number | null {
    return this.launcher.pids()[0] ?? null;
  }

  /** Resolves once the server is serving clients. */
  async start(timeoutMs = readyTimeoutMs): Promise<void> {
    const name = `Apache ZooKeeper on port ${this.clientPort}`;
    const isReady = async () => {
      if (await this.isServing()) return true;
      const { ending } = this.launcher;
      if (ending !== null) throw new Error(`${name} exited with ${ending} before it was serving`);
      return false;
    };
    this.launcher.launch();
    try {
      await until(`${name} to serve`, isReady, pollMs, timeoutMs);
    } catch (failure) {
      await this.kill();
      throw failure;
    }
  }

  /** Sends SIGTERM, like ZooKeeper's stop script, and waits for exit. */
  stop(): Promise<void> {
    return endAll([this.launcher], 'SIGTERM', pollMs);
  }

  kill(): Promise<void> {
    return endAll([this.launcher], 'SIGKILL', pollMs);
  }
}

export interface ApacheEnsemble {
  readonly folder: string;
  readonly servers: readonly ApacheServer[];
  /** Connect string: `127.0.0.1:port,…`. */
  readonly connect: string;
  /** Stops every server and removes its folder. */
  close(): Promise<void>;
}

export interface ApacheOptions {
  readonly members: 1 | 3 | 5;
  /** Additional servers that do not vote. */
  readonly observers?: number;
  /** The loopback address of the client ports. */
  readonly host?: '127.0.0.1' | '::1';
  /** Keeps the JVM's default compiler and garbage collector, which a benchmark must use. */
  readonly isBenchmark?: boolean;
  /** Defaults to 512. */
  readonly heapMegabytes?: number;
  /** Defaults to the one in PATH. */
  readonly java?: string;
  /** Writes `zkID/conf/zoo.cfg`, as in Apache's tarball, instead of `ID/zoo.cfg`. */
  readonly isTarball?: boolean;
  /** Defaults to Debian's jars. */
  readonly classPath?: string;
  /** Writes the server lines in the format of ZooKeeper 3.4. */
  readonly isLegacy?: boolean;
  /** The allowed four-letter words: all unless given, and ZooKeeper's default if null. */
  readonly whitelist?: string | null;
  /** Extra `zoo.cfg` lines for one server. */
  readonly configurationOf?: (id: number) => readonly string[];
  /** The default, 500, allows session timeouts from 1 s to 10 s. */
  readonly tickMs?: number;
  /** Extra `zoo.cfg` lines, which override the defaults. */
  readonly configuration?: readonly string[];
  /** JVM properties as `name=value`. */
  readonly systemProperties?: readonly string[];
}

/** Starts an ensemble on free ports in a temporary folder and waits until all servers are serving. */
export async function startApacheEnsemble(options: ApacheOptions): Promise<ApacheEnsemble> {
  for (let attempt = 1; ; attempt += 1) {
    const ensemble = await prepareApacheEnsemble(options);
    try {
      await Promise.all(ensemble.servers.map((server) => server.start()));
      return ensemble;
    } catch (failure) {
      await ensemble.close();
      // Retry in case another process took one of the ports.
      if (attempt === startAttemptsMax) throw failure;
    }
  }
}

/** Creates the folders and configuration files without starting the servers. */
export async function prepareApacheEnsemble(options: ApacheOptions): Promise<ApacheEnsemble> {
  const found = options.java === undefined ? findApache() : ok({ java: options.java });
  if (!found.ok) throw new Error(`cannot start Apache ZooKeeper: ${found.error}`);
  const { members, tickMs = quickTiming.tickTime, configuration = [], systemProperties = [] } = options;
  const { observers = 0, host = '127.0.0.1', classPath = debianClassPath, whitelist = '*' } = options;
  const folder = mkdtempSync(join(tmpdir(), 'muster-apache-'));
  const ports = await freePorts((members + observers) * 3);
  const ids = Array.from({ length: members + observers }, (_, index) => index + 1);
  const port = (id: number, use: number): number => ports[(id - 1) * 3 + use] ?? 0;
  const peers = serverList(members === 1 ? [] : ids, (id) => {
    const client = options.isLegacy ? '' : `;${formatServer({ host, port: port(id, 0) })}`;
    return `127.0.0.1:${port(id, 1)}:${port(id, 2)}${id > members ? ':observer' : ''}${client}`;
  });
  const jvmFlags = [
    `-Xmx${options.heapMegabytes ?? 512}m`,
    ...(options.isBenchmark ? [] : quickStartFlags),
    ...systemProperties.map((property) => `-D${property}`),
  ];
  // The diagnosis reports a repeated key as a risk.
  const overridden = ['initLimit', 'syncLimit', 'maxClientCnxns'].filter((name) =>
    configuration.some((line) => line.startsWith(`${name}=`)),
  );
  const servers = ids.map((id) => {
    const own = join(folder, `${options.isTarball ? 'zk' : ''}${id}`);
    const [dataDir, file] = [join(own, 'data'), join(own, options.isTarball ? 'conf/zoo.cfg' : 'zoo.cfg')];
    for (const path of [dataDir, dirname(file)]) mkdirSync(path, { recursive: true });
    writeFileSync(join(dataDir, 'myid'), `${id}\n`);
    const server = new ApacheServer({
      folder: own,
      address: { host, port: port(id, 0) },
      configurationFile: file,
      java: found.value.java,
      args: serverArguments(jvmFlags, classPath, file),
    });
    const settings = {
      dataDir,
      clientPort: server.clientPort,
      ...quickTiming,
      tickTime: tickMs,
      maxClientCnxns: 0,
      ...Object.fromEntries(overridden.map((name) => [name, null])),
      'admin.enableServer': 'false',
      '4lw.commands.whitelist': whitelist,
      clientPortAddress: host,
      peerType: id > members ? 'observer' : null,
      ...peers,
    };
    server.configure(settings, [...configuration, ...(options.configurationOf?.(id) ?? [])]);
    return server;
  });
  const close = async (): Promise<void> => {
    await Promise.all(servers.map((server) => server.kill()));
    rmSync(folder, { recursive: true, force: true });
  };
  const addresses = servers.map(({ address }) => formatServer(address));
  return { folder, servers, connect: addresses.join(','), close };
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    // Missing or not executable.
    return false;
  }
}
