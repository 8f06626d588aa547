/** Finds the current commit point and the data directories to read the log from. */
import type { EnsembleView } from '../../api/ensemble.ts';
import { memberFolders } from '../../supervisor/data-folder.ts';
import { readLog } from '../../supervisor/member-asks.ts';
import type { ChangeEnvironment } from '../membership/environment.ts';
import type { OwnMoment } from './jobs.ts';

type Environment = Pick<ChangeEnvironment, 'memberProcesses' | 'ensembleStore' | 'view'>;

/**
 * Uses the leader's commit point, which covers every write acknowledged before the call. Without a leader,
 * uses the highest one among responding members. `settled` is null if none responds.
 */
export async function settledLog({
  memberProcesses,
  ensembleStore,
  view,
}: Environment): Promise<Pick<OwnMoment, 'settled' | 'directories'>> {
  const { leader, members, health } = view();
  const running = members.filter(({ process }) => process.kind === 'up').map(({ id }) => id);
  const named = leader === null ? null : await committedAt({ memberProcesses }, leader);
  const others =
    named === null ? await Promise.all(running.map((id) => committedAt({ memberProcesses }, id))) : [];
  const [settled = null] = [named, ...others]
    .filter((point) => point !== null)
    .sort((one, other) => other.term - one.term || other.index - one.index);
  const wrong = new Set(health.reasons.flatMap(wrongStore));
  const sound = order(members, leader).filter((id) => !wrong.has(id));
  return { settled, directories: sound.map((id) => memberFolders(ensembleStore.path, id).data) };
}

/** Queries the member, because its last periodic report may be stale. */
async function committedAt(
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
function wrongStore(reason: EnsembleView['health']['reasons'][number]): readonly number[] {
  return reason.kind === 'diverged' || reason.kind === 'memberFenced' ? [reason.member] : [];
}

/** Followers first, to spare the leader; stopped members last. Ties go to the longest log. */
function order(members: EnsembleView['members'], leader: number | null): readonly number[] {
  const rank = ({ id, process }: EnsembleView['members'][number]): number =>
    process.kind !== 'up' ? 2 : id === leader ? 1 : 0;
  const reached = ({ report }: EnsembleView['members'][number]): number => report?.last ?? 0;
  return members
    .filter(({ standing }) => standing !== 'lost' && standing !== 'making')
    .toSorted((one, other) => rank(one) - rank(other) || reached(other) - reached(one))
    .map(({ id }) => id);
}
