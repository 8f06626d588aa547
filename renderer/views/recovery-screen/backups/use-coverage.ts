/** Collects the inputs for restore coverage, including how far back the members' logs go. */
import { useState } from 'react';
import type { MemberView } from '#api/ensemble/ensemble.ts';
import type { BackupList } from '#api/recovery/backups.ts';
import { selectMembers, selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useQuery } from '../../shared/commands/use-query.ts';
import type { restorableRanges } from './restore-coverage.ts';

export type CoverageOptions = Parameters<typeof restorableRanges>[0];

export function useCoverage({ backups, cluster }: Pick<BackupList, 'backups' | 'cluster'>): CoverageOptions {
  const members = useSelect(selectMembers);
  const nowMs = useSelect(selectNow);
  const earliest = earliestReplayStart(members);
  const from = earliest === null ? null : earliest.index + 1;
  // Read several entries: internal entries at the start of a log have no timestamp.
  const range = { member: earliest?.member ?? 1, from, count: 20 };
  const [oldestSnapshot, setOldestSnapshot] = useState<number | null>(null);
  const { query } = useQuery(
    'log.read',
    oldestSnapshot === null ? range : { ...range, from: oldestSnapshot + 1 },
  );
  // A ZooKeeper server's snapshots are listed with its log, not in its report.
  const listed = query.last?.value.files?.snapshots[0];
  if (listed !== undefined && listed !== oldestSnapshot) setOldestSnapshot(listed);
  const entries = earliest === null ? [] : (query.last?.value.entries ?? []);
  const logStartMs = entries.find(({ timeMs }) => timeMs !== null)?.timeMs ?? null;
  return { backups, cluster, logStartMs, nowMs };
}

/** Finds the earliest index from which a running member can replay: a snapshot, or 0 for a complete log. */
function earliestReplayStart(
  members: readonly MemberView[],
): { readonly member: number; readonly index: number } | null {
  const starts = members.flatMap(({ id, process, report }) => {
    if (process.kind !== 'up' || report === null) return [];
    if (report.first <= 1) return [{ member: id, index: 0 }];
    const oldest = report.snapshots.filter(({ index }) => index >= report.first - 1).at(-1);
    return oldest === undefined ? [] : [{ member: id, index: oldest.index }];
  });
  return starts.toSorted((a, b) => a.index - b.index || a.member - b.member)[0] ?? null;
}
