import { expect, it } from 'vitest';
import { epochZxids } from '../../../api/history/log-ranges.ts';
import { ok } from '../../../base/result.ts';
import { sampleMembers } from '../../../control/supervisor/testing/sample-ensemble.ts';
import { ServerLogTerms } from './server-log-terms.ts';

it('reads the files once, and extends the current epoch to the reported zxid', async () => {
  const first = { from: epochZxids + 1, to: epochZxids + 9 };
  const ranges = [first, { from: 2 * epochZxids + 5, to: 2 * epochZxids + 6 }];
  const reads: Promise<void>[] = [];
  const terms = new ServerLogTerms({
    storage: { readLog: async () => ok({ files: { ranges } } as never) },
    run: (task) => reads.push(task()),
  });
  const termsAt = (counter: number) =>
    sampleMembers([{ report: { term: 2, zxid: String(2 * epochZxids + counter) } }]).map(
      (member) => terms.addTo(member).report?.logTerms,
    )[0];
  expect(termsAt(6)).toBeUndefined();
  await Promise.all(reads);
  expect(termsAt(20)).toEqual([
    { term: 1, ...first },
    { term: 2, from: 2 * epochZxids + 5, to: 2 * epochZxids + 20 },
  ]);
  expect(reads).toHaveLength(1);
});
