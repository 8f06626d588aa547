/** Compares the acknowledged writes with the history of each new leader, and with what a recovery has kept. */

import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import { epochOf } from '#api/history/log-ranges.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';
import { accountMessages as messages } from '#i18n/messages/account.en.ts';
import type { HistoryGap } from '../client-history/acknowledged-writes.ts';
import type { ClientService } from '../client-history/client-service.ts';
import type { AccountSource } from './account-source.ts';
import type { DataOutcome } from './data-outcome.ts';
import { readGaps, startTimeOf, type Takeover } from './leader-history.ts';
import { WriteGroups } from './write-groups.ts';

const attemptsMax = 5;
const gapsMax = 200;
const unbounded = Number.POSITIVE_INFINITY;

export class LossCheck {
  readonly #source: AccountSource;
  readonly #clients: ClientService;
  /** The leadership whose history was checked last. Null at the start, and after the history has been replaced. */
  #checked: { readonly key: string; readonly term: number } | null = null;
  #attempts = 0;
  #isReading = false;
  #hasServed = false;
  /** The gaps of all failures, so that no write is reported as lost twice. */
  #counted: readonly HistoryGap[] = [];
  readonly #batching = new Set<number>();
  /** A member has exited in this term while it may have had unreported writes. */
  #incompleteTerm = -1;

  constructor(source: AccountSource, clients: ClientService) {
    this.#source = source;
    this.#clients = clients;
  }

  isChecked(view: EnsembleView): boolean {
    return this.#checked !== null && this.#checked.key === leadershipOf(view)?.key;
  }

  addTraffic({ member, isBatching }: TrafficReport): void {
    if (isBatching) this.#batching.add(member);
    else this.#batching.delete(member);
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
      else this.#count(data, [...data.gaps, ...gaps]);
      await onGaps(gaps ?? []);
    });
  }

  /** A recovery or a restore that began at `atMs` has installed the history up to `zxid`. */
  replaced(data: DataOutcome, { zxid, atMs }: { readonly zxid: number; readonly atMs: number }): void {
    this.#checked = null;
    // Servers without data may have started another history. A recovery from the intact server discards that one instead.
    const fork = data.gaps.find(
      ({ below, toMs, member }) =>
        below === unbounded &&
        member === undefined &&
        zxid > this.#clients.writes.highestZxid({ fromMs: toMs, toMs: atMs }),
    );
    const gaps = data.gaps.map((gap) => (gap === fork ? { ...gap, fromMs: gap.toMs, toMs: atMs } : gap));
    this.forced(data, zxid);
    this.#count(data, [...gaps, { after: zxid, below: unbounded, fromMs: 0, toMs: atMs }]);
  }

  /** Without a quorum, writes can be lost that are not in the record. */
  forced(data: DataOutcome, zxid = unbounded): void {
    const isIncomplete = this.#incompleteTerm >= Math.min(epochOf(zxid), this.#checked?.term ?? unbounded);
    if (!this.#hasServed || isIncomplete) data.doubt = messages.recordIncomplete;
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
      const open = data.gaps.find((gap) => gap.member === member.id && gap.toMs === unbounded);
      if (!isSeparate && open === undefined) continue;
      const gap = {
        after: 0,
        below: unbounded,
        member: member.id,
        fromMs: open?.fromMs ?? startTimeOf(member),
        toMs: isSeparate ? unbounded : this.#source.nowMs(),
      };
      this.#count(data, [...data.gaps.filter((other) => other !== open), gap]);
    }
  }

  #count(data: DataOutcome, gaps: readonly HistoryGap[]): void {
    const { writes, sessions } = this.#clients;
    const earlier = this.#counted.filter((gap) => !data.gaps.includes(gap));
    // The gap of an ordinary election has no write, and is not kept.
    data.gaps = gaps
      .filter((gap) => gap.below === unbounded || writes.within([gap]).length > 0)
      .slice(-gapsMax);
    this.#counted = [...earlier, ...data.gaps].slice(-gapsMax);
    if (gaps.some(({ after, member }) => member === undefined && !writes.isCompleteAfter(after)))
      data.doubt = messages.recordIncomplete;
    const found = data.gaps.length === 0 ? [] : writes.within(data.gaps, earlier);
    if (found.length === (data.lost?.writes.count ?? 0)) return;
    const lost: DataOutcome['lost'] =
      found.length === 0
        ? null
        : { writes: new WriteGroups(sessions.identify).add(found), index: null, backup: null };
    data.lost = lost;
    const [gap] = data.gaps;
    if (lost === null || gap === undefined || gap.member !== undefined) return;
    this.forced(data, gap.after);
    this.#source.run(async () => {
      const first = found.reduce((lowest, { zxid }) => Math.min(lowest, zxid), unbounded);
      lost.index = await indexOfZxid(this.#source, gap.after);
      lost.backup =
        (await this.#source.backups()).findLast(
          ({ zxid, takenAtMs }) => Number(zxid) >= first && Number(zxid) < gap.below && takenAtMs <= gap.toMs,
        )?.name ?? null;
    });
  }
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
