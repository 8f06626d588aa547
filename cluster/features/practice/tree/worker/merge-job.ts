/** Runs an import, a subtree restore, a copy or a move on a local ensemble in a job process. */
import type { ApiError } from '#api/errors.ts';
import type { RestorePlan } from '#api/recovery/backups.ts';
import { ok, type Result } from '#base/result.ts';
import type { JobInput, JobOutcome, ReportProgress } from '#control/jobs/jobs.ts';
import { ImportRecords } from '#features/practice/backups/import-records.ts';
import type { backupJobs } from '#features/practice/backups/jobs.ts';
import { withIncompleteWarnings } from '#features/shared/tree-files/incomplete-tree.ts';
import { type LoadedTree, openSource } from '#features/shared/tree-files/worker/load-tree.ts';
import { resolveSourcePath } from '#features/shared/tree-files/worker/source-path.ts';
import { describeFile, fingerprintOf, placeFile } from '#features/shared/znodes/subtree/place-file.ts';
import { mergeSource, type TreeReader } from '#features/shared/znodes/subtree/target.ts';
import { planTransfer, runTransfer, type Transfer } from '#features/shared/znodes/subtree/transfer.ts';
import { withOwnerSession } from '#features/shared/znodes/worker/owner-target.ts';
import { readEarlierWrites } from './local-earlier-writes.ts';
import { jobReporter, withLiveTree } from './tree-jobs.ts';

type MergeInput = JobInput<typeof backupJobs.mergeTree>;

export function mergeJob(
  input: MergeInput,
  reportProgress: ReportProgress,
): JobOutcome<typeof backupJobs.mergeTree> {
  const { live, existing, newAcl, keepVersions, move, compare, write } = input;
  const reporter = jobReporter(reportProgress);
  return withLiveTree(live, async (owner, tree) => {
    const source = input.source === null ? null : await openSource(input.source, { hasApacheLimits: true });
    if (source?.ok === false) return source;
    const placed = placeSource(source?.value ?? null, input);
    if (!placed.ok) return placed;
    const withWarnings = (plan: RestorePlan): RestorePlan => ({
      ...plan,
      difference: withIncompleteWarnings(plan.difference, source === null ? [tree] : [source.value, tree]),
    });
    const { from, to } = placed.value;
    const records = new ImportRecords(input.imports);
    const subject =
      typeof from === 'string' || !from.fingerprint ? null : { source: from.fingerprint, path: to };
    const found = subject === null || input.recreate ? ok(undefined) : records.find(subject);
    if (!found.ok) return found;
    const earlierImport = found.value;
    const reader: TreeReader = {
      ...owner,
      earlierWrites: (...query) => readEarlierWrites({ live, earlierImport }, ...query),
    };
    const transfer = { from, to, existing, newAcl, keepVersions, move, compare };
    if (write === null) {
      const planned = await planTransfer(reader, transfer, reporter);
      return planned.ok
        ? ok({ ...withWarnings(planned.value), path: to, differing: 0, source: null })
        : planned;
    }
    const record =
      subject && (earlierImport ?? { ...subject, zxid: tree.zxid, isComplete: false, deletedByMuster: [] });
    const beforeWriting = ({ difference }: RestorePlan) => {
      const roots = [
        ...(move && typeof from === 'string' ? [from] : []),
        ...(difference.removed > 0 ? [to] : []),
      ];
      const noted = records.noteDeletion(roots);
      return noted.ok && record !== null ? records.save(record) : noted;
    };
    const written = await withOwnerSession(reader, write, (target) =>
      runTransfer(target, { ...transfer, confirm: write.confirm, beforeWriting }, reporter),
    );
    if (!written.ok) return written;
    const saved = record && records.save({ ...record, isComplete: true, deletedByMuster: [] });
    if (saved?.ok === false) return saved;
    const { plan, differing, source: deletion } = written.value;
    return ok({ ...withWarnings(plan), path: to, differing, source: deletion });
  });
}

/** Without a source, this is a copy within the live tree. */
function placeSource(
  loaded: LoadedTree | null,
  { from, to, subtree }: MergeInput,
): Result<Pick<Transfer, 'from' | 'to'>, ApiError> {
  if (loaded === null) return ok({ from: from ?? '/', to: to ?? '/' });
  if (from === null) return placeFile(loaded, '', { path: to, subtree });
  const path = resolveSourcePath(loaded, from);
  if (!path.ok) return path;
  const source = mergeSource(loaded, { path: path.value, origin: from });
  const described = { description: describeFile(loaded, from), fingerprint: fingerprintOf(loaded, from) };
  return ok({ from: { ...source, ...described }, to: to ?? from });
}
