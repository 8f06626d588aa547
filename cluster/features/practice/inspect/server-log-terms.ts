/**
 * Adds the epochs of a ZooKeeper server's transaction log to its report. The files are read only when the server's
 * role or process changes, and at the start of its epoch. In between, the log grows only in the current epoch, up to the reported zxid.
 */

import type { MemberView } from '#api/ensemble/ensemble.ts';
import type { IndexRange } from '#api/history/log.ts';
import { epochOf, epochZxids, mergeRanges } from '#api/history/log-ranges.ts';
import { logTermsMax } from '#base/limits.ts';
import type { StorageReader } from '#features/shared/inspect/storage-reader.ts';

interface Source {
  readonly storage: Pick<StorageReader, 'readLog'>;
  run(task: () => Promise<void>): void;
}

export class ServerLogTerms {
  readonly #source: Source;
  /** `ranges` is null while the log is unknown or unreadable. */
  readonly #logs = new Map<number, { readonly state: string; ranges: readonly IndexRange[] | null }>();

  constructor(source: Source) {
    this.#source = source;
  }

  addTo(member: MemberView): MemberView {
    const { report } = member;
    const stored = report === null ? null : this.#storedRanges(member);
    if (report === null || stored === null) return member;
    const to = Number(report.zxid);
    const first = epochOf(to) * epochZxids + 1;
    // After a snapshot from the leader, the log lacks the start of the epoch.
    const from = stored.findLast((range) => range.to >= first)?.to ?? first;
    const isGrowing =
      member.process.kind === 'up' && report.serving && epochOf(to) === report.term && from <= to;
    const logTerms = sinceLastGap(mergeRanges(isGrowing ? [...stored, { from, to }] : stored))
      .slice(-logTermsMax)
      .map((range) => ({ term: epochOf(range.from), ...range }));
    return { ...member, report: { ...report, logTerms } };
  }

  #storedRanges({ id, process, report }: MemberView): readonly IndexRange[] | null {
    // A follower can serve before it has logged what it has missed, but logs that before the epoch's transactions.
    const hasWritten = Number(report?.zxid) > (report?.term ?? 0) * epochZxids + 1;
    const state = `${process.kind} ${report?.life} ${report?.term} ${report?.serving} ${hasWritten}`;
    const known = this.#logs.get(id);
    if (known?.state === state) return known.ranges;
    const log = { state, ranges: known?.ranges ?? null };
    this.#logs.set(id, log);
    this.#source.run(async () => {
      const page = await this.#source.storage.readLog({ member: id, from: null, count: 1 });
      // The log's own screen reports why a log is unreadable.
      log.ranges = (page.ok && page.value.files?.ranges) || null;
    });
    return log.ranges;
  }
}

/** SNAP synchronization leaves a gap in the log. Older log files can still contain discarded transactions. */
function sinceLastGap(ranges: readonly IndexRange[]): readonly IndexRange[] {
  const start = ranges.findLastIndex(({ from }) => from % epochZxids > 1);
  return ranges.slice(Math.max(0, start));
}
