/** Compares the acknowledged writes with the history of each new leader, and with what a recovery has kept. */

import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import { epochOf } from '#api/history/log-ranges.ts';
import type { LostWrites } from '#api/recovery/lost-writes.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';
import type { DisplayText } from '#i18n/message.ts';
import { accountMessages as messages } from '#i18n/messages/account.en.ts';
import { lostWritesMessages } from '#i18n/messages/lost-writes.en.ts';
import {
  type HistoryGap,
  operationsWithin,
  type RecordedOperation,
} from '../client-history/acknowledged-writes.ts';
import type { ClientService } from '../client-history/client-service.ts';
import { type ChangedZnodes, Histories, type KeptState, type Merge } from '../client-history/histories.ts';
import { listWrites } from '../client-history/list-writes.ts';
import type { AccountSource } from './account-source.ts';
import type { DataOutcome } from './data-outcome.ts';
import { readGaps, startTimeOf, type Takeover } from './leader-history.ts';
import { WriteGroups } from './write-groups.ts';

const attemptsMax = 5;
const separateGapsMax = 200;
/** A busy member reports the last writes of a replaced history up to this long afterwards. */
const lateReportMs = 5_000;
const unbounded = Number.POSITIVE_INFINITY;

export class LossCheck {
  readonly #source: AccountSource;
  readonly #clients: ClientService;
  /** The leadership whose history was checked last. Null at the start, and after the history has been replaced. */
  #checked: { readonly key: string; readonly term: number } | null = null;
  #attempts = 0;
  #isReading = false;
  #hasServed = false;
  readonly histories: Histories;
  /** The writes of servers that ran outside the ensemble. No history has them. */
  #separate: readonly HistoryGap[] = [];
  readonly #batching = new Set<number>();
  /** A member has exited in this term while it may have had unreported writes. */
  #incompleteTerm = -1;

  constructor(source: AccountSource, clients: ClientService) {
    this.#source = source;
    this.#clients = clients;
    this.histories = new Histories(clients.writes);
  }

  isChecked(view: EnsembleView): boolean {
    return this.#checked !== null && this.#checked.key === leadershipOf(view)?.key;
  }

  /** `data` belongs to the latest failure, which a late report can still add to. */
  addTraffic(report: TrafficReport, data: DataOutcome | undefined): void {
    if (report.isBatching) this.#batching.add(report.member);
    else this.#batching.delete(report.member);
    const earlier = data?.earlierGaps ?? null;
    if (data === undefined || earlier === null) return;
    if (!operationsWithin(report, this.histories.presentGaps, earlier).next().done) this.#count(data);
  }

  /** The proxy of a ZooKeeper server outlives it, and reports everything. */
  memberExited(member: number, { engine, term }: EnsembleView): void {
    if (this.#batching.delete(member) && engine !== 'zookeeper') this.#incompleteTerm = term;
  }

  /** Call after each change of the view, except during a recovery. `data` belongs to the open failure. */
  update(
    view: EnsembleView,
    data: DataOutcome | null,
    onGaps: (gaps: readonly HistoryGap[]) => Promise<void>,
  ): void {
    if (data !== null) this.#addSeparateHistories(view, data);
    const leadership = leadershipOf(view);
    if (leadership === null || this.#isReading || this.isChecked(view)) return;
    if (!this.#hasServed && this.#source.hasEarlierData())
      this.#source.run(() => this.#markEarlierWrites({ ...leadership, view }));
    this.#hasServed = true;
    if (this.#checked === null || data === null) {
      this.#checked = leadership;
      return;
    }
    const takeover: Takeover = {
      ...leadership,
      view,
      previousTerm: this.#checked.term,
      nowMs: this.#source.nowMs(),
    };
    this.#isReading = true;
    this.#source.run(async () => {
      const gaps = await readGaps(this.#source.storage, takeover).finally(() => {
        this.#isReading = false;
      });
      this.#attempts += 1;
      if (gaps === null && this.#attempts < attemptsMax) return;
      this.#attempts = 0;
      this.#checked = leadership;
      if (gaps === null) data.doubt = messages.historyUnreadable;
      else this.#change(data, gaps, () => this.histories.elected(gaps));
      await onGaps(gaps ?? []);
    });
  }

  /** The writes that clients would miss after `kept` was installed. `data` belongs to the open failure. */
  preview(data: DataOutcome | null, kept: KeptState, changed?: ChangedZnodes): LostWrites {
    const gaps = this.histories.gapsAfter(kept, { below: unbounded, toMs: unbounded });
    const found = this.#within([...gaps, ...this.#separate], data?.earlierGaps ?? this.#gaps);
    // A restore of a subtree needs a new confirmation if a client changes one of its znodes.
    const mayGrow =
      isEnsembleServing(this.#source.view()) && (changed === undefined || this.#batching.size > 0);
    const doubt =
      this.#doubtAbout(kept, gaps) ??
      (changed?.isComplete === false ? lostWritesMessages.tooManyZnodes : null) ??
      (mayGrow ? lostWritesMessages.stillServing : null);
    const listed = changed === undefined ? found : onPaths(found, changed.paths);
    return { ...listWrites(listed, this.#clients.sessions.identify), doubt };
  }

  /** `resumesAt` is the first zxid of the new history, or null if that can use earlier zxids again. */
  installed(data: DataOutcome, kept: KeptState, resumesAt: number | null): void {
    const nowMs = this.#source.nowMs();
    const end =
      resumesAt === null
        ? { below: unbounded, toMs: nowMs }
        : { below: resumesAt, toMs: nowMs + lateReportMs };
    data.doubt = this.#doubtAbout(kept, this.histories.gapsAfter(kept, end)) ?? data.doubt;
    this.#checked = null;
    this.#change(data, [], () => this.histories.installed(kept, end));
  }

  beginMerge(): (merge: Merge) => void {
    const { writes, replacedAtMs } = this.#clients;
    const highestZxid = () => writes.highestZxid({ fromMs: replacedAtMs, toMs: unbounded });
    const below = highestZxid() + 1;
    return (merge) => this.histories.merged(merge, { below, toMs: this.#source.nowMs() }, highestZxid());
  }

  /** Why a history with these gaps may lack writes that are not in the record. */
  #doubtAbout({ zxid, origin }: KeptState, [last]: readonly HistoryGap[]): DisplayText | null {
    if (origin?.cluster === null) return lostWritesMessages.unknownOrigin;
    if (!this.#isCompleteAfter(last?.after ?? zxid)) return messages.recordIncomplete;
    if (this.histories.uncertainGaps.some(({ below }) => below - 1 > (last?.after ?? zxid)))
      return lostWritesMessages.partlyRestored;
    return this.#clients.unobserved.untilZxid > (last?.after ?? zxid)
      ? lostWritesMessages.unobservedClients
      : null;
  }

  #isCompleteAfter(zxid: number): boolean {
    const hasUnreported = this.#incompleteTerm >= Math.min(epochOf(zxid), this.#checked?.term ?? unbounded);
    return this.#hasServed && !hasUnreported && this.#clients.writes.isCompleteAfter(zxid);
  }

  #within(gaps: readonly HistoryGap[], earlier: readonly HistoryGap[]): Iterable<RecordedOperation> {
    return this.#clients.writes.within(gaps, [...earlier, ...this.histories.uncertainGaps]);
  }

  get #gaps(): readonly HistoryGap[] {
    return [...this.histories.presentGaps, ...this.#separate];
  }

  /** The record lacks the writes that precede the first term of a reopened ensemble. */
  async #markEarlierWrites(first: Pick<Takeover, 'view' | 'leader' | 'term'>): Promise<void> {
    const gaps = await readGaps(this.#source.storage, { ...first, previousTerm: first.term - 1, nowMs: 0 });
    this.#clients.writes.markIncomplete(gaps?.[0]?.after ?? Number(first.leader.report?.zxid));
  }

  /** A ZooKeeper server that runs outside its ensemble acknowledges writes that the ensemble never gets. */
  #addSeparateHistories({ members }: EnsembleView, data: DataOutcome): void {
    for (const member of members) {
      const isSeparate = member.report?.isStandalone === true && 'pid' in member.process;
      const open = this.#separate.find((gap) => gap.member === member.id && gap.toMs === unbounded);
      if (!isSeparate && open === undefined) continue;
      const gap = {
        after: 0,
        below: unbounded,
        member: member.id,
        fromMs: open?.fromMs ?? startTimeOf(member),
        toMs: isSeparate ? unbounded : this.#source.nowMs(),
      };
      this.#change(data, [], () => {
        this.#separate = [...this.#separate.filter((other) => other !== open), gap].slice(-separateGapsMax);
      });
    }
  }

  /** Applies a change of the gaps, and counts what the failure has lost. `elected` are the gaps of a new leader. */
  #change(data: DataOutcome, elected: readonly HistoryGap[], apply: () => void): void {
    data.earlierGaps ??= this.#gaps;
    apply();
    const { writes } = this.#clients;
    const hasLost = (gap: HistoryGap) => !writes.within([gap]).next().done;
    if (
      elected.some(
        (gap) => !(hasLost(gap) ? this.#isCompleteAfter(gap.after) : writes.isCompleteAfter(gap.after)),
      )
    )
      data.doubt = messages.recordIncomplete;
    this.#count(data);
  }

  #count(data: DataOutcome): void {
    const { sessions } = this.#clients;
    const earlier = data.earlierGaps ?? [];
    const gaps = this.#gaps.filter((gap) => !earlier.includes(gap));
    const groups = new WriteGroups(sessions.identify);
    let [first, last] = [unbounded, 0];
    for (const { write } of this.#within(gaps, earlier)) {
      // A `multi` counts once, with its first path.
      if (write.zxid !== last) groups.add([write]);
      [first, last] = [Math.min(first, write.zxid), write.zxid];
    }
    if (groups.count === (data.lost?.writes.count ?? 0)) return;
    const list = listWrites(this.#within(gaps, earlier), sessions.identify);
    const lost: DataOutcome['lost'] =
      groups.count === 0 ? null : { writes: groups, list, index: null, backup: null };
    data.lost = lost;
    const gap = gaps.find(({ after, below }) => after < first && first < below);
    if (lost === null || gap === undefined || gap.member !== undefined) return;
    this.#source.run(async () => {
      lost.index = await indexOfZxid(this.#source, gap.after);
      lost.backup =
        (await this.#source.backups()).findLast(
          ({ zxid, takenAtMs }) => Number(zxid) >= first && Number(zxid) < gap.below && takenAtMs <= gap.toMs,
        )?.name ?? null;
    });
  }
}

function* onPaths(operations: Iterable<RecordedOperation>, paths: ReadonlySet<string>) {
  for (const operation of operations) if (paths.has(operation.write.path)) yield operation;
}

/** Null if the leader's log does not have the transaction, or cannot be read. */
export async function indexOfZxid({ storage }: AccountSource, zxid: number): Promise<number | null> {
  const found = await storage.findInLog({ member: null, position: { kind: 'zxid', zxid: String(zxid) } });
  return found.ok ? found.value.index : null;
}

/** Null unless a leader serves in its own term. */
function leadershipOf(view: EnsembleView) {
  const leader = view.members.find(({ id }) => id === view.leader);
  if (!leader?.report || !isEnsembleServing(view)) return null;
  const { term, life, zxid } = leader.report;
  if (view.engine !== 'zookeeper' && epochOf(Number(zxid)) < term) return null;
  return { leader, term, key: `${leader.id} ${life} ${term}` };
}
