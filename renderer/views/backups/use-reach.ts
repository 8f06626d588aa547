/** Collects the inputs for restore coverage, including how far back the members' logs go. */
import type { BackupList } from '../../../cluster/api/backups.ts';
import type { MemberView } from '../../../cluster/api/ensemble.ts';
import { selectMembers, selectNow } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { useReading } from '../use-reading.ts';
import type { reachableSpans } from './reach.ts';

export type ReachOptions = Parameters<typeof reachableSpans>[0];

export function useReach({ backups, cluster }: Pick<BackupList, 'backups' | 'cluster'>): ReachOptions {
  const members = useSelect(selectMembers);
  const nowMs = useSelect(selectNow);
  const furthest = furthestBack(members);
  const from = furthest === null ? null : furthest.index + 1;
  // Read several entries: internal entries at the start of a log have no timestamp.
  const { reading } = useReading('log.read', { member: furthest?.member ?? 1, from, count: 20 });
  const entries = furthest === null ? [] : (reading.last?.value.entries ?? []);
  const rememberedSinceMs = entries.find(({ timeMs }) => timeMs !== null)?.timeMs ?? null;
  return { backups, cluster, rememberedSinceMs, nowMs };
}

/** Finds the earliest index from which a running member can replay: a snapshot, or 0 for a complete log. */
function furthestBack(
  members: readonly MemberView[],
): { readonly member: number; readonly index: number } | null {
  const starts = members.flatMap(({ id, process, report }) => {
    if (process.kind !== 'up' || report === null) return [];
    if (report.first <= 1) return [{ member: id, index: 0 }];
    const oldest = report.snapshots.filter(({ index }) => index >= report.first - 1).at(-1);
    return oldest === undefined ? [] : [{ member: id, index: oldest.index }];
  });
  return starts.toSorted((one, other) => one.index - other.index || one.member - other.member)[0] ?? null;
}
