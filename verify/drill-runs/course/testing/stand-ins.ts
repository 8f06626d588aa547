/**
 * Small stand-ins for the servers of an ensemble on one host, for tests of the routine's script that need no Java. Each
 * has a process that looks like a server's and holds its port, answers `srvr` and `mntr`, and grants sessions.
 */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { routineScript } from '#api/runbook/routine-script.ts';
import { freePorts } from '#control/supervisor/testing/free-ports.ts';
import { temporaryFolder } from '#control/supervisor/testing/temporary-folder.ts';

const firstZxid = 0x100000000;
const record = (zxid: number, text: string, session = 7) =>
  `1/4/27, 2:34:31 PM UTC session 0x${session} cxid 0x1 zxid 0x${zxid.toString(16)} ${text}\n`;

/** `ps` shows only this ensemble. A log is a text file with the lines that ZooKeeper's tool would print. */
const programs = (root: string) => `
ps() { if [ "$1" = -A ]; then command ps "$@" | grep -F ${root}; true; else command ps "$@"; fi; }
zkr_usual_files() { echo ${root}/package/zoo.cfg; }
zkr_note_parents() { echo "$copies"; }
java() {
  for word; do case $word in -Duser.timezone=*) zone=\${word#*=} ;; esac; done
  sed "s/ UTC / $zone /" "$word"; echo "EOF reached after $(grep -c ' zxid ' "$word") txns."
}`;

const int32 = (value: number) => Buffer.from(new Int32Array([value]).buffer).reverse();

export class StandIn {
  mode: 'leader' | 'follower' | 'not serving' = 'follower';
  znodes = 5;
  /** Undefined if the server refuses `mntr`. */
  digestMismatches: number | undefined;
  hasOtherTree = false;
  /** The id and the voters of its process, which can differ from those in its files. Release 3.4 reports no voters. */
  runningId: number;
  runningVoters: readonly number[] = [1, 2, 3];
  /** The state that it shares with the servers of its ensemble. */
  history: { zxid: number; hasStopZnode: boolean; isBusy: boolean };
  readonly folder: string;
  readonly port: number;
  readonly #root: string;
  #process: ChildProcess | undefined;

  constructor(id: number, root: string, port: number, history: StandIn['history']) {
    this.runningId = id;
    this.#root = root;
    this.port = port;
    this.history = history;
    this.folder = join(root, String(id));
    const list = [1, 2, 3].map((peer) => `server.${peer}=127.0.0.1:288${peer}:388${peer}\n`).join('');
    mkdirSync(join(this.folder, 'data/version-2'), { recursive: true });
    writeFileSync(join(this.folder, 'data/myid'), `${id}\n`);
    writeFileSync(join(this.folder, 'zoo.cfg'), `dataDir=${this.folder}/data\nclientPort=${port}\n${list}`);
    this.writeLog([1, 2, 3]);
  }

  get isRunning(): boolean {
    return this.#process !== undefined;
  }

  /** Writes a log whose transactions have these counters. */
  writeLog(counters: readonly number[], epoch = 1): void {
    const zxids = counters.map((counter) => epoch * firstZxid + counter);
    const text = zxids.map((zxid) => record(zxid, "delete '/a")).join('');
    writeFileSync(join(this.folder, 'data/version-2', `log.${zxids[0]?.toString(16)}`), text);
  }

  async start(): Promise<void> {
    const listener = createServer((socket) => {
      socket.on('error', () => socket.destroy());
      socket.once('data', (request) => this.#answer(request, socket));
    });
    await once(listener.listen(this.port, '127.0.0.1'), 'listening');
    const descriptor: number = Reflect.get(listener, '_handle').fd;
    const args = [
      '-c',
      'read line',
      'org.apache.zookeeper.server.quorum.QuorumPeerMain',
      `${this.folder}/zoo.cfg`,
    ];
    this.#process = spawn(join(this.#root, 'java'), args, {
      stdio: ['pipe', 'ignore', 'ignore', descriptor],
    });
    this.#process.on('exit', () => {
      this.#process = undefined;
      listener.close();
    });
    await once(this.#process, 'spawn');
  }

  async crash(): Promise<void> {
    if (this.#process?.kill('SIGKILL')) await once(this.#process, 'exit');
  }

  /** Calls `restart` when the process exits, as a supervisor would. */
  onExit(restart: () => void): void {
    this.#process?.once('exit', restart);
  }

  #answer(request: Buffer, socket: Socket): void {
    const { history, mode } = this;
    const word = request.toString('latin1');
    if (history.isBusy) history.zxid += 1;
    if (mode === 'not serving') socket.end('This ZooKeeper instance is not currently serving requests\n');
    else if (word === 'srvr')
      socket.end(`Zxid: 0x${history.zxid.toString(16)}\nMode: ${mode}\nNode count: ${this.znodes}\n`);
    else if (word === 'mntr')
      socket.end(
        this.digestMismatches === undefined ? '' : `zk_digest_mismatches_count\t${this.digestMismatches}\n`,
      );
    else socket.end(this.#grantSession(word));
  }

  /** Returns the answers to a ConnectRequest and to the request that follows it. */
  #grantSession(requests: string): Buffer {
    const { history } = this;
    const isStop = requests.includes('/zk-stop');
    const [report] = /\/check-.*@/.exec(requests) ?? [];
    if (report !== undefined)
      for (const id of ['1', '2', '3']) {
        const log = join(this.#root, id, 'data/version-2/log.100000001');
        const zxid = firstZxid + readFileSync(log, 'utf8').split('\n').length;
        appendFileSync(log, record(zxid, `create '${report},,`, 8));
      }
    const connected = Buffer.alloc(41);
    connected[12] = this.runningId;
    history.zxid += 1;
    if (this.hasOtherTree) this.digestMismatches = (this.digestMismatches ?? 0) + 1;
    const error = isStop && history.hasStopZnode ? -110 : 0;
    if (isStop && !history.hasStopZnode) {
      history.hasStopZnode = true;
      setTimeout(() => (history.hasStopZnode = false), 3_000).unref();
    }
    const list = this.runningVoters
      .map((id) => `server.${id}=127.0.0.1:288${id}:388${id}:participant\n`)
      .join('');
    return Buffer.concat([connected, Buffer.alloc(16), int32(error), int32(list.length), Buffer.from(list)]);
  }

  /** Runs a command in the shell of this server. Like Kafka's script, `STOP` ends every server on the host. */
  run(command: string): Promise<{ code: unknown; output: string }> {
    const script = `exec 2>&1; cd ${this.folder}; . ../${routineScript.fileName}; ${programs(this.#root)}
      CONF=$PWD/zoo.cfg COPY=$PWD FSTAB=/dev/null START='touch started' STOP="pkill -f '^${this.#root}/java '"
      ${command}`;
    return new Promise((resolve) => {
      execFile('sh', ['-c', script], (failure, output) => resolve({ code: failure?.code ?? 0, output }));
    });
  }
}

/** Three serving servers, of which the third is the leader. */
export async function startStandIns(): Promise<readonly [StandIn, StandIn, StandIn]> {
  const root = realpathSync(temporaryFolder());
  symlinkSync('/bin/sh', join(root, 'java'));
  writeFileSync(join(root, routineScript.fileName), routineScript.text);
  const history = { zxid: firstZxid + 3, hasStopZnode: false, isBusy: false };
  const ports = await freePorts(3);
  const create = (id: number) => new StandIn(id, root, ports[id - 1] ?? 0, history);
  const servers = [create(1), create(2), create(3)] as const;
  servers[2].mode = 'leader';
  onTestFinished(async () => void (await Promise.all(servers.map((server) => server.crash()))));
  for (const server of servers) await server.start();
  return servers;
}
