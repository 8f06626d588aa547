/** Compares a submitted diagnosis with a drill's answer and its equivalents. */
import type { Diagnosis, SubmittedDiagnosis } from '#api/drills/drills.ts';
import { consequencesOf, equivalentCauses, type IncidentCause } from '#api/drills/incident-causes.ts';
import { findSettings } from '../answers/setting-names.ts';
import type { Drill } from '../drill-file.ts';
import { isDown } from '../members.ts';
import type { Observation } from '../observation.ts';
import { resolveVariables, type Variables } from '../variables.ts';

export type Verdict = Omit<SubmittedDiagnosis, 'atMs' | 'diagnosis'>;

export const incorrect: Verdict = { right: false, partly: false };

interface GradingContext {
  readonly expected: Drill['diagnosis'];
  readonly variables: Variables;
  readonly observation: Observation;
}

export function gradeDiagnosis(
  submitted: Diagnosis,
  { expected, variables, observation }: GradingContext,
): Verdict {
  const { answer, alsoAccepted, alsoAcceptedMembers, secondary } = expected;
  const all = observation.ensemble.members.map(({ id }) => id);
  const hasCause = (cause: IncidentCause) =>
    [cause, ...(equivalentCauses[cause] ?? [])].includes(submitted.cause);
  const hasMembers = (names: readonly string[], cause: IncidentCause) => {
    const members = names.map((name) => Number(resolveVariables(name, variables, observation)));
    return equivalentMembers({ members, cause }, all).some((ids) => isSameSet(ids, submitted.members));
  };
  const isCauseRight = hasCause(answer.cause) || alsoAccepted.includes(submitted.cause);
  const right =
    isCauseRight && [answer.members, ...alsoAcceptedMembers].some((names) => hasMembers(names, answer.cause));
  const consequence = { ...incorrect, isSecondary: true, isConsequence: true };
  if (!isCauseRight && consequencesOf[answer.cause]?.includes(submitted.cause)) return consequence;
  if (!right && secondary.some(({ members, cause }) => hasCause(cause) && hasMembers(members, cause)))
    return { ...incorrect, isSecondary: true };
  if (!isCauseRight && isTrueExit(submitted, observation)) return consequence;
  const { setting = '' } = submitted;
  const named = findSettings(setting, answer.settings);
  const isGraded = isCauseRight && setting.trim() !== '' && answer.settings.length > 0;
  return {
    right,
    partly: isCauseRight && !right,
    ...(isGraded
      ? { isSettingRight: named.length > 0 && named.every((name) => answer.settings.includes(name)) }
      : {}),
  };
}

/** "No member" and "all members" both mean that no particular member is at fault. A partition has two sides. */
function equivalentMembers(
  { members, cause }: Diagnosis,
  all: readonly number[],
): readonly (readonly number[])[] {
  const others = all.filter((id) => !members.includes(id));
  return members.length === 0 || others.length === 0 || cause === 'partition' ? [members, others] : [members];
}

function isSameSet(a: readonly number[], b: readonly number[]): boolean {
  return a.every((id) => b.includes(id)) && b.every((id) => a.includes(id));
}

/** Many causes end a process. */
function isTrueExit({ cause, members }: Diagnosis, { ensemble }: Observation): boolean {
  const down = ensemble.members.filter(({ process }) => isDown(process)).map(({ id }) => id);
  return cause === 'processTerminated' && down.length > 0 && members.every((id) => down.includes(id));
}
