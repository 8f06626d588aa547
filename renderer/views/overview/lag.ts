/** Log positions and replication lag. The lag uses the leader's match indexes, because members report at different times. */

import { byImplementation, type EngineName } from '../../../cluster/api/engines.ts';
import type { EnsembleView, MemberReport } from '../../../cluster/api/ensemble.ts';
import { knownMatchIndex } from '../../../cluster/api/match-index.ts';
import { entriesBetween, reportedValue } from '../../../cluster/api/reported-values.ts';
import { highestCommit } from '../member-state.ts';

/** In entries. Smaller lags are normal, because some entries are always in flight. */
export const lagWarningThreshold = 100;

/** Maps each member to the entries it has yet to receive or apply, or to null if that is unknown. */
export function replicationLags({
  engine,
  members,
  leader,
}: Pick<EnsembleView, 'engine' | 'members' | 'leader'>) {
  const leaderReport = members.find(({ id }) => id === leader)?.report ?? null;
  const commit = highestCommit(members);
  return new Map(
    members.map(({ id, report }): readonly [number, number | null] => {
      if (report === null) return [id, null];
      const toApply = Math.max(0, report.commit - report.applied);
      if (leaderReport === null || reportedValue(engine, leaderReport, 'followers') === null) {
        // A leader has every entry, even if a follower that reported later is further ahead.
        if (id === leader) return [id, toApply];
        const behind = entriesBetween(engine, reportedValue(engine, report, 'applied'), commit);
        return [id, behind === null ? null : Math.max(0, behind)];
      }
      const toReceive = Math.max(
        0,
        leaderReport.commit - (knownMatchIndex({ id, report }, leaderReport) ?? leaderReport.commit),
      );
      return [id, toApply + toReceive];
    }),
  );
}

/** Fill of a member's progress ring, from 0 to 1. Logarithmic: a lag of about 100 entries fills half. */
export function progressForLag(lag: number | null): number {
  if (lag === null) return 0;
  return lag < lagWarningThreshold / 2 ? 1 : Math.max(0.08, 1 - Math.log10(lag) / 4.5);
}

const positionFields = byImplementation<'commit' | 'zxid'>({ embedded: 'commit', zookeeper: 'zxid' });

/** The log position that labels a member in the diagram; null if it is unknown. */
export function labelledPosition(engine: EngineName, report: MemberReport): number | null {
  const position = reportedValue(engine, report, positionFields[engine]);
  return position === null ? null : Number(position);
}
