/** Finds the current commit point and the data directories to read the log from. */
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { lastTransaction } from '#api/history/log-ranges.ts';
import { recordedZxid } from '#control/supervisor/boot-record.ts';
import { memberFolders } from '#control/supervisor/data-folder.ts';
import type { ChangeEnvironment } from '#control/supervisor/environment.ts';
import { readLog } from '#control/supervisor/member-calls.ts';
import type { RaftSource } from '#features/shared/tree-files/source.ts';

type Environment = Pick<ChangeEnvironment, 'memberProcesses' | 'ensembleStore' | 'view'>;

/**
 * Uses the leader's commit point, which covers every write acknowledged before the call. Without a leader,
 * uses the highest one among responding members. `settled` is null if none responds.
 */
export async function findCommittedLog({
  memberProcesses,
  ensembleStore,
  view,
}: Environment): Promise<Pick<RaftSource, 'settled' | 'directories' | 'seenZxid'>> {
  const { leader, members, health } = view();
  const seenZxid = lastSeenZxid({ ensembleStore, view });
  const running = members.filter(({ process }) => process.kind === 'up').map(({ id }) => id);
  const leaderCommit = leader === null ? null : await queryCommitPoint({ memberProcesses }, leader);
  const others =
    leaderCommit === null
      ? await Promise.all(running.map((id) => queryCommitPoint({ memberProcesses }, id)))
      : [];
  const [settled = null] = [leaderCommit, ...others]
    .filter((point) => point !== null)
    .sort((a, b) => b.term - a.term || b.index - a.index);
  const untrusted = new Set(health.reasons.flatMap(untrustedMembers));
  const usable = rankMembers(members, leader).filter((id) => !untrusted.has(id));
  const directories = usable.map((id) => memberFolders(ensembleStore.path, id).data);
  return { settled, directories, ...(leaderCommit === null && { seenZxid }) };
}

/** From the members' reports and boot records. Call it before querying them, so that it is not ahead of the responses. */
export function lastSeenZxid({ ensembleStore, view }: Pick<Environment, 'ensembleStore' | 'view'>): number {
  const { path, record } = ensembleStore;
  return lastTransaction([
    ...record.members.map(({ id, incarnation }) =>
      recordedZxid(memberFolders(path, id).bootFile, incarnation),
    ),
    ...view().members.map(({ report }) => Number(report?.zxid ?? 0)),
  ]);
}

/** Queries the member, because its last periodic report may be stale. */
async function queryCommitPoint(
  { memberProcesses }: Pick<Environment, 'memberProcesses'>,
  id: number,
): Promise<{ readonly index: number; readonly term: number } | null> {
  const member = memberProcesses.get(id);
  if (member === null) return null;
  const newest = await readLog(member, { from: null, count: 1 });
  if (!newest.ok) return null;
  const { commit } = newest.value;
  const page = commit === 0 ? newest : await readLog(member, { from: commit, count: 1 });
  const entry = page.ok ? page.value.entries.find(({ index }) => index === commit) : undefined;
  return entry === undefined ? null : { index: commit, term: entry.term };
}

/** The snapshots of a diverged or fenced member must not be used. */
function untrustedMembers(reason: EnsembleView['health']['reasons'][number]): readonly number[] {
  return reason.kind === 'diverged' || reason.kind === 'memberFenced' ? [reason.member] : [];
}

/** Followers first, to spare the leader; stopped members last. Ties go to the longest log. */
export function rankMembers(members: EnsembleView['members'], leader: number | null): readonly number[] {
  const rank = ({ id, process }: EnsembleView['members'][number]): number =>
    process.kind !== 'up' ? 2 : id === leader ? 1 : 0;
  const lastIndex = ({ report }: EnsembleView['members'][number]): number => report?.last ?? 0;
  return members
    .filter(({ membership }) => membership !== 'lost' && membership !== 'creating')
    .toSorted((a, b) => rank(a) - rank(b) || lastIndex(b) - lastIndex(a))
    .map(({ id }) => id);
}

/**
 * Returns the leader first. Send credentials only to these members: another process may own a stopped
 * member's port.
 */
export function servingMembers({ leader, members }: EnsembleView) {
  return members
    .filter(({ process, report }) => process.kind === 'up' && report?.serving === true)
    .toSorted((a, b) => Number(b.id === leader) - Number(a.id === leader));
}
