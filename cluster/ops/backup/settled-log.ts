/** How far the ensemble's log is committed now, and which data directories to read it from. */
import type { EnsembleView } from '../../api/ensemble.ts';
import { memberFolders } from '../../supervisor/data-folder.ts';
import { readLog } from '../../supervisor/member-asks.ts';
import type { ChangeEnvironment } from '../membership/environment.ts';
import type { OwnMoment } from './jobs.ts';

type Environment = Pick<ChangeEnvironment, 'memberProcesses' | 'ensembleStore' | 'view'>;

/**
 * With a leader, everything that was acknowledged before the call counts. Without one, what the furthest member
 * that answers knows to be committed; without any, all that is in the furthest directory.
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

/** Its answer is of a moment after the question, which no report is. */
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

/** A member whose store is another one than the majority's: its snapshots are worth nothing. */
function wrongStore(reason: EnsembleView['health']['reasons'][number]): readonly number[] {
  return reason.kind === 'diverged' || reason.kind === 'memberFenced' ? [reason.member] : [];
}

/** Followers first: the leader has enough to do. Then those that do not run, the furthest first. */
function order(members: EnsembleView['members'], leader: number | null): readonly number[] {
  const rank = ({ id, process }: EnsembleView['members'][number]): number =>
    process.kind !== 'up' ? 2 : id === leader ? 1 : 0;
  const reached = ({ report }: EnsembleView['members'][number]): number => report?.last ?? 0;
  return members
    .filter(({ standing }) => standing !== 'lost' && standing !== 'making')
    .toSorted((one, other) => rank(one) - rank(other) || reached(other) - reached(one))
    .map(({ id }) => id);
}
