/** Jobs that compare two trees or preview a full restore. */
import { createHash } from 'node:crypto';
import { differencesListedMax, type TreeDifference } from '../../../api/backups.ts';
import { fail, ok } from '../../../base/result.ts';
import { compareTrees, placeOf } from '../../../zk/merge/compare-trees.ts';
import type { MergeStep } from '../../../zk/merge/merge-trees.ts';
import type { JobInput, JobOutcome } from '../../jobs/jobs.ts';
import { wholePlanId } from '../whole-plan.ts';
import { identityOf, openOwn, openSource } from './open-source.ts';
import { placeIn } from './place-in.ts';
import { isTooLarge, tooLarge } from './too-large.ts';
import { answering } from './unusable-file.ts';

export function compareJob({ from, to, path }: JobInput<'compareTrees'>): JobOutcome<'compareTrees'> {
  return answering(async () => {
    const before = await openSource(from);
    if (!before.ok) return before;
    const after = await openSource(to);
    if (!after.ok) return after;
    const count = new DifferenceCount();
    const [one, other] = [placeIn(before.value, path), placeIn(after.value, path)];
    if (!one.ok) return one;
    if (!other.ok) return other;
    const [first, second] = [
      { tree: before.value.tree, path: one.value },
      { tree: after.value.tree, path: other.value },
    ];
    for (const { below, what } of compareTrees(first, second)) count.add(placeOf({ path }, below), what);
    return ok(count.difference);
  });
}

/** A full restore is always destructive, because it also closes all sessions. */
export function planReplacementJob({
  source,
  live,
}: JobInput<'planReplacement'>): JobOutcome<'planReplacement'> {
  return answering(async () => {
    const wanted = await openSource(source);
    if (!wanted.ok) return wanted;
    const top = placeIn(wanted.value, '/');
    if (!top.ok) return top;
    if (isTooLarge(wanted.value.tree)) return fail(tooLarge(wanted.value.tree));
    const now = await openOwn(live);
    if (!now.ok) return now;
    const count = new DifferenceCount();
    const [before, after] = [now.value, wanted.value].map(({ tree }) => ({ tree, path: '/' }));
    if (before !== undefined && after !== undefined)
      for (const { below, what } of compareTrees(before, after)) count.add(placeOf(after, below), what);
    const { difference } = count;
    const zxid = String(wanted.value.zxid);
    const id = wholePlanId(planId([identityOf(wanted.value)]), difference.changed + difference.removed);
    return ok({ id, difference, destroys: true, zxid });
  });
}

export function planId(facts: Iterable<string>): string {
  const hash = createHash('sha256');
  for (const fact of facts) hash.update(fact).update('\n');
  return hash.digest('hex').slice(0, 12);
}

export class DifferenceCount {
  readonly #counts = { added: 0, changed: 0, removed: 0, unchanged: 0, kept: 0, skipped: 0 };
  readonly #listed: TreeDifference['listed'] = [];

  add(path: string, what: MergeStep['what']): void {
    this.#counts[what] += 1;
    if (what !== 'unchanged' && this.#listed.length < differencesListedMax) this.#listed.push({ path, what });
  }

  get difference(): TreeDifference {
    return { ...this.#counts, listed: this.#listed };
  }
}
