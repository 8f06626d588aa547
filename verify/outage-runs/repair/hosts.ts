/** Servers that are installed like Apache's tarball and run by `zkServer.sh`, with the writes that they acknowledged. */
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { shellQuote } from '#base/command-text.ts';
import { createZkClient } from '#client/client.ts';
import { endAll, findPids } from '#client/testing/launcher.ts';
import { RealServer } from '#client/testing/real-server.ts';
import { until } from '#client/testing/until.ts';
import { conf, Ensemble, peerLine } from '../ensemble.ts';
import type { Release } from '../releases.ts';
import { address, hostFolder, hostName, onHost, shell, systemPath, userId } from '../sandbox.ts';
import { Pipeline } from './pipeline.ts';

export interface Layout {
  readonly voters?: number;
  readonly observers?: number;
  readonly hasLogVolume?: boolean;
  /** Without this, the servers write one log and no snapshot after their start. */
  readonly snapshotsOften?: boolean;
}

export interface Outcome {
  readonly isSuccess: boolean;
  readonly stdout: string;
  readonly stderr: string;
}

export const workFolder = '/srv/work';

/** Runs a command on the operator's computer. */
export function runLocally(command: string): Promise<Outcome> {
  const env = { PATH: `/srv/bin:${systemPath}`, HOME: workFolder, TMPDIR: '/srv' };
  return new Promise((resolve) => {
    const child = execFile(
      'sh',
      ['-c', command],
      { cwd: workFolder, env, maxBuffer: 2 ** 26 },
      (error, stdout, stderr) => resolve({ isSuccess: error === null, stdout, stderr }),
    );
    child.stdin?.end();
  });
}

export const runOn = (id: number, command: string, user: string | null = null): Promise<Outcome> =>
  runLocally(`${user === 'root' ? 'AS_USER=0 ' : ''}ssh ${hostName(id)} ${shellQuote(command)}`);

export class Hosts {
  readonly zk: Ensemble;
  readonly voters: readonly number[];
  /** By path: the acknowledged values, oldest first. */
  readonly acknowledged = new Map<string, string[]>();
  /** Values whose write has an unknown outcome. */
  readonly attempted = new Set<string>();
  /** The values that were acknowledged before a backup. */
  readonly backedUp = new Set<string>();
  /** Snapshots whose content no program can use. */
  readonly corruptFiles = new Set<string>();
  /** The znodes whose deletion was acknowledged. */
  readonly deleted = new Set<string>();
  /** The `version-2` folders that are links to another volume. */
  readonly links = new Set<string>();
  readonly pipeline = new Pipeline();
  /** Files were deleted under a running server. */
  dependsOnMemory = false;
  readonly #hasLogVolume: boolean;

  constructor(release: Release, { voters = 3, observers = 0, hasLogVolume = false, snapshotsOften }: Layout) {
    const zk = new Ensemble(release, voters + observers, 1);
    [this.zk, this.voters, this.#hasLogVolume] = [zk, zk.ids.slice(0, voters), hasLogVolume];
    zk.configure(zk.ids, {
      initLimit: 60,
      syncLimit: 30,
      preAllocSize: 64,
      snapCount: snapshotsOften ? 30 : null,
      dataLogDir: hasLogVolume ? '/var/lib/zookeeper-log' : null,
    });
    for (const id of zk.ids.slice(voters)) {
      zk.configure(zk.ids, { [`server.${id}`]: `${peerLine(id)}:observer` });
      zk.configure([id], { peerType: 'observer' });
    }
    for (const id of zk.ids) shell(`: > conf/java.env; chown -R ${userId(id)} data conf`, hostFolder(id));
    this.#install();
  }

  /**
   * Debian ships Apache's `zkServer.sh`. `ssh` enters the namespaces of a host, unless that host is switched off. It
   * ignores options. With `INPUT_BYTES`, it truncates its input.
   */
  #install(): void {
    shell(
      `mkdir -p ${workFolder} /srv/opt/zookeeper/bin; cp /usr/share/zookeeper/bin/zkServer.sh /srv/opt/zookeeper/bin`,
    );
    const scripts = {
      '/srv/opt/zookeeper/bin/zkEnv.sh': `ZOOCFGDIR=${conf} ZOOCFG=${conf}/zoo.cfg ZOO_LOG_DIR=/opt/zookeeper/logs JAVA=java JMXDISABLE=true
CLASSPATH=${shellQuote(this.zk.classPath('lib'))} JVMFLAGS=${shellQuote(this.zk.jvmFlags.join(' '))}; . ${conf}/java.env`,
      '/srv/bin/ssh': `[ -z "$INPUT_BYTES" ] || { head -c "$INPUT_BYTES" | INPUT_BYTES= ssh "$@"; exit; }
case $1 in -*) while [ "\${1:---}" != -- ]; do shift; done; shift ;; esac
host=$(echo "$1" | sed 's/^10[.]0[.]0[.]/zk-/'); shift; [ -d "/srv/$host" ] && [ ! -e "/srv/$host/off" ] || { echo "ssh: $host: No route to host" >&2; exit 255; }
SSH_CONNECTION=1 USER=zookeeper exec ${onHost} "$host" "\${AS_USER:-$((${userId(0)} + \${host#zk-}))}" sh -c "$*"`,
      '/srv/bin/muster': `exec ${[process.execPath, join(dirname(process.argv[1] ?? ''), 'muster.js')].map(shellQuote).join(' ')} "$@"`,
    };
    for (const [path, text] of Object.entries(scripts))
      writeFileSync(path, `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  }

  isOff = (id: number): boolean => existsSync(`${hostFolder(id)}/off`);

  volume(id: number, kind: 'snapshot' | 'log'): string {
    return `${hostFolder(id)}/${kind === 'log' && this.#hasLogVolume ? 'txlog' : 'data'}`;
  }

  /** Oldest first. */
  files(id: number, kind: 'snapshot' | 'log'): string[] {
    const folder = `${this.volume(id, kind)}/version-2`;
    const names = existsSync(folder) ? readdirSync(folder).filter((name) => name.startsWith(`${kind}.`)) : [];
    return names.sort((a, b) => a.length - b.length || (a < b ? -1 : 1)).map((name) => join(folder, name));
  }

  /** The server of `zk`, as `zkServer.sh` runs it. */
  protected server(id: number): RealServer {
    const { address, configurationFile } = this.zk.server(id);
    const launcher = {
      launch: () => runOn(id, 'bin/zkServer.sh start'),
      pids: () => findPids('-u', String(userId(id)), '-x', 'java'),
    };
    return new RealServer({ address, configurationFile, launcher });
  }

  processes(id: number): readonly number[] {
    return this.server(id).launcher.pids();
  }

  /** Returns a second after the start, when each server may still fail. */
  async launch(...ids: number[]): Promise<void> {
    await Promise.all(ids.map((id) => this.server(id).launcher.launch()));
  }

  /** Returns once each server has exited or answers, and a running majority has had time to elect a leader. */
  async start(...ids: number[]): Promise<void> {
    await this.launch(...ids);
    const isRunning = (id: number) => this.processes(id).length > 0;
    // A server answers while it loads its data, and can still fail.
    const hasLoaded = (id: number) =>
      /New election|FOLLOWING|LEADING|OBSERVING|Severe unrecoverable/.test(this.log(id));
    for (const id of ids)
      await until(
        `server ${id}`,
        async () => !isRunning(id) || hasLoaded(id) || (await this.serving()).includes(id),
      );
    for (
      let waited = 0;
      waited < 15 && 2 * this.voters.filter(isRunning).length > this.voters.length;
      waited += 1
    ) {
      if ((await this.serving()).length === this.zk.ids.filter(isRunning).length) break;
      await sleep(1_000);
    }
  }

  async form(...ids: number[]): Promise<void> {
    await this.start(...ids);
    await this.zk.untilServing(ids);
  }

  /** As in a power failure. */
  kill(...ids: number[]): Promise<void> {
    return endAll(
      ids.map((id) => this.server(id).launcher),
      'SIGKILL',
    );
  }

  log(id: number): string {
    const folder = `${hostFolder(id)}/logs`;
    return readdirSync(folder)
      .map((name) => readFileSync(join(folder, name), 'utf8'))
      .join('');
  }

  async serving(): Promise<number[]> {
    const isServing = await Promise.all(this.zk.ids.map((id) => this.server(id).isServing()));
    return this.zk.ids.filter((_, index) => isServing[index]);
  }

  /** Creates znodes and changes every fifth, until a write fails. With `also`, it first changes that existing znode. */
  async write(id: number, count: number, also?: string): Promise<void> {
    const client = createZkClient({ servers: `${address(id)}:2181` });
    let path = also ?? '';
    for (let index = also === undefined ? 1 : 0; index <= count; index += 1) {
      const value = `value-${randomUUID()}`;
      const isChange = index % 5 === 0;
      if (!isChange) path = `/w${this.attempted.size}`;
      this.attempted.add(value);
      const request = { path, data: Buffer.from(value) };
      if (!(await (isChange ? client.setData(request) : client.create(request))).ok) break;
      this.acknowledged.set(path, [...(this.acknowledged.get(path) ?? []), value]);
    }
    await client.close();
    // A follower outside the acknowledging majority logs a little later.
    await sleep(500);
  }

  async delete(id: number, paths: readonly string[]): Promise<void> {
    const client = createZkClient({ servers: `${address(id)}:2181` });
    for (const path of paths) {
      if (!(await client.delete({ path })).ok) throw new Error(`Server ${id} did not delete ${path}`);
      this.acknowledged.delete(path);
      this.deleted.add(path);
    }
    await client.close();
  }

  /** The values that some file on some volume has, found without Muster's readers. */
  storedValues(): { readonly inLogs: Set<string>; readonly inSnapshots: Set<string> } {
    const files = this.zk.ids
      .flatMap((id) => ['data', 'txlog', 'large'].map((volume) => `${hostFolder(id)}/${volume}`))
      .flatMap((volume) =>
        readdirSync(volume, { recursive: true, encoding: 'utf8' }).map((name) => join(volume, name)),
      )
      .filter((path) => statSync(path).isFile() && !this.corruptFiles.has(path));
    const valuesIn = (name: RegExp, end: string) =>
      new Set(
        files
          .filter((path) => name.test(path))
          .map((path) => readFileSync(path, 'latin1'))
          .flatMap((text) => (text.endsWith(end) && text.match(/value-[\da-f-]{36}/g)) || []),
      );
    return { inLogs: valuesIn(/\/log\.\w+$/, ''), inSnapshots: valuesIn(/\/snapshot\.\w+$/, '\0\0\0\x01/') };
  }

  /** By path. Throws if the server does not answer. */
  async read(id: number): Promise<Map<string, string>> {
    const client = createZkClient({ servers: `${address(id)}:2181`, syncsOnConnect: true });
    const names = await client.getChildren('/');
    if (!names.ok) throw new Error(`Server ${id} answers srvr, but not a client`);
    const values = new Map<string, string>();
    for (const path of names.value.filter((name) => name.startsWith('w')).map((name) => `/${name}`)) {
      const znode = await client.getData(path);
      if (!znode.ok) throw new Error(`Server ${id} did not return ${path}`);
      values.set(path, Buffer.from(znode.value.data).toString('latin1'));
    }
    await client.close();
    return values;
  }
}
