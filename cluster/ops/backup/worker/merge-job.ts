/** Job that plans a subtree merge and optionally applies it using client writes. */
import { isDeepStrictEqual } from 'node:util';
import type { RestorePlan } from '../../../api/backups.ts';
import { fail, ok } from '../../../base/result.ts';
import { type MergeStep, mergeTrees } from '../../../zk/merge/merge-trees.ts';
import type { JobInput, JobOutcome, TellProgress } from '../../jobs/jobs.ts';
import { DifferenceCount, planId } from './compare-job.ts';
import { identityOf, openOwn, openSource } from './open-source.ts';
import { placeIn } from './place-in.ts';
import { fitsNoPacket, valueTooLarge } from './too-large.ts';
import { answering } from './unusable-file.ts';
import { write, type ZnodeWrites } from './write-znodes.ts';
import { keepUntold } from './zkui-lines.ts';

export function mergeJob(input: JobInput<'mergeTree'>, tell: TellProgress): JobOutcome<'mergeTree'> {
  return answering(async () => {
    const source = await openSource(input.source);
    if (!source.ok) return source;
    // A copy within the live tree needs to load it only once.
    const isOneTree = input.source.kind === 'own' && isDeepStrictEqual(input.source, input.live);
    const live = isOneTree ? source : await openOwn(input.live);
    if (!live.ok) return live;
    const { tree, partOf, told } = source.value;
    const to = input.to ?? partOf ?? '/';
    const from = placeIn(source.value, input.from ?? partOf ?? '/');
    if (!from.ok) return from;
    const part = { tree, path: from.value };
    const into = { tree: live.value.tree, path: to };
    if (told !== null) keepUntold(told, { tree, into });
    const lost: string[] = [];
    const steps = mergeTrees({
      source: part,
      into,
      existing: input.existing,
      onCounterLost: (path) => lost.push(path),
    });
    const { plan, writes } = planOf(steps, `${identityOf(source.value)} ${to}`);
    if (lost.length > 0) plan.difference.lostCounters = { count: lost.length, paths: lost.slice(0, 10) };
    const unsendable = writes.find((znode) => znode.writes.some(fitsNoPacket));
    if (unsendable !== undefined) return fail(valueTooLarge(unsendable.path));
    const mayWrite = input.write !== null && (!plan.destroys || input.write.confirm === plan.id);
    if (input.write !== null && mayWrite && writes.length > 0) {
      const done = await write(writes, input.write, tell);
      if (!done.ok) return done;
    }
    return ok({ ...plan, path: to, written: mayWrite });
  });
}

/** The plan ID covers the source and the current version of every znode to be overwritten or deleted. */
function planOf(
  steps: Iterable<MergeStep>,
  source: string,
): { readonly plan: RestorePlan; readonly writes: readonly ZnodeWrites[] } {
  const count = new DifferenceCount();
  const harmed: string[] = [];
  const writes: ZnodeWrites[] = [];
  for (const step of steps) {
    const { path, what, before } = step;
    count.add(path, what);
    if (step.writes.length > 0) writes.push(step);
    if (what === 'changed' || what === 'removed')
      harmed.push(`${what} ${path} ${before?.mzxid} ${before?.aversion}`);
  }
  const plan = { id: planId([source, ...harmed]), difference: count.difference, destroys: harmed.length > 0 };
  return { plan, writes };
}
