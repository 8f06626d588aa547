/** Reads from the logs which part of the earlier history a new leader continues. */

import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import { clipRanges, epochOf, epochZxids } from '#api/history/log-ranges.ts';
import type { HistoryGap } from '../client-history/acknowledged-writes.ts';
import type { ClientSource } from '../client-history/client-source.ts';

type Storage = ClientSource['storage'];

export interface Takeover {
  readonly view: EnsembleView;
  readonly leader: MemberView;
  readonly term: number;
  /** The last term whose history was checked. */
  readonly previousTerm: number;
  readonly nowMs: number;
}

/** Returns the ranges of zxids that the leader's history skips, or null if the logs do not show them. */
export async function readGaps(storage: Storage, takeover: Takeover): Promise<readonly HistoryGap[] | null> {
  if (takeover.view.engine === 'zookeeper') return readServerGap(storage, takeover);
  const gaps: HistoryGap[] = [];
  for (let { term } = takeover; term > takeover.previousTerm; ) {
    const below = term * epochZxids;
    const after = await precedingZxid(storage, takeover, below);
    if (after === null) return null;
    gaps.push({ after, below, fromMs: 0, toMs: takeover.nowMs });
    term = epochOf(after);
  }
  return gaps;
}

/** Logs that share an entry share all earlier ones, so another member can answer if the leader has compacted its log. */
async function precedingZxid(
  storage: Storage,
  { view, leader }: Takeover,
  zxid: number,
): Promise<number | null> {
  for (const { id: member } of new Set([
    leader,
    ...view.members.filter(({ process }) => process.kind === 'up'),
  ])) {
    const found = await storage.findInLog({ member, position: { kind: 'zxid', zxid: String(zxid) } });
    if (!found.ok || found.value.index === null) continue;
    const from = found.value.index - 1;
    if (from === 0) return 0;
    const page = await storage.readLog({ member, from, count: 1 });
    const entry = page.ok ? page.value.entries[0] : undefined;
    if (entry?.index === from && entry.zxid !== null) return Number(entry.zxid);
  }
  return null;
}

/** Servers that have lost their files use an epoch again. Their history then begins with the leader's process. */
async function readServerGap(
  storage: Storage,
  { leader, term, previousTerm, nowMs }: Takeover,
): Promise<readonly HistoryGap[] | null> {
  const member = leader.id;
  const page = await storage.readLog({ member, from: null, count: 1 });
  const files = page.ok ? page.value.files : undefined;
  if (files === undefined || files.snapshots.length === 0) return null;
  const lastBelow = (zxid: number) =>
    Math.max(
      clipRanges(files.ranges, { from: 0, to: zxid - 1 }).at(-1)?.to ?? 0,
      ...files.snapshots.filter((it) => it < zxid),
    );
  if (term > previousTerm)
    return [{ after: lastBelow(term * epochZxids), below: term * epochZxids, fromMs: 0, toMs: nowMs }];
  const toMs = startTimeOf(leader);
  const first = await storage.findInLog({ member, position: { kind: 'time', timeMs: toMs } });
  const below = Number.POSITIVE_INFINITY;
  return first.ok
    ? [{ after: lastBelow(first.value.index ?? below), below, fromMs: 0, toMs, isFork: true }]
    : null;
}

export function startTimeOf({ report, reportedAtMs }: MemberView): number {
  return (reportedAtMs ?? 0) - (report?.uptimeMs ?? 0);
}
