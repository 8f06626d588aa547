/** Compares the latest seconds of a round with the control, in both directions. */

import type { TestFinding } from '#api/faults/application-tests.ts';
import type { DisplayText } from '#i18n/message.ts';
import { callbackFindings } from './callbacks.ts';
import { roundGaps } from './coverage.ts';
import { findDroppedEntries } from './dropped-entries.ts';
import { duplicateFinding, findDuplicates } from './duplicates.ts';
import type { Expectation } from './expectation.ts';
import { failureFinding, findPersistentErrors } from './failures.ts';
import { samplesOf, splitByAcceptance } from './period.ts';
import { extraRequestsFinding, findExtraRequests } from './rates.ts';
import { findRenames, type NamedPeriod } from './renames.ts';
import type { RunRecord } from './run-record.ts';
import { findShortages } from './shortages.ts';
import { findSurplus, surplusFinding } from './surplus.ts';
import { tallyRound } from './tally.ts';

export interface Differences {
  readonly findings: readonly TestFinding[];
  /** What was counted. */
  readonly evidence: readonly DisplayText[];
  /** Those numbers are the same as in the control. */
  readonly isAlike: boolean;
  /** The sentences about differences that are no findings. */
  readonly notes: readonly DisplayText[];
}

export interface Comparison extends Differences {
  /** How much of the control the latest sample has. It rises while the application recovers. */
  readonly progress: number;
  /** The application has or does more than in the control, and it is too early to tell whether that lasts. */
  readonly isPending: boolean;
}

export function compare(expectation: Expectation, run: RunRecord, period: NamedPeriod): Comparison {
  const { findings: lacking, progress, loops } = findShortages(expectation, run, period);
  const pairs = findDuplicates(expectation, run, samplesOf(run, period));
  const duplicates = ['ownLock', 'duplicate'].flatMap((kind) =>
    splitByAcceptance(
      pairs.filter((it) => it.kind === kind),
      period,
    ).map(duplicateFinding),
  );
  const renames = findRenames(expectation, run, period);
  const reported = (findings: readonly TestFinding[]) => findings.flatMap(({ paths }) => paths);
  const excess = expectation.isFinished
    ? { findings: [], notes: [], isPending: false }
    : findExcess(expectation, run, {
        ...period,
        reported: reported([...duplicates, ...lacking.filter(({ kind }) => kind === 'activity')]),
      });
  const dropped = findDroppedEntries(expectation, run, period);
  const { evidence, isAlike } = tallyRound(expectation, run, { ...period, loops });
  return {
    // A session that waits for itself comes first, because it explains the other findings.
    findings: [...duplicates, ...lacking, ...renames.findings, ...excess.findings, ...dropped.findings],
    evidence,
    isAlike: isAlike && renames.notes.length === 0,
    notes: [...renames.notes, ...excess.notes, ...dropped.notes, ...roundGaps(expectation, run)],
    progress,
    isPending: excess.isPending,
  };
}

/** `reported` are the paths whose duplicates or errors have a finding already. */
function findExcess(
  expectation: Expectation,
  run: RunRecord,
  period: NamedPeriod & { readonly reported: readonly string[] },
) {
  const isNew = ({ path }: { readonly path: string }) => !period.reported.includes(path);
  const surplus = findSurplus(expectation, run, period).filter(isNew);
  const lasting = surplus.filter(({ hasLasted }) => hasLasted);
  const rates = findExtraRequests(expectation, run, period);
  const errors = findPersistentErrors(expectation, run, period);
  return {
    findings: [
      ...splitByAcceptance(lasting, period).map((group) => surplusFinding(group, run)),
      ...splitByAcceptance(rates.extra, period).map((group) => extraRequestsFinding(group, run)),
      ...callbackFindings(expectation.trial.reactions, run),
      ...splitByAcceptance(errors.persistent.filter(isNew), period).map((group) =>
        failureFinding('error', group, run),
      ),
    ],
    notes: rates.notes,
    isPending: lasting.length < surplus.length || rates.isPending || errors.isPending,
  };
}
