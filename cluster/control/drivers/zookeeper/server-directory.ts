/**
 * The directory of one ZooKeeper server, `members/<id>`:
 *
 *   bin/                  ZooKeeper's scripts, regenerated at every start of Muster
 *   conf/                 zoo.cfg, java.env and the logging configuration; written once
 *   data/                 myid and version-2
 *   log/                  zookeeper.log and the JVM's output
 *   loopback.cfg          what the server reads instead of zoo.cfg, if a client port there has no address
 *   running.cfg           while the server runs: `# PID CLIENT_PORT`, then zoo.cfg as it was at the start
 *   zookeeper_server.pid  shared with zkServer.sh
 */

import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { type Properties, parseProperties } from '#base/properties.ts';
import { type MemberFolders, memberFolders } from '#control/supervisor/data-folder.ts';
import { pidExists } from '#control/supervisor/process-identity.ts';
import { replaceFile } from '#engine/runtime/durable-file.ts';
import { type ListedServer, listedServers, parseJvmFlags, splitJvmFlag } from './configuration.ts';
import { logFileName } from './logging.ts';
import { withLoopbackClients } from './loopback-clients.ts';

export const runningConfigurationName = 'running.cfg';
export const loopbackConfigurationName = 'loopback.cfg';
export const shellMarkerPath = 'bin/.opened';

interface ClientAddress {
  readonly host: string;
  readonly port: number;
  /** The names of the properties that set them. */
  readonly hostSetting: string;
  readonly portSetting: string;
}

export class ServerDirectory {
  readonly id: number;
  readonly path: string;
  readonly folders: MemberFolders;
  readonly configurationFile: string;
  readonly javaEnvFile: string;
  readonly pidFile: string;
  readonly #runningFile: string;

  constructor(dataFolder: string, id: number) {
    const folders = memberFolders(dataFolder, id);
    this.id = id;
    this.path = dirname(folders.data);
    this.folders = { ...folders, logFile: join(folders.log, logFileName) };
    this.configurationFile = join(this.path, 'conf', 'zoo.cfg');
    this.javaEnvFile = join(this.path, 'conf', 'java.env');
    this.pidFile = join(this.path, 'zookeeper_server.pid');
    this.#runningFile = join(this.path, runningConfigurationName);
  }

  /** Whether the server's shell has run outside the console's terminal since Muster started. */
  wasShellOpened(): boolean {
    return existsSync(join(this.path, shellMarkerPath));
  }

  /** The settings that the running server read at its start. For a stopped server, those of its next start. */
  readConfiguration(): Properties {
    const running = readIfPresent(this.#runningFile, 'latin1') ?? '';
    // The file remains if Muster is killed.
    const pid = /^# ([1-9]\d{0,8}) /.exec(running)?.[1];
    return pid !== undefined && pidExists(Number(pid))
      ? parseProperties(running)
      : this.readNextConfiguration();
  }

  /** The settings that are in `zoo.cfg` now. Empty if the file is missing. */
  readNextConfiguration(): Properties {
    return parseProperties(this.readConfigurationText() ?? '');
  }

  /** `readConfiguration`, and the `-Dzookeeper.NAME` options that it does not override, under their `NAME`. */
  readSettings(): Properties {
    const options = parseJvmFlags(readIfPresent(this.javaEnvFile) ?? '').flatMap((flag) => {
      const [, name, value = ''] = /^-Dzookeeper\.([^=]+)=?(.*)$/.exec(flag) ?? [];
      return name === undefined ? [] : [[name, value] as const];
    });
    return new Map([...options, ...this.readConfiguration()]);
  }

  /** The settings of the next start, including every JVM option. `-Dzookeeper.NAME` and `-DNAME` are listed as `NAME`. */
  readNextSettings(): Properties {
    const options = parseJvmFlags(readIfPresent(this.javaEnvFile) ?? '').map(splitJvmFlag);
    return new Map([...options, ...this.readNextConfiguration()]);
  }

  /** Each character is one byte, as in Java. */
  readConfigurationText(): string | null {
    return readIfPresent(this.configurationFile, 'latin1');
  }

  /** Returns the file that the JVM must read, so that it accepts clients only on loopback. */
  prepareConfiguration(): string {
    const file = join(this.path, loopbackConfigurationName);
    const text = this.readConfigurationText() ?? '';
    const confined = withLoopbackClients(text, this.ownServerLine()?.id ?? null);
    if (confined === text) rmSync(file, { force: true });
    else writeServerFile(file, Buffer.from(confined, 'latin1'));
    return confined === text ? this.configurationFile : file;
  }

  /** Keeps a copy of `zoo.cfg`, because ZooKeeper reads it only once. A server started by hand waits for this copy. */
  recordStart(pid: number): void {
    this.prepareConfiguration();
    const header = `# ${pid} ${this.clientAddress()?.port ?? ''}\n`;
    writeServerFile(this.#runningFile, Buffer.from(header + (this.readConfigurationText() ?? ''), 'latin1'));
  }

  recordExit(): void {
    rmSync(this.#runningFile, { force: true });
  }

  /** The `server.N` line that `myid` selects. */
  ownServerLine(): ListedServer | null {
    const myid = readIfPresent(join(this.dataFolders().snapshots, '../myid')) ?? '';
    return listedServers(this.readConfiguration()).find(({ id }) => id === Number.parseInt(myid, 10)) ?? null;
  }

  /** The server's own line takes precedence, as in `QuorumPeerConfig`. Null if no port is set. */
  clientAddress(): ClientAddress | null {
    const own = this.ownServerLine();
    if (own?.client)
      return { ...own.client, hostSetting: `server.${own.id}`, portSetting: `server.${own.id}` };
    const configuration = this.readConfiguration();
    const port = configuration.get('clientPort');
    if (port === undefined) return null;
    const host = configuration.get('clientPortAddress') ?? '0.0.0.0';
    return { host, port: Number(port), hostSetting: 'clientPortAddress', portSetting: 'clientPort' };
  }

  /** The `version-2` folders. Epoch files are stored with the snapshots. */
  dataFolders(configuration = this.readConfiguration()): {
    readonly snapshots: string;
    readonly logs: string;
  } {
    const dataDir = configuration.get('dataDir') ?? 'data';
    const resolveFolder = (folder: string) => resolve(this.path, folder, 'version-2');
    return {
      snapshots: resolveFolder(dataDir),
      logs: resolveFolder(configuration.get('dataLogDir') ?? dataDir),
    };
  }

  /** Null if the file is missing or holds no number. */
  readEpoch(name: 'currentEpoch' | 'acceptedEpoch'): number | null {
    const text = readIfPresent(join(this.dataFolders().snapshots, name))?.trim() ?? '';
    return /^\d+$/.test(text) ? Number(text) : null;
  }
}

/** The operator may move or replace any file, so a missing one is not an error. */
export function readIfPresent(file: string, encoding: BufferEncoding = 'utf8'): string | null {
  try {
    return readFileSync(file, encoding);
  } catch (failure) {
    const { code = '' } = failure as NodeJS.ErrnoException;
    if (['ENOENT', 'ENOTDIR', 'EISDIR', 'EACCES'].includes(code)) return null;
    throw failure;
  }
}

/** Replaces the file atomically, creating its folder if necessary. */
export function writeServerFile(file: string, text: string | Uint8Array, mode = 0o600): void {
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  replaceFile(file, text, { mode });
}

export function writeIfMissing(file: string, text: string): void {
  if (!existsSync(file)) writeServerFile(file, text);
}
