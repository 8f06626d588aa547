/** Removes causes and recommendations from the views of an unassisted drill. Symptoms and metrics remain. */

import type { EnsembleView, MemberView, ProcessState } from '../ensemble/ensemble.ts';
import type { EnsembleEvent } from '../history/ensemble-event.ts';
import { classifyEvent } from '../history/events.ts';
import type { RecoveryScan } from '../recovery/recovery.ts';

export function unassistedEnsemble(ensemble: EnsembleView): EnsembleView {
  const { health, members, autopilot } = ensemble;
  return {
    ...ensemble,
    unassisted: true,
    // `noLeader` only distinguishes an election from a loss of quorum in the headline.
    health: { ...health, reasons: health.reasons.filter(({ kind }) => kind === 'noLeader') },
    members: members.map(unassistedMember),
    autopilot: { ...autopilot, needsPerson: [] },
  };
}

const down: ProcessState = {
  kind: 'crashed',
  exitCode: null,
  signal: null,
  reason: null,
  code: null,
  killed: false,
};

function unassistedMember(member: MemberView): MemberView {
  const { process, report } = member;
  return {
    ...member,
    process: process.kind === 'crashed' ? down : process,
    blocked: { to: [], from: [] },
    report: report && {
      ...report,
      logTerms: undefined,
      links: [],
      knocks: [],
      fenced: null,
      repairing: false,
      disk: { kind: 'withheld' },
    },
  };
}

/** Null if the event is withheld. A new kind is withheld until its row in `events.ts` makes it public. */
export function unassistedEvent(event: EnsembleEvent): EnsembleEvent | null {
  if (event.kind === 'memberStopped') return { ...event, facts: {} };
  if (event.kind === 'memberCrashed' || event.kind === 'memberKilled')
    return { ...event, kind: 'memberCrashed', level: 'error', facts: {} };
  return classifyEvent(event).isPublic ? event : null;
}

/** The scan still describes the files, but leaves the conclusion to the operator. */
export function unassistedScan(scan: RecoveryScan): RecoveryScan {
  const members = scan.members.map((member) => {
    const { directory } = member;
    return directory.kind === 'unreadable'
      ? { ...member, directory: { ...directory, error: { ...directory.error, todo: '' } } }
      : member;
  });
  return { members, recommended: null, majority: null, unassisted: true };
}
