/** A model of an ensemble that writes ZooKeeper's files and text logs. It imports nothing from the diagnosis. */
import { opcodes } from '#engine/store/wire/opcodes.ts';
import type { Files } from '#features/shared/copies/testing/recording.ts';
import { log, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { created, dataSet, deleted, txn } from '#zookeeper-files/format/testing/txn-bytes.ts';
import { epochs } from './collected.ts';

export interface Change {
  readonly kind: 'create' | 'ephemeral' | 'set' | 'delete' | 'session';
  readonly path: string;
  /** Higher for later requests. An import repeats it. */
  readonly order: number;
}

/** Through `parent`, it also stands for the history that ends with it. */
export interface Transaction extends Change {
  readonly zxid: number;
  readonly timeMs: number;
  readonly bytes: Uint8Array;
  readonly parent: Transaction | null;
}

export interface Disk {
  /** A log that was cut has no padding. */
  readonly logs: readonly { readonly records: readonly Transaction[]; readonly isCut?: boolean }[];
  readonly snapshots: readonly { readonly zxid: number; readonly head: Transaction | null }[];
  readonly epoch: number;
}

export interface Server {
  readonly id: number;
  disk: Disk;
  process: { isServing: boolean; hasOpenLog: boolean } | null;
  text: string;
}

const epochZxids = 2 ** 32;
const paddingBytes = 512;
export const emptyDisk: Disk = { logs: [], snapshots: [{ zxid: 0, head: null }], epoch: 0 };
export const hexOf = (zxid: number): string => `0x${zxid.toString(16)}`;

/** Oldest first. */
export function historyOf(head: Transaction | null): Transaction[] {
  const all: Transaction[] = [];
  for (let next = head; next !== null; next = next.parent) all.push(next);
  return all.reverse();
}

/** What a server loads: its newest snapshot, and the later records. */
export function load({ logs, snapshots }: Disk): Disk['snapshots'][number] {
  const base = snapshots.at(-1) ?? { zxid: 0, head: null };
  const head = logs.flatMap(({ records }) => records).findLast(({ zxid }) => zxid > base.zxid);
  return head === undefined ? base : { zxid: head.zxid, head };
}

export function filesOf({ logs, snapshots, epoch }: Disk): Files {
  const logFiles = logs.flatMap(({ records: [first, ...rest], isCut }) =>
    Object.entries(first === undefined ? {} : log(first.bytes, ...rest.map(({ bytes }) => bytes))).map(
      ([name, bytes]) => ({ [name]: isCut ? bytes.subarray(0, -paddingBytes) : bytes }),
    ),
  );
  const snapshotFiles = snapshots.map(({ zxid, head }) =>
    snapshot(zxid, ...historyOf(head).map((it) => it.bytes)),
  );
  return Object.assign({}, ...logFiles, ...snapshotFiles, epochs(String(epoch), String(epoch)));
}

/** Removes the records after `zxid`. */
export const endAt = (disk: Disk, zxid: number, isCut: boolean): Disk => ({
  ...disk,
  logs: disk.logs
    .map((it) => {
      const records = it.records.filter((record) => record.zxid <= zxid);
      return records.length === it.records.length ? it : { records, isCut };
    })
    .filter(({ records }) => records.length > 0),
});

export class FileEnsemble {
  readonly servers: readonly Server[];
  readonly transactions: Transaction[] = [];
  leader: Server | null = null;
  timeMs = Date.UTC(2027, 0, 1);
  session = 1n;
  /** A leader that can do either sends a snapshot instead of truncating a follower's log. */
  prefersSnapshots = false;

  constructor(size: number) {
    this.servers = Array.from({ length: size }, (_, index) => ({
      id: index + 1,
      disk: emptyDisk,
      process: null,
      text: '',
    }));
  }

  get tree(): Transaction | null {
    return this.leader && load(this.leader.disk).head;
  }

  /** A leader reports at least the start of its epoch. */
  zxidOf(server: Server): number {
    return Math.max(load(server.disk).zxid, server === this.leader ? server.disk.epoch * epochZxids : 0);
  }

  log(server: Server, message: string): void {
    this.timeMs += 1;
    const time = new Date(this.timeMs).toISOString().replace('T', ' ').replace('.', ',').slice(0, -1);
    server.text += `${time} [myid:${server.id}] - INFO  [QuorumPeer[myid=${server.id}]:QuorumPeer@1] - ${message}\n`;
  }

  start(...servers: readonly Server[]): void {
    this.timeMs += 2_000;
    for (const server of servers.filter(({ process }) => process === null)) {
      server.process = { isServing: false, hasOpenLog: false };
      this.log(server, 'Reading configuration from: /opt/zk/conf/zoo.cfg');
      this.log(server, `New election. My id = ${server.id}, proposed zxid=${hexOf(load(server.disk).zxid)}`);
    }
    this.#settle();
  }

  stop(...servers: readonly Server[]): void {
    for (const server of servers) server.process = null;
    this.#settle();
  }

  /** With `receivers`, only those servers log the proposal. */
  propose(change: Change, receivers = this.servers.filter(({ process }) => process?.isServing)): Transaction {
    if (this.leader === null) throw new Error('The model has no leader');
    const [parent, zxid] = [this.tree, this.zxidOf(this.leader) + 1];
    this.timeMs += 1;
    if (change.kind === 'session') this.session += 1n;
    const { timeMs, session } = this;
    const [opcode, body] = encode(change, historyOf(parent));
    const transaction = {
      ...change,
      zxid,
      timeMs,
      parent,
      bytes: txn(zxid, opcode, body, { session, timeMs }),
    };
    this.transactions.push(transaction);
    for (const server of receivers) this.#append(server, transaction);
    return transaction;
  }

  takeSnapshot(server: Server, { zxid, head } = load(server.disk)): void {
    const others = server.disk.snapshots.filter((it) => it.zxid !== zxid);
    server.disk = { ...server.disk, snapshots: [...others, { zxid, head }].sort((a, b) => a.zxid - b.zxid) };
    if (server.process !== null) server.process.hasOpenLog = false;
    this.log(server, `Snapshotting: ${hexOf(zxid)} to /data/version-2/snapshot.${zxid.toString(16)}`);
  }

  #append(server: Server, transaction: Transaction): void {
    const { process, disk } = server;
    const open = process?.hasOpenLog ? (disk.logs.at(-1)?.records ?? []) : [];
    if (open.length === 0) this.log(server, `Creating new log file: log.${transaction.zxid.toString(16)}`);
    const closed = open.length === 0 ? disk.logs : disk.logs.slice(0, -1);
    server.disk = { ...disk, logs: [...closed, { records: [...open, transaction] }] };
    if (process !== null) process.hasOpenLog = true;
  }

  #settle(): void {
    const running = this.servers.filter(({ process }) => process !== null);
    const isMajority = (some: readonly Server[]) => 2 * some.length > this.servers.length;
    if (!this.leader?.process || !isMajority(running.filter(({ process }) => process?.isServing))) {
      for (const { process } of running) if (process !== null) process.isServing = false;
      const [winner = null] = running.toSorted(
        (a, b) => b.disk.epoch - a.disk.epoch || load(b.disk).zxid - load(a.disk).zxid || b.id - a.id,
      );
      this.leader = isMajority(running) ? winner : null;
      if (this.leader !== null)
        this.leader.disk = {
          ...this.leader.disk,
          epoch: Math.max(...running.map(({ disk }) => disk.epoch)) + 1,
        };
    }
    for (const server of running) this.#synchronize(server);
  }

  #synchronize(server: Server): void {
    const { leader, tree } = this;
    if (leader === null || server.process?.isServing !== false || server.disk.epoch > leader.disk.epoch)
      return;
    const [theirs, own] = [historyOf(tree), historyOf(load(server.disk).head)];
    const common = own.findLast((it) => theirs.includes(it));
    const canTruncate =
      common === tree && server.disk.snapshots.every(({ zxid }) => zxid <= (common?.zxid ?? 0));
    if (server !== leader && common === own.at(-1) && (common !== undefined || tree === null)) {
      this.log(server, 'Getting a diff from the leader 0x0');
      for (const transaction of theirs.slice(own.length)) this.#append(server, transaction);
    } else if (server !== leader && canTruncate && !this.prefersSnapshots) {
      this.log(server, 'Truncating log to get in sync with the leader');
      server.disk = endAt(server.disk, common?.zxid ?? 0, true);
      server.process.hasOpenLog = false;
    } else if (server !== leader) {
      this.log(server, 'Getting a snapshot from leader');
      this.takeSnapshot(server, { zxid: this.zxidOf(leader), head: tree });
    }
    server.disk = { ...server.disk, epoch: leader.disk.epoch };
    server.process.isServing = true;
    this.log(server, `Peer state changed: ${server === leader ? 'leading' : 'following'} - broadcast`);
  }
}

function encode({ kind, path, order }: Change, history: readonly Transaction[]) {
  const data = `value-${order}`;
  const isCreation = (it: Change) => it.kind === 'create' || it.kind === 'ephemeral';
  if (kind === 'session')
    return [
      opcodes.createSession,
      ((writer) => writer.writeInt32(30_000)) as ReturnType<typeof deleted>,
    ] as const;
  if (kind === 'delete') return [opcodes.delete, deleted(path)] as const;
  const own = history.filter((it) => it.path === path);
  if (kind === 'set')
    return [
      opcodes.setData,
      dataSet(path, { data, version: own.length - own.findLastIndex(isCreation) }),
    ] as const;
  const childrenCreated = history.filter(isCreation).length + 1;
  return [opcodes.create, created(path, { data, ephemeral: kind === 'ephemeral', childrenCreated })] as const;
}
