/** Runs clients at a fixed rate (open loop), then checks their history against the consistency guarantees. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { LeftoverReason } from '#api/remote/game-day.ts';
import type {
  PermittedRollback,
  WorkloadRequest,
  WorkloadSecond,
  WorkloadVerdict,
  WorkloadView,
} from '#api/workload/workload.ts';
import type { Stop } from '#base/scope.ts';
import { createSeededRandom, type SeededRandom } from '#base/seeded-random.ts';
import type { ZkClient } from '#client/client.ts';
import { checkWorkload, type MemberTree } from '#features/shared/checkers/workload/verdict.ts';
import type {
  ReadBarrier,
  RemoteAccess,
  RequestCounts,
  StopOptions,
} from '#features/shared/workload/messages.ts';
import type { ReadableMember } from '#features/shared/workload/target.ts';
import { concatText, type DisplayText } from '#i18n/message.ts';
import type { Activity } from './activities/activity.ts';
import { type ClientFactory, createLocalClient, remoteClientFactory } from './client-factory.ts';
import { steadyWallMs } from './clock.ts';
import { readTree } from './final-state.ts';
import { runAtRate } from './fixed-rate.ts';
import { HistoryFile } from './history-file.ts';
import { Meter } from './meter.ts';
import { Probe } from './probe.ts';
import { profiles } from './profiles/profiles.ts';
import { RemoteSubtree } from './remote-subtree.ts';
import { type Subtree, WorkloadSubtree } from './subtree.ts';
import { WorkloadClient } from './workload-client.ts';

/** A probe must complete within its one-second interval. */
const probeTimeoutMs = 1_000;
/** How long stopping waits for operations in flight. */
const drainTimeoutMs = 5_000;
/** Most histories are checked within a second. The budget is generous because a timeout is inconclusive. */
const checkBudgetMs = 60_000;

export interface WorkloadOptions {
  readonly request: WorkloadRequest & { readonly seed: string };
  /** `host:port,host:port` */
  readonly servers: string;
  readonly historyFile: string;
  readonly remote?: RemoteAccess | undefined;
  readonly readBarrier?: ReadBarrier;
  readonly onSecond: (
    second: WorkloadSecond,
    totals: WorkloadView['totals'],
    requests: RequestCounts,
  ) => void;
}

/** Rollbacks that occurred (`forgotten`), and those whose data loss is acceptable (`permitted`). */
export interface Rollbacks {
  readonly forgotten: readonly PermittedRollback[];
  readonly permitted: readonly PermittedRollback[];
}

interface Resources {
  readonly client: ZkClient;
  readonly connect: ClientFactory;
  readonly folders: Subtree;
  readonly history: HistoryFile;
}

/** Resolves once the ensemble accepts writes. */
export async function launchWorkload(options: WorkloadOptions): Promise<Workload> {
  const { request, servers, historyFile, remote } = options;
  const profile = profiles[request.profile];
  const connect = remote === undefined ? createLocalClient : remoteClientFactory(remote);
  const client = connect({
    servers,
    sessionTimeoutMs: request.sessionTimeoutMs,
    requestTimeoutMs: probeTimeoutMs,
    connectTimeoutMs: probeTimeoutMs / 2,
    onExpiry: 'renew',
  });
  const folders = await (remote === undefined
    ? WorkloadSubtree.create(client, profile)
    : RemoteSubtree.create(client, remote, profile.folders));
  return new Workload(options, { client, connect, folders, history: new HistoryFile(historyFile) });
}

export class Workload {
  isPaused = false;
  readonly #options: WorkloadOptions;
  readonly #resources: Resources;
  readonly #meter: Meter;
  readonly #probe: Probe;
  readonly #random: SeededRandom;
  readonly #workers: readonly WorkloadClient[];
  /** Each activity is repeated according to its weight. */
  readonly #activities: readonly Activity[];
  readonly #stops: readonly Stop[];
  readonly #inFlight = new Set<Promise<unknown>>();
  /** Writes acknowledged after the history was full. */
  #unrecorded = 0;

  constructor(options: WorkloadOptions, resources: Resources) {
    const { request, servers } = options;
    const { folders, history, client, connect } = resources;
    const profile = profiles[request.profile];
    this.#options = options;
    this.#resources = resources;
    this.#meter = new Meter({ nowMs: steadyWallMs, deadlineMs: request.deadlineMs });
    this.#probe = new Probe(client, folders.root);
    this.#random = createSeededRandom(request.seed);
    this.#workers = Array.from({ length: request.clients }, (_, index) => {
      const name = `${profile.client}-${index + 1}`;
      return new WorkloadClient(index, {
        name,
        servers,
        request,
        history,
        meter: this.#meter,
        connect,
        subtree: folders,
        supportsCreate2: options.remote === undefined,
        readBarrier: options.readBarrier ?? 'sync',
      });
    });
    this.#activities = profile
      .activities(folders.root, request.clients)
      .flatMap(({ weight, activity }) => Array.from({ length: weight }, () => activity));
    const reportTimer = setInterval(() => this.#reportSecond(), 1_000);
    const stopScheduler = runAtRate(request.operationsPerSecond, {
      start: (lateMs) => this.#startOperation(lateMs),
      skipped: (count) => this.#meter.skipped(count),
    });
    this.#stops = [stopScheduler, () => clearInterval(reportTimer)];
  }

  get totals(): WorkloadView['totals'] {
    return this.#meter.totals;
  }

  setServers(servers: string): void {
    this.#resources.client.setServers(servers);
    for (const { session } of this.#workers) session.zk.setServers(servers);
  }

  /** Stops without checking. Deletes the workload's znodes if the ensemble is reachable. */
  async abort(): Promise<void> {
    for (const stop of this.#stops) stop();
    await Promise.race([Promise.all(this.#inFlight), sleep(probeTimeoutMs)]);
    for (const { session } of this.#workers) void session.zk.close();
    const { client, folders } = this.#resources;
    if (client.state.kind === 'connected') await folders.remove(client);
    await client.close();
  }

  /** Drains the clients and checks the history. Deletes the workload's znodes if no check fails. */
  async stopAndCheck(
    members: readonly ReadableMember[],
    { forgotten, permitted, keepsZnodes = false, readOtherWrites }: Rollbacks & StopOptions = {
      forgotten: [],
      permitted: [],
    },
  ): Promise<WorkloadVerdict> {
    for (const stop of this.#stops) stop();
    const pending = [...this.#inFlight, this.#resources.folders.removeMarker?.()];
    await Promise.race([Promise.all(pending), sleep(drainTimeoutMs, undefined, { ref: false })]);
    await Promise.all(
      [this.#resources.client, ...this.#workers.map(({ session }) => session.zk)].map((client) =>
        client.close(),
      ),
    );
    const [history, { trees, unread }] = await Promise.all([
      this.#resources.history.finish(),
      this.#readMemberTrees(members),
    ]);
    const verdict = checkWorkload(
      {
        history,
        totals: this.totals,
        trees: trees.map(({ member, znodes }) => ({
          member,
          znodes: znodes.filter(({ path }) => !this.#resources.folders.has(path)),
        })),
        unread,
        unrecorded: this.#unrecorded,
        forgotten: forgotten.map(parseRollback),
        permitted: permitted.map(parseRollback),
        otherWrites: (await readOtherWrites?.(this.#resources.folders.root)) ?? [],
      },
      { monotonicMs: () => performance.now(), budgetMs: checkBudgetMs },
    );
    if (this.#resources.history.isFull) {
      const { linearizability } = verdict;
      if (linearizability.verdict === 'ok') linearizability.verdict = 'unknown';
      linearizability.summary += ' The history was full, so later operations were not checked.';
    }
    if (this.#options.remote === undefined) {
      if (!hasViolation(verdict) && unread.length === 0) await this.#remove(members);
      return verdict;
    }
    // A server that is still down at the end of a game day is no reason to leave znodes behind.
    const reason = hasViolation(verdict) ? 'violation' : trees.length === 0 ? 'unverified' : null;
    const leftover = reason ?? (keepsZnodes ? 'readOnly' : await this.#remove(members));
    return leftover === null ? verdict : { ...verdict, leftover };
  }

  async #remove(members: readonly ReadableMember[]): Promise<LeftoverReason | null> {
    const { connect, folders } = this.#resources;
    const client = connect({ servers: members.map(({ server }) => server).join(',') });
    const leftover = await folders.remove(client);
    await client.close();
    return leftover;
  }

  #startOperation(lateMs: number): void {
    if (this.isPaused) return;
    const worker = this.#random.pick(this.#workers);
    const operation = worker.session.withDelay(lateMs, () =>
      this.#resources.history.isFull
        ? this.#runUnrecorded(worker)
        : this.#random.pick(this.#activities).step(worker, this.#random),
    );
    this.#inFlight.add(operation);
    void operation.finally(() => this.#inFlight.delete(operation));
  }

  /** Keeps generating load, without recording it, once the history is full. */
  async #runUnrecorded({ session }: WorkloadClient): Promise<void> {
    const { root: path } = this.#resources.folders;
    if (this.#random.chance(0.5)) {
      const written = await session.measure('setData', path, () =>
        session.zk.setData({ path, data: new Uint8Array(0) }),
      );
      if (written.ok) this.#unrecorded += 1;
    } else await session.measure('getData', path, () => session.readLatest(path));
  }

  #reportSecond(): void {
    const probe = this.isPaused ? 'bad' : this.#probe.next();
    this.#options.onSecond(this.#meter.nextSecond(probe), this.totals, this.#meter.requests);
  }

  async #readMemberTrees(
    members: readonly ReadableMember[],
  ): Promise<{ readonly trees: readonly MemberTree[]; readonly unread: readonly DisplayText[] }> {
    if (members.length === 0) return { trees: [], unread: ['no member is running'] };
    const trees: MemberTree[] = [];
    const unread: DisplayText[] = [];
    await Promise.all(
      members.map(async ({ name, server }) => {
        const read = await readTree(server, this.#resources.folders, this.#resources.connect);
        if (read.ok) trees.push({ member: name, znodes: read.value });
        else unread.push(concatText`${name}: ${read.error}`);
      }),
    );
    return { trees, unread };
  }
}

const parseRollback = ({ zxid, termEnds = [], fromMs, toMs }: PermittedRollback) => ({
  zxid: Number(zxid),
  termEnds: termEnds.map(Number),
  fromMs,
  toMs,
});

function hasViolation({ lostCount, phantom, duplicate, broken, linearizability }: WorkloadVerdict): boolean {
  return lostCount + phantom + duplicate + broken.length > 0 || linearizability.verdict === 'illegal';
}
