/**
 * Plans the ordered client writes that merge a subtree into another tree. Writes carry expected versions, so
 * concurrent changes are not silently overwritten.
 */
import { unreachable } from '../../base/assert.ts';
import { isSpecialPath, parentPath, rootPath } from '../../base/path.ts';
import { isSession } from '../owner.ts';
import type { TreeWrite } from '../requests.ts';
import type { Znode } from '../znode.ts';
import { type ComparedZnode, type Comparison, compareTrees, type Part, placeOf } from './compare-trees.ts';
import { SequenceCounters } from './sequence-counters.ts';
import { correction, creation, plainCreation } from './znode-writes.ts';

/** Policy for existing znodes. `replace` also deletes those that are not in the source. */
export type ExistingRule = 'keep' | 'overwrite' | 'replace';

export interface MergeStep {
  readonly path: string;
  /** `kept`: the znode differs but is left unchanged. */
  readonly what: Comparison | 'kept';
  /** The writes for this znode, to be sent together. */
  readonly writes: readonly TreeWrite[];
  /** The current znode in the target. */
  readonly before: Znode | undefined;
}

export interface Merge {
  readonly source: Part;
  /** The live target subtree. */
  readonly into: Part;
  readonly existing: ExistingRule;
  /** Called for each znode whose sequence counter will stay below the source's. */
  readonly onCounterLost?: (path: string) => void;
}

const nothing: readonly TreeWrite[] = [];

/** The yielded znodes are valid until either tree changes. */
export function* mergeTrees({ source, into, existing, onCounterLost }: Merge): Generator<MergeStep, void> {
  const surplus: (readonly [string, Znode | undefined])[] = [];
  /** Paths that cannot be deleted because a descendant remains. */
  const staying = new Set<string>();
  /** An ephemeral znode in the target, under which nothing can be created. */
  let held = ephemeralAbove(into);
  const numbers = new SequenceCounters(source, into, (path) => onCounterLost?.(path));
  if (held === null) yield* parentsOf({ source, into });
  for (const compared of compareTrees(into, source)) {
    const path = placeOf(into, compared.below);
    if (compared.what === 'removed') {
      surplus.push([path, compared.before]);
      continue;
    }
    if (compared.before !== undefined) staying.add(parentPath(path));
    if (held !== null && path.startsWith(`${held}/`)) {
      yield { path, what: 'skipped', before: undefined, writes: nothing };
      continue;
    }
    if (compared.before !== undefined && isSession(compared.before.owner)) held = path;
    const step = stepOf(path, compared, existing);
    const isNew = step.what === 'added';
    const isRestored = isNew || (existing !== 'keep' && step.what !== 'skipped' && held !== path);
    const counting = [
      ...(isRestored ? numbers.ofParent(compared.below) : []),
      ...(isNew ? numbers.after(compared.below) : []),
    ];
    yield counting.length === 0 ? step : { ...step, writes: [...step.writes, ...counting] };
  }
  if (existing !== 'replace') return;
  // Children first.
  for (const [path, before] of surplus.toReversed()) {
    const goes = before !== undefined && !staying.has(path) && !isSpecialPath(path);
    if (!goes) staying.add(parentPath(path));
    const writes: readonly TreeWrite[] = goes ? [{ kind: 'delete', path, version: before.version }] : nothing;
    yield { path, what: goes ? 'removed' : 'kept', before, writes };
  }
}

function stepOf(path: string, { what, before, after }: ComparedZnode, existing: ExistingRule): MergeStep {
  if (what === 'added' && after !== undefined) return { path, what, before, writes: creation(path, after) };
  if (what !== 'changed' || before === undefined || after === undefined)
    return { path, what, before, writes: nothing };
  switch (existing) {
    case 'keep':
      return { path, what: 'kept', before, writes: nothing };
    case 'overwrite':
    case 'replace':
      return { path, what, before, writes: correction(path, { before, after }) };
    default:
      return unreachable(existing);
  }
}

function ephemeralAbove({ tree, path }: Part): string | null {
  for (let above = parentPath(path); above !== rootPath; above = parentPath(above)) {
    const znode = tree.get(above);
    if (znode !== undefined && isSession(znode.owner)) return above;
  }
  return null;
}

/** Creates missing ancestors of the target, copied from the source if the paths are the same. */
function* parentsOf({ source, into }: Pick<Merge, 'source' | 'into'>): Generator<MergeStep, void> {
  const missing: string[] = [];
  const isMissing = (path: string): boolean => path !== rootPath && into.tree.get(path) === undefined;
  for (let path = parentPath(into.path); isMissing(path); path = parentPath(path)) missing.push(path);
  for (const path of missing.toReversed()) {
    const model = source.path === into.path ? source.tree.get(path) : undefined;
    const writes = model === undefined ? [plainCreation(path)] : creation(path, model);
    yield { path, what: 'added', before: undefined, writes };
  }
}
