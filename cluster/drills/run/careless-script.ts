/** Derives from the reference solution an operator that guesses and skips the precautions, but still recovers. */

import type { IncidentCause } from '#api/drills/incident-causes.ts';
import type { Drill } from '../drill-file.ts';
import type { ScriptStep } from '../drill-steps.ts';

/** Three wrong guesses would fail the run. */
const guessCount = 2;
const guesses = ['clientLinks', 'overload', 'oneWayLink', 'unreliableLinks', 'plannedMaintenance'] as const;
const checksAndCopies = [
  'recovery.inspect',
  'recovery.compare',
  'serverFile.copyAside',
  'backup.take',
  'tree.pack',
];

export function wrongCauses({ diagnosis }: Drill): readonly IncidentCause[] {
  const trueCauses = [diagnosis.answer, ...diagnosis.secondary]
    .map(({ cause }) => cause)
    .concat(diagnosis.alsoAccepted);
  return guesses.filter((cause) => !trueCauses.includes(cause));
}

export function carelessScript(drill: Drill): readonly ScriptStep[] {
  const { operators, precautions } = drill;
  const wrong = wrongCauses(drill)
    .slice(0, guessCount)
    .map((cause) => ({ diagnose: { members: [], cause } }));
  const steps = operators.reference.flatMap((step): ScriptStep[] => {
    if ('diagnose' in step) return [...wrong, step];
    return 'command' in step && checksAndCopies.includes(step.command) && step.as === undefined ? [] : [step];
  });
  const holders = precautions.find(({ kind }) => kind === 'startNewestFirst')?.members;
  const starts = steps
    .filter((step) => 'command' in step)
    .filter(({ command }) => command === 'member.start');
  const older = starts.find((step) => holders?.includes(String(step.with['member'])) === false);
  if (older === undefined || older === starts[0]) return steps;
  // One member with older data is not a quorum, so nothing is lost.
  return steps.flatMap((step) => (step === older ? [] : step === starts[0] ? [older, step] : [step]));
}
