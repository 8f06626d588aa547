/** The driver that runs unmodified Apache ZooKeeper servers. */

import { appendFileSync, existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Outcome } from '#api/errors.ts';
import type { MemberFaults } from '#api/faults/definition/member-faults.ts';
import type { MisplacedDirectory } from '#api/findings/health.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { MemberFolders } from '#control/supervisor/data-folder.ts';
import type { EnsembleStore } from '#control/supervisor/ensemble-store.ts';
import type { StartError } from '#control/supervisor/failures.ts';
import type { MemberDriver } from '#control/supervisor/member-driver.ts';
import type { ProcessListener, SpawnedProcess } from '#control/supervisor/spawn-port.ts';
import type { FatalReason } from '#engine/member/protocol/member-messages.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';
import { errorText } from '#i18n/error.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { zookeeperMessages } from '#i18n/messages/zookeeper.en.ts';
import { defaultConfiguration, defaultJavaEnv, listedServers, replacePorts } from './configuration.ts';
import {
  providerFolder,
  quorumLoginOption,
  quorumLoginSettings,
  writeCopyAccessFiles,
} from './copy-access.ts';
import { defaultHosts, hostsPath } from './hosts-file.ts';
import type { Installation } from './installation.ts';
import { Leadership } from './leadership.ts';
import { loggingConfigurations } from './logging.ts';
import { findMisplacedData } from './misplaced-data.ts';
import { type ProxyHost, ProxyProcess } from './network/proxy-process.ts';
import { RunningServer, type ServerContext } from './running-server.ts';
import { supervisorPidName, writeScripts } from './scripts.ts';
import { ServerDirectory, writeIfMissing, writeServerFile } from './server-directory.ts';
import { adoptServerJvm, type ServerJvm, startServerJvm } from './server-jvm.ts';
import { allocatePorts, type ServerPorts } from './server-ports.ts';
import { startProblem } from './unsupported-settings.ts';

const pidFilePollMs = 200;

/** Allocates the ports, creates or updates the server directories and starts the proxy process. */
export async function openZooKeeperDriver(
  ensembleStore: EnsembleStore,
  installation: Installation,
  host: Omit<ProxyHost, 'dataFolder'>,
): Promise<Result<MemberDriver, StartError>> {
  const { path, record } = ensembleStore;
  const directories = record.members.map(({ id }) => new ServerDirectory(path, id));
  try {
    const allocated = await allocatePorts({ dataFolder: path, members: record.members }, (replaced) => {
      for (const directory of replaced.size === 0 ? [] : directories) {
        const text = directory.readConfigurationText();
        if (text === null) continue;
        writeServerFile(directory.configurationFile, Buffer.from(replacePorts(text, replaced), 'latin1'));
      }
    });
    if (!allocated.ok) return allocated;
    const ports = allocated.value;
    const saved = prepareDirectories(ensembleStore, installation, ports);
    if (!saved.ok) return saved;
    const proxies = new ProxyProcess(
      { ...host, dataFolder: path },
      { members: record.members, ports: ports.byName },
    );
    const started = await proxies.start();
    if (!started.ok) return fail({ ...started.error, code: 'engineUnavailable' });
    return ok(new ZooKeeperDriver(ensembleStore, installation, { ports, proxies }));
  } catch (failure) {
    return fail(supervisorErrors.folderUnusable({ folder: path, problem: errorText(failure) }));
  }
}

/** Writes the files that are missing, and for a new ensemble the data directories. */
function prepareDirectories(
  ensembleStore: EnsembleStore,
  installation: Installation,
  ports: ServerPorts,
): Result<null, StartError> {
  const { path, record } = ensembleStore;
  const directories = record.members.map(({ id }) => new ServerDirectory(path, id));
  const logging = loggingConfigurations[installation.logging];
  try {
    for (const directory of directories) {
      directory.recordExit();
      const [settings, options] = record.isCopy ? [quorumLoginSettings, [quorumLoginOption]] : ['', []];
      writeIfMissing(
        directory.configurationFile,
        defaultConfiguration(directory.id, record, ports) + settings,
      );
      writeIfMissing(directory.javaEnvFile, defaultJavaEnv(installation.javaVersion, options));
      writeIfMissing(join(directory.path, hostsPath), defaultHosts(directories.map(({ id }) => id)));
      writeIfMissing(join(directory.path, 'conf', logging.fileName), logging.server);
      const clientPort = ports.server(directory.id, 'client');
      const proxyPort = record.members.find(({ id }) => id === directory.id)?.clientPort ?? clientPort;
      if (process.platform !== 'win32') writeScripts(directory, installation, { clientPort, proxyPort });
      if (record.isCopy) writeCopyAccessFiles(directory, record.secret);
      if (record.state === 'created') continue;
      writeServerFile(join(directory.folders.data, 'myid'), `${directory.id}\n`);
      mkdirSync(directory.dataFolders().snapshots, { recursive: true });
    }
    const members = record.members.map((member) => ({ ...member, membership: 'voter' as const }));
    return record.state === 'created'
      ? ok(null)
      : ensembleStore.updateWithDirectories({ state: 'created', members });
  } catch (failure) {
    return fail(supervisorErrors.folderUnusable({ folder: path, problem: errorText(failure) }));
  }
}

export class ZooKeeperDriver implements MemberDriver {
  readonly requestTimeoutMs = 10_000;
  readonly version: string;
  readonly ports: ServerPorts;
  readonly #proxies: ProxyProcess;
  readonly #ensembleStore: EnsembleStore;
  readonly #installation: Installation;
  #leadership = new Leadership();
  readonly #launches = new Map<number, number>();
  /** The servers that are being launched or are running under the supervisor. */
  readonly #supervised = new Set<number>();
  /** JVMs that the operator started and that `launch` has not adopted yet. */
  readonly #external = new Map<number, ServerJvm>();
  #pidFileTimer: NodeJS.Timeout | undefined;

  constructor(
    ensembleStore: EnsembleStore,
    installation: Installation,
    { ports, proxies }: Pick<ServerContext, 'ports' | 'proxies'>,
  ) {
    this.#ensembleStore = ensembleStore;
    this.#installation = installation;
    this.version = installation.version;
    this.ports = ports;
    this.#proxies = proxies;
  }

  foldersOf(id: number): MemberFolders {
    return this.#directoryOf(id).folders;
  }

  /** Like `zkServer.sh`, the driver starts a server on any directory, even an empty one. */
  startRefusal(id: number): FatalReason | null {
    const directory = this.#directoryOf(id);
    const running = [...this.#supervised].map((other) => this.#directoryOf(other));
    const problem = startProblem(directory, running);
    if (problem === null) return null;
    const { name, reason } = problem;
    const what = zookeeperMessages.cannotStart({ member: id, name });
    // A server that the operator started is still waiting in its script, and has not read any file.
    if (this.#findExternal(id)?.signal('SIGKILL')) {
      this.#external.delete(id);
      rmSync(directory.pidFile, { force: true });
      appendFileSync(directory.folders.outputFile, `${what} ${reason}\n`);
    }
    const todo = zookeeperMessages.correctSetting({ member: id, name });
    return { code: 'unsupportedSetting', what, meaning: reason, todo };
  }

  createDirectories(): Result<null, StartError> {
    this.#leadership = new Leadership();
    return prepareDirectories(this.#ensembleStore, this.#installation, this.ports);
  }

  isDirectoryMissing(id: number): boolean {
    return !existsSync(this.#directoryOf(id).dataFolders().snapshots);
  }

  misplacedDirectory(id: number): MisplacedDirectory | null {
    return findMisplacedData(this.#directoryOf(id));
  }

  async launch(
    { id }: { readonly id: number },
    listener: ProcessListener,
  ): Promise<Result<SpawnedProcess, string>> {
    const directory = this.#directoryOf(id);
    this.#recordRole(directory);
    const external = this.#findExternal(id);
    this.#external.delete(id);
    this.#supervised.add(id);
    try {
      const providers = this.#ensembleStore.record.isCopy ? [providerFolder(directory)] : [];
      const classPath = [...this.#installation.classPath, ...providers];
      const jvm = external ?? (await startServerJvm(directory, { ...this.#installation, classPath }));
      void jvm.exited.then(() => this.#supervised.delete(id));
      try {
        directory.recordStart(jvm.pid);
      } catch (failure) {
        jvm.signal('SIGKILL');
        throw failure;
      }
      const launch = (this.#launches.get(id) ?? 0) + 1;
      this.#launches.set(id, launch);
      const shared = {
        ensembleStore: this.#ensembleStore,
        ports: this.ports,
        proxies: this.#proxies,
        leadership: this.#leadership,
        hasAdminServer: this.#installation.hasAdminServer,
      };
      return ok(new RunningServer(jvm, { ...shared, directory, launch }, listener));
    } catch (failure) {
      this.#supervised.delete(id);
      return fail(String(errorText(failure)));
    }
  }

  setFaults(faultsOf: (id: number) => MemberFaults): Outcome<null> {
    return this.#proxies.setFaults(faultsOf);
  }

  onTraffic(listener: (report: TrafficReport) => void): void {
    this.#proxies.onTraffic = listener;
  }

  onExternalStart(listener: (id: number) => void): void {
    this.#pidFileTimer = setInterval(() => {
      for (const { id } of this.#ensembleStore.record.members)
        if (this.#findExternal(id) !== null) listener(id);
    }, pidFilePollMs).unref();
  }

  async close(): Promise<void> {
    clearInterval(this.#pidFileTimer);
    for (const { id } of this.#ensembleStore.record.members) {
      rmSync(join(this.#directoryOf(id).path, 'bin', supervisorPidName), { force: true });
      const external = this.#findExternal(id);
      if (external?.signal('SIGKILL')) await external.exited;
    }
    await this.#proxies.close();
  }

  #findExternal(id: number): ServerJvm | null {
    if (this.#supervised.has(id)) return null;
    const known = this.#external.get(id);
    if (known !== undefined) return known;
    const jvm = adoptServerJvm(this.#directoryOf(id));
    if (jvm === null) return null;
    this.#external.set(id, jvm);
    void jvm.exited.then(() => this.#external.get(id) === jvm && this.#external.delete(id));
    return jvm;
  }

  /** Observers have the status of learners: they replicate but do not vote. */
  #recordRole(directory: ServerDirectory): void {
    const listed = listedServers(directory.readConfiguration()).find(({ id }) => id === directory.id);
    const membership = listed?.isObserver ? 'learner' : 'voter';
    if (this.#ensembleStore.member(directory.id)?.membership === membership) return;
    const saved = this.#ensembleStore.updateMember(directory.id, { membership });
    if (!saved.ok) throw new Error(String(saved.error.what));
  }

  #directoryOf(id: number): ServerDirectory {
    return new ServerDirectory(this.#ensembleStore.path, id);
  }
}
