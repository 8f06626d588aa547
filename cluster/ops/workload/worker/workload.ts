/** Runs clients at a fixed rate (open loop), then checks their history against the consistency guarantees. */
import { setTimeout as sleep } from 'node:timers/promises';
import type {
  PermittedCut,
  WorkloadRequest,
  WorkloadSecond,
  WorkloadVerdict,
  WorkloadView,
} from '../../../api/workload.ts';
import { concatText, type DisplayText } from '../../../base/i18n/message.ts';
import type { Stop } from '../../../base/scope.ts';
import { createSeededRandom, type SeededRandom } from '../../../base/seeded-random.ts';
import { judgeWorkload, type MemberTree } from '../../../check/workload/verdict.ts';
import { createZkClient, type ZkClient } from '../../../client/client.ts';
import type { Activity } from './activities/activity.ts';
import { steadyWallMs } from './clock.ts';
import { deleteTree } from './delete-tree.ts';
import { readTree } from './final-state.ts';
import { Folders } from './folders.ts';
import { HistoryFile } from './history-file.ts';
import { Meter } from './meter.ts';
import { atRate } from './pace.ts';
import { Probe } from './probe.ts';
import { scenes } from './scenes/scenes.ts';
import { Worker } from './worker.ts';

/** A probe must complete within its one-second interval. */
const probeTimeoutMs = 1_000;
/** How long stopping waits for operations in flight. */
const lastAnswersMs = 5_000;
/** Most histories are checked within a second. The budget is generous because a timeout is inconclusive. */
const judgeBudgetMs = 60_000;

export interface WorkloadOptions {
  readonly request: WorkloadRequest & { readonly seed: string };
  /** `host:port,host:port` */
  readonly servers: string;
  readonly historyFile: string;
  readonly onSecond: (second: WorkloadSecond, totals: WorkloadView['totals']) => void;
}

export interface ReadableMember {
  readonly name: string;
  readonly server: string;
}

/** Rollbacks that occurred (`forgotten`), and those whose data loss is acceptable (`permitted`). */
export interface Cuts {
  readonly forgotten: readonly PermittedCut[];
  readonly permitted: readonly PermittedCut[];
}

interface Parts {
  readonly client: ZkClient;
  readonly folders: Folders;
  readonly history: HistoryFile;
}

/** Resolves once the ensemble accepts writes. */
export async function beginWorkload(options: WorkloadOptions): Promise<Workload> {
  const { request, servers, historyFile } = options;
  const scene = scenes[request.profile];
  const client = createZkClient({
    ...{ servers, sessionTimeoutMs: request.sessionTimeoutMs },
    requestTimeoutMs: probeTimeoutMs,
    connectTimeoutMs: probeTimeoutMs / 2,
    onExpiry: 'renew',
  });
  const folders = await Folders.make(client, { name: scene.name, folders: scene.folders });
  return new Workload(options, { client, folders, history: new HistoryFile(historyFile) });
}

export class Workload {
  readonly #options: WorkloadOptions;
  readonly #parts: Parts;
  readonly #meter: Meter;
  readonly #probe: Probe;
  readonly #random: SeededRandom;
  readonly #workers: readonly Worker[];
  /** Each activity is repeated according to its weight. */
  readonly #activities: readonly Activity[];
  readonly #stops: readonly Stop[];
  readonly #underWay = new Set<Promise<unknown>>();
  /** Writes acknowledged after the history was full. */
  #unrecorded = 0;

  constructor(options: WorkloadOptions, parts: Parts) {
    const { request, servers } = options;
    const { folders, history, client } = parts;
    const scene = scenes[request.profile];
    this.#options = options;
    this.#parts = parts;
    this.#meter = new Meter({ nowMs: steadyWallMs, deadlineMs: request.deadlineMs });
    this.#probe = new Probe(client, folders.root);
    this.#random = createSeededRandom(request.seed);
    this.#workers = Array.from({ length: request.clients }, (_, at) => {
      const name = `${scene.client}-${at + 1}`;
      const folderMissing = () => void folders.mend();
      return new Worker(at, { name, servers, request, history, meter: this.#meter, folderMissing });
    });
    this.#activities = scene
      .activities(folders.root, request.clients)
      .flatMap(({ weight, activity }) => Array.from({ length: weight }, () => activity));
    const seconds = setInterval(() => this.#tell(), 1_000);
    const paced = atRate(request.operationsPerSecond, {
      begin: (lateMs) => this.#begin(lateMs),
      skipped: (count) => this.#meter.skipped(count),
    });
    this.#stops = [paced, () => clearInterval(seconds)];
  }

  get totals(): WorkloadView['totals'] {
    return this.#meter.totals;
  }

  setServers(servers: string): void {
    this.#parts.client.setServers(servers);
    for (const { session } of this.#workers) session.zk.setServers(servers);
  }

  /** Stops without checking. Deletes the workload's znodes if the ensemble is reachable. */
  async abandon(): Promise<void> {
    for (const stop of this.#stops) stop();
    await Promise.race([Promise.all(this.#underWay), sleep(probeTimeoutMs)]);
    for (const { session } of this.#workers) void session.zk.close();
    const { client, folders } = this.#parts;
    if (client.state.kind === 'connected') await deleteTree(client, folders.root);
    await client.close();
  }

  /** Drains the clients and checks the history. Deletes the workload's znodes if no check fails. */
  async judge(
    members: readonly ReadableMember[],
    { forgotten, permitted }: Cuts = { forgotten: [], permitted: [] },
  ): Promise<WorkloadVerdict> {
    for (const stop of this.#stops) stop();
    const last = [...this.#underWay, this.#parts.folders.disown()];
    await Promise.race([Promise.all(last), sleep(lastAnswersMs, undefined, { ref: false })]);
    await Promise.all(
      [this.#parts.client, ...this.#workers.map(({ session }) => session.zk)].map((client) => client.close()),
    );
    const [history, { trees, unread }] = await Promise.all([
      this.#parts.history.finish(),
      this.#read(members),
    ]);
    const verdict = judgeWorkload(
      {
        history,
        totals: this.totals,
        trees: trees.map(({ member, znodes }) => ({
          member,
          znodes: znodes.filter(({ path }) => !this.#parts.folders.has(path)),
        })),
        unread,
        unrecorded: this.#unrecorded,
        ...{ forgotten: forgotten.map(cutOf), permitted: permitted.map(cutOf) },
      },
      { monotonicMs: () => performance.now(), budgetMs: judgeBudgetMs },
    );
    if (this.#parts.history.isFull) {
      const { linearizability } = verdict;
      if (linearizability.verdict === 'ok') linearizability.verdict = 'unknown';
      linearizability.summary += ' The history was full, so later operations were not checked.';
    }
    if (isGood(verdict)) await this.#remove(members);
    return verdict;
  }

  async #remove(members: readonly ReadableMember[]): Promise<void> {
    const client = createZkClient({ servers: members.map(({ server }) => server).join(',') });
    await deleteTree(client, this.#parts.folders.root);
    await client.close();
  }

  #begin(lateMs: number): void {
    const worker = this.#random.pick(this.#workers);
    const turn = worker.session.belated(lateMs, () =>
      this.#parts.history.isFull
        ? this.#onlyMeasure(worker)
        : this.#random.pick(this.#activities).turn(worker, this.#random),
    );
    this.#underWay.add(turn);
    void turn.finally(() => this.#underWay.delete(turn));
  }

  /** Keeps generating load, without recording it, once the history is full. */
  async #onlyMeasure({ session }: Worker): Promise<void> {
    const { root: path } = this.#parts.folders;
    if (this.#random.chance(0.5)) {
      const written = await session.measured('wrote', () =>
        session.zk.setData({ path, data: new Uint8Array(0) }),
      );
      if (written.ok) this.#unrecorded += 1;
    } else await session.measured('read', () => session.latest(path));
  }

  #tell(): void {
    this.#options.onSecond(this.#meter.nextSecond(this.#probe.next()), this.totals);
  }

  async #read(
    members: readonly ReadableMember[],
  ): Promise<{ readonly trees: readonly MemberTree[]; readonly unread: readonly DisplayText[] }> {
    if (members.length === 0) return { trees: [], unread: ['no member is running'] };
    const trees: MemberTree[] = [];
    const unread: DisplayText[] = [];
    await Promise.all(
      members.map(async ({ name, server }) => {
        const read = await readTree(server, this.#parts.folders.root);
        if (read.ok) trees.push({ member: name, znodes: read.value });
        else unread.push(concatText`${name}: ${read.error}`);
      }),
    );
    return { trees, unread };
  }
}

const cutOf = ({ zxid, termEnds = [], fromMs, toMs }: PermittedCut) => ({
  zxid: Number(zxid),
  termEnds: termEnds.map(Number),
  fromMs,
  toMs,
});

function isGood(verdict: WorkloadVerdict): boolean {
  const { lostCount, phantom, duplicate, broken, unread, linearizability } = verdict;
  if (unread.length > 0) return false;
  return lostCount + phantom + duplicate + broken.length === 0 && linearizability.verdict !== 'illegal';
}
