/**
 * Replay steps: events plus election steps. Election steps come only from member reports and are
 * never inferred.
 */
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';

export type Step = { readonly atMs: number; readonly key: string } & (
  | { readonly kind: 'event'; readonly event: EnsembleEvent }
  | { readonly kind: 'preVote'; readonly member: number }
  | { readonly kind: 'votes'; readonly member: number; readonly candidate: number; readonly term: number }
  | { readonly kind: 'follows'; readonly member: number; readonly leader: number; readonly term: number }
);

export function eventStep(event: EnsembleEvent): Step {
  return { kind: 'event', atMs: event.atMs, key: `event ${event.sequence}`, event };
}

/** Compares consecutive frames. `atMs` is the time of the later one. */
export function stepsBetween(
  before: Pick<EnsembleView, 'members'>,
  after: Pick<EnsembleView, 'members'>,
  atMs: number,
): readonly Step[] {
  if (before.members === after.members) return [];
  const previousReports = new Map(before.members.map(({ id, report }) => [id, report]));
  return after.members.flatMap(({ id: member, report: current }): readonly Step[] => {
    const previous = previousReports.get(member) ?? null;
    // The first report after a restart shows persisted state, not a new vote.
    if (current === null || previous === null || current === previous || current.life !== previous.life)
      return [];
    const { term, votedFor, leader, role } = current;
    const key = (kind: string) => `${kind} ${member} ${atMs}`;
    const steps: Step[] = [];
    if (role === 'preCandidate' && previous.role !== role)
      steps.push({ kind: 'preVote', atMs, key: key('preVote'), member });
    const hasVoted = votedFor !== previous.votedFor || term !== previous.term;
    if (votedFor !== null && votedFor !== member && hasVoted)
      steps.push({ kind: 'votes', atMs, key: key('votes'), member, candidate: votedFor, term });
    const hasLeader = leader !== previous.leader || term !== previous.term;
    if (leader !== null && leader !== member && hasLeader)
      steps.push({ kind: 'follows', atMs, key: key('follows'), member, leader, term });
    return steps;
  });
}
