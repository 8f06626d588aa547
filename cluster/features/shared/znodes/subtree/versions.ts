/**
 * Decides which data version a merge leaves. A client cannot set a version, so the value is written
 * repeatedly in one transaction. Otherwise a conditional write from before the merge could succeed again.
 */
import type { MergeStep } from '#engine/store/merge/merge-trees.ts';
import { planVersion } from '#engine/store/merge/znode-writes.ts';
import type { Znode } from '#engine/store/znode.ts';
import { digestOf } from '#features/shared/znodes/undo/files/undo-format.ts';
import { type EarlierWrites, type MergeRequest, recordsVersions } from './target.ts';
import { versionAfter, withoutVersionWrites } from './transactions.ts';

const noData = new Uint8Array();

export const knownVersionOf = ({ version, data }: Znode) => ({ version, digest: digestOf(data) });

/** By default, versions are kept where clients know the znodes: after an undo or a move, and at their own paths. */
export function keepsVersions({ keepVersions, purpose, source, to }: MergeRequest): boolean {
  if (purpose === 'compare') return false;
  const isInPlace = source.undoing ? source.placement === undefined : source.origin === to;
  return keepVersions ?? (purpose === 'move' || isInPlace);
}

/** Also drops the writes that restore the ACL version, because a new ACL may deny the next `setACL`. */
export function withVersions(
  step: MergeStep,
  request: MergeRequest,
  known: EarlierWrites['versions'],
): MergeStep {
  const { path, before, after } = step;
  const essential = withoutVersionWrites(step);
  const valueWrite = essential.find((write) => 'data' in write);
  const data = valueWrite ? valueWrite.data : mayRaiseEqualValue(step, request) ? after?.data : undefined;
  if (data === undefined) return essential === step.writes ? step : { ...step, writes: essential };
  const ofSource = keepsVersions(request) ? (after?.version ?? 0) : 0;
  const highest = known.get(path);
  // A client that has read another value at this version must not be able to overwrite the new one.
  const ofPath =
    highest && highest.version + Number(highest.version >= ofSource && highest.digest !== digestOf(data));
  const wantedVersion = Math.max(ofSource, ofPath ?? 0);
  const raising = planVersion(path, { data, from: before?.version ?? 0, to: wantedVersion });
  if (raising.length === 0) return { ...step, wantedVersion, writes: essential };
  const others = essential.filter((write) => write !== valueWrite);
  const creation = valueWrite?.kind === 'create' ? [{ ...valueWrite, data: noData }] : [];
  const what = step.what === 'unchanged' ? 'changed' : step.what;
  return { ...step, what, wantedVersion, writes: [...creation, ...raising, ...others] };
}

/** The owner's writes already restore both versions of the source, so only a higher known version changes them. */
export function withOwnerVersions(
  step: MergeStep,
  request: MergeRequest,
  known: EarlierWrites['versions'],
): MergeStep {
  if (!known.has(step.path) || !step.writes.some((write) => 'data' in write)) return step;
  const raised = withVersions(step, { ...request, keepVersions: true }, known);
  const dataWrites = raised.writes.filter(({ kind }) => kind !== 'setAcl');
  const aclWrites = step.writes.filter(({ kind }) => kind === 'setAcl');
  const isRaised = versionAfter(raised, '') >= versionAfter(step, '');
  return { ...raised, writes: isRaised ? [...dataWrites, ...aclWrites] : step.writes };
}

/** A client may have created the znode again with the same value. The source of an undo has only the values to restore. */
function mayRaiseEqualValue({ what, before, after }: MergeStep, request: MergeRequest): boolean {
  const { existing, source } = request;
  if (before === undefined || after === undefined || (what !== 'unchanged' && what !== 'changed'))
    return false;
  return (
    (existing === 'overwrite' || existing === 'replace') &&
    keepsVersions(request) &&
    recordsVersions(source) &&
    (source.undoing === undefined || after.version > before.version)
  );
}
