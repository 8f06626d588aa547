/** Brings the ensemble's record in step with the log of a forced recovery's survivor. */
import type { RecoveryOutcome } from '../../api/recovery.ts';
import type { EnsembleRecord, Tombstone } from '../../supervisor/ensemble-file.ts';
import { withTombstones } from '../membership/standings.ts';

/**
 * The record as it must be saved. What counts is the log: if the record cannot be saved, it follows when the
 * survivor leads.
 */
export function afterForcedRecovery(
  record: EnsembleRecord,
  { outcome, nowMs }: { readonly outcome: RecoveryOutcome; readonly nowMs: number },
): EnsembleRecord {
  const { survivor, term } = outcome;
  const lost = record.members.filter(({ id, standing }) => id !== survivor && standing !== 'lost');
  const buried: Tombstone[] = lost.map(({ id, incarnation }) => ({
    member: id,
    incarnation,
    why: 'recovered',
    atMs: nowMs,
    archive: null,
  }));
  const members = record.members.map((member) => ({
    ...member,
    standing: member.id === survivor ? ('voter' as const) : ('lost' as const),
  }));
  // A change that was under way is void: its member is lost, or the survivor.
  return {
    ...record,
    members,
    removed: withTombstones(record.removed, buried),
    change: null,
    recoveredTerm: Math.max(record.recoveredTerm, term),
  };
}
