/** The figures that the workload of the first versions did not count. */
import { changeMapping, withDefaults } from './mapping.ts';

export const withPresentVerdict = (verdict: unknown): unknown =>
  withDefaults(verdict, { failed: 0, foreignZnodes: 0 });

export const withPresentWorkload = (workload: unknown): unknown =>
  changeMapping(workload, (fields) => ({
    ...fields,
    totals: withDefaults(fields['totals'], { failed: 0 }),
    verdict: withPresentVerdict(fields['verdict']),
  }));
