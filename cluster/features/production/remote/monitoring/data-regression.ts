/**
 * Notices that an ensemble serves older data than it has served before, in this process or an earlier one. A lower zxid
 * proves that. Servers that start from an old copy, or from none, can reach a higher zxid, so further signs are checked
 * after each time in which the ensemble was not observed.
 */
import type { DataLoss } from '#api/remote/remote-status.ts';
import { hex } from '#base/ids.ts';
import { openProbeSession } from '#client/probe-session.ts';
import { zxidsPerEpoch } from '#control/drivers/zookeeper/server-report.ts';
import type { ConnectionTarget } from '#features/production/connections/connection-target.ts';
import {
  type Observation,
  ObservationRecord,
} from '#features/production/outage/observed-data/observation-record.ts';
import type { PolledServer } from '../server-poller.ts';
import { servingStats } from '../server-stats.ts';
import { leaderOf } from './health.ts';
import { type IdentifiedEnsemble, ownServers } from './identify.ts';
import { continuesSample, takeSample } from './znode-sample.ts';

type Regression = Pick<DataLoss, 'measure' | 'from' | 'to'>;
type Position = Omit<Observation, 'sample'>;

const epochSize = BigInt(zxidsPerEpoch);
const epochOf = ({ zxid }: Pick<Position, 'zxid'>) => BigInt(zxid) / epochSize;
const counterOf = ({ zxid }: Pick<Position, 'zxid'>) => Number(BigInt(zxid) % epochSize);

/** Each sample opens a session on the ensemble. */
const sampling = { intervalMs: 300_000, retryMs: 5_000, growth: 1.1 };

export class RegressionDetector {
  record = new ObservationRecord();
  /** Whether Muster has replaced the servers' data since that time. */
  hasRestoredSince = async (_sinceMs: number) => false;
  /** Settles once it is known whether the latest loss was a restore. */
  classifying: Promise<void> = Promise.resolve();
  readonly #target: ConnectionTarget;
  /** The most znodes that the clients have deleted between two polls. */
  #deletedMax = 0;
  /** This process has seen the ensemble serve, and has since found a majority not running. */
  #wasDown = false;
  #hasObserved = false;
  #hasSeenLeader = false;
  /** The data may have been replaced since the last observation, and no sample has been compared yet. */
  #isInterrupted = true;
  #nextSample = { atMs: 0, retryAtMs: 0, znodes: 0 };
  #sampling: Promise<void> | null = null;

  constructor(target: ConnectionTarget) {
    this.#target = target;
  }

  /** Compares the leader's response with the last observation. */
  compare(servers: readonly PolledServer[], { isDown }: { readonly isDown: boolean }): void {
    this.#wasDown ||= isDown && this.#hasObserved;
    if (ownServers(servers).every((server) => servingStats(server) === null)) this.#isInterrupted = true;
    const last = this.record.read().latest;
    const now = leaderPosition(servers, last);
    this.#hasSeenLeader ||= leaderOf(servers) !== null;
    if (now === null) {
      if (!this.#hasSeenLeader && !this.#isInterrupted && last !== null) this.#followFollowers(servers, last);
      return;
    }
    if (last === null || epochOf(now) !== epochOf(last)) this.#isInterrupted = true;
    const found = last && (lowerZxid(last, now) ?? lostTransactions(servers, { last, now }));
    // The observation before an interruption stays until its sample has been compared.
    if (found === null && this.#isInterrupted && last?.sample.length) return;
    const next = { ...now, sample: last?.sample ?? [] };
    this.#observe(last, next, last && (found ?? this.#lostZnodes(last, next)));
  }

  /** Used if the connection omits the leader. A follower can lag, so only a higher zxid of the same epoch counts. */
  #followFollowers(servers: readonly PolledServer[], last: Observation): void {
    const [newest] = ownServers(servers)
      .flatMap((server) => servingStats(server) ?? [])
      .sort((a, b) => Number(b.zxid) - Number(a.zxid));
    if (newest === undefined || Number(newest.zxid) <= Number(last.zxid)) return;
    if (epochOf(newest) > epochOf(last)) this.#isInterrupted = true;
    else this.record.advance({ ...last, atMs: Date.now(), zxid: newest.zxid, znodes: newest.znodes });
  }

  /** Compares the sample and takes another: after an interruption, when the tree has grown, and at an interval. */
  sample(ensemble: IdentifiedEnsemble): Promise<void> {
    this.#sampling ??= this.#sample(ensemble).finally(() => {
      this.#sampling = null;
    });
    return this.#sampling;
  }

  async #sample({ servers, membership }: IdentifiedEnsemble): Promise<void> {
    const confirmed = servers.filter(({ standing }) => standing === 'confirmed');
    const server = leaderOf(confirmed) ?? confirmed[0];
    const stats = server && servingStats(server);
    const [next, nowMs] = [this.#nextSample, performance.now()];
    // The Stats of ClickHouse Keeper are not known to follow the same rules.
    if (server === undefined || stats?.product !== 'zookeeper' || nowMs < next.retryAtMs) return;
    if (!this.#isInterrupted && nowMs < next.atMs && stats.znodes <= next.znodes) return;
    const serverList = membership?.servers.map(({ quorumAddress }) => quorumAddress).sort() ?? [];
    if (this.record.followServerList(serverList)) this.#hasObserved = false;
    const last = this.record.read().latest;
    const read = await readSample(this.#target, server.address, last?.sample ?? []);
    if (read === null) {
      next.retryAtMs = performance.now() + sampling.retryMs;
      return;
    }
    const polled = leaderOf(servers) && (leaderPosition(servers, last) ?? last);
    const position = polled ?? { atMs: Date.now(), zxid: read.zxid, znodes: stats.znodes, ephemerals: null };
    const now = { ...position, sample: read.sample };
    const replaced = last && !read.isContinued ? otherHistory(last, now) : null;
    const found = last && (lowerZxid(last, now) ?? replaced ?? this.#lostZnodes(last, now));
    this.#observe(last, now, found);
    this.#isInterrupted = false;
    const znodes = Math.max(next.znodes, stats.znodes * sampling.growth);
    this.#nextSample = { atMs: nowMs + sampling.intervalMs, retryAtMs: 0, znodes };
    this.record.update({ latest: now, ...(serverList.length > 0 && { serverList }) });
  }

  #observe(last: Observation | null, now: Observation, found: Regression | null): void {
    const isContinuous = this.#hasObserved && last !== null && epochOf(last) === epochOf(now);
    if (isContinuous && found === null)
      this.#deletedMax = Math.max(this.#deletedMax, missingZnodes(last, now));
    this.#hasObserved = true;
    this.#wasDown = false;
    if (last !== null && found !== null) this.#report(found, last, now);
    else if (now.zxid !== last?.zxid) this.record.advance(now);
  }

  #report(found: Regression, before: Observation, now: Observation): void {
    const seen = { atMs: before.atMs, znodes: before.znodes };
    const report = { ...found, atMs: Date.now(), isRestore: false, before: seen };
    this.record.addLoss({ report, before }, { ...now, sample: [] });
    this.#isInterrupted = true;
    this.#nextSample.znodes = 0;
    this.classifying = this.hasRestoredSince(before.atMs).then((isRestore) => {
      if (isRestore && this.record.read().loss?.report.atMs === report.atMs)
        this.record.update({ loss: { report: { ...report, isRestore }, before } });
    });
  }

  /**
   * More znodes are missing than the clients could have deleted just before the outage and since: twice the largest
   * decrease between two earlier polls, plus one for each transaction of the new epoch.
   */
  #lostZnodes(last: Observation, now: Observation): Regression | null {
    if (!this.#wasDown || epochOf(now) === epochOf(last)) return null;
    // A later change in the same epoch shows that the history has the last observation, whatever was deleted then.
    const isLater = (zxid: number) => zxid > Number(last.zxid) && BigInt(zxid) / epochSize === epochOf(last);
    if (now.sample.some(({ mzxid, pzxid }) => isLater(mzxid) || isLater(pzxid))) return null;
    // With `mntr`, ephemeral znodes are not counted. Without it, one expiry can delete many of them.
    return missingZnodes(last, now) > 2 * this.#deletedMax + counterOf(now)
      ? { measure: 'znodes', from: String(last.znodes), to: String(now.znodes) }
      : null;
  }
}

/** Null without a leader, or if its response may be older than `last`, which another process can have saved. */
function leaderPosition(servers: readonly PolledServer[], last: Observation | null): Position | null {
  const leader = leaderOf(servers);
  const stats = leader && servingStats(leader);
  if (!stats || leader.sample === null) return null;
  const atMs = Date.now();
  // An observation in the future means that the clock was set back.
  if (last !== null && leader.sample.askedAtMs < last.atMs && last.atMs <= atMs) return null;
  // A former leader keeps its role for `syncLimit` ticks, while its successor may be out of reach.
  const epochs = ownServers(servers).flatMap((server) => servingStats(server) ?? []);
  if (epochs.some((it) => epochOf(it) > epochOf(stats))) return null;
  const ephemerals = leader.sample.metrics.get('zk_ephemerals_count') ?? null;
  return { atMs, zxid: stats.zxid, znodes: stats.znodes, ephemerals };
}

/** Resolves to null if the server does not answer. The session has no chroot, because a loss concerns the whole tree. */
async function readSample(target: ConnectionTarget, address: string, earlier: Observation['sample']) {
  const opened = await openProbeSession(
    { ...target.clientOptions, servers: address, chroot: '' },
    target.credential,
  );
  if (!opened.ok) return null;
  const client = opened.value;
  try {
    // A follower can lag, and a local session does not wait for it.
    if (!(await client.sync('/')).ok) return null;
    const isContinued = await continuesSample(client, earlier);
    const sample = await takeSample(client);
    const synced = await client.sync('/');
    if (isContinued === null || sample === null || !synced.ok || synced.zxid === null) return null;
    return { isContinued, sample, zxid: hex(synced.zxid) };
  } finally {
    await client.close();
  }
}

const lowerZxid = (last: Position, now: Position): Regression | null =>
  BigInt(now.zxid) < BigInt(last.zxid) ? { measure: 'zxid', from: last.zxid, to: now.zxid } : null;

const otherHistory = (last: Position, now: Position): Regression => ({
  measure: 'history',
  from: last.zxid,
  to: now.zxid,
});

function missingZnodes(last: Position, now: Position): number {
  const ended = last.ephemerals === null || now.ephemerals === null ? 0 : last.ephemerals - now.ephemerals;
  return last.znodes - now.znodes - ended;
}

/** Until the first transaction of an epoch, each synchronized follower reports the last one of the old history. */
function lostTransactions(
  servers: readonly PolledServer[],
  { last, now }: { readonly last: Position; readonly now: Position },
): Regression | null {
  const followers = ownServers(servers).flatMap((server) => {
    const stats = servingStats(server);
    return stats?.mode === 'follower' ? stats : [];
  });
  const [first] = followers;
  // The first zxid of an epoch is no transaction, so the history need not contain it.
  if (first === undefined || counterOf(now) !== 0 || counterOf(last) === 0) return null;
  const isSettled = followers.every(({ zxid, znodes }) => zxid === first.zxid && znodes === now.znodes);
  return isSettled ? lowerZxid(last, { ...now, zxid: first.zxid }) : null;
}
