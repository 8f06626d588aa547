/** Updates the ensemble record to match the survivor's log after a forced recovery. */
import type { RecoveryOutcome } from '#api/recovery/recovery.ts';
import type { EnsembleRecord, Tombstone } from '#control/supervisor/ensemble-file.ts';
import { withTombstones } from '../membership/member-status.ts';

/** The log is authoritative: if saving the result fails, the record is reconciled once the survivor leads. */
export function afterForcedRecovery(
  record: EnsembleRecord,
  { outcome, nowMs }: { readonly outcome: RecoveryOutcome; readonly nowMs: number },
): EnsembleRecord {
  const { survivor, term } = outcome;
  const lost = record.members.filter(({ id, membership }) => id !== survivor && membership !== 'lost');
  const tombstones: Tombstone[] = lost.map(({ id, incarnation }) => ({
    member: id,
    incarnation,
    why: 'recovered',
    atMs: nowMs,
    archive: null,
  }));
  const members = record.members.map((member) => ({
    ...member,
    membership: member.id === survivor ? ('voter' as const) : ('lost' as const),
  }));
  // Any pending membership change is obsolete.
  return {
    ...record,
    members,
    removed: withTombstones(record.removed, tombstones),
    change: null,
    recoveredTerm: Math.max(record.recoveredTerm, term),
  };
}
