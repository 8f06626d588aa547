// @module-tag sampled
import { expect, it } from 'vitest';
import { sampleSize } from '#build/sample-size.ts';
import { withTemporaryFolder } from '#control/jobs/temporary-folder.ts';
import { Refusal } from '#control/jobs/unusable-file.ts';
import { compareCopies, latestState } from '#features/shared/copies/compare-copies.ts';
import { scanPaths } from '#features/shared/copies/scan-copies.ts';
import { damageCopies, transactionsOf } from '#features/shared/copies/testing/damage-copies.ts';
import {
  type Files,
  type FlatTree,
  flatten,
  storedRecording,
  writeServers,
} from '#features/shared/copies/testing/recording.ts';
import { copiesHistory } from './copies-history.ts';

/** The tree at each zxid, or null where the history refuses it. */
const treesOf = (servers: readonly Files[], zxids: readonly number[]) =>
  withTemporaryFolder(async (temporaryFolder) => {
    const scan = await scanPaths([writeServers(`${temporaryFolder}/copies`, servers)], {
      temporaryFolder,
      onProgress: () => undefined,
    });
    const history = copiesHistory(await compareCopies(scan, latestState));
    const trees: (FlatTree | null)[] = [];
    for (const zxid of zxids)
      trees.push(
        await history
          .withTrees([zxid], ({ tree, toOriginalId }) =>
            flatten({ tree, toOriginalId: (id) => BigInt(toOriginalId?.(id) ?? id) }),
          )
          .catch((failure: unknown) => (failure instanceof Refusal ? null : Promise.reject(failure))),
      );
    return trees;
  });

it.each(['3.4.14', '3.5.9', '3.9.3'] as const)(
  'shows the true tree or none from damaged copies of %s',
  { tags: ['slow'] },
  async (version) => {
    const recording = storedRecording(version);
    const all = transactionsOf(recording.stages.final[0]).map(({ zxid }) => zxid);
    const zxids = all.filter((_, at) => (all.length - 1 - at) % 23 === 0);
    const truth = await treesOf(recording.stages.final, zxids);
    expect(truth).not.toContain(null);
    expect(truth.at(-1)).toEqual(recording.tree);
    let shown = 0;
    for (let seed = 0; seed < sampleSize({ quick: 8, full: 40 }); seed += 1) {
      // Copies of the other stages have another history, which can be the one that is selected.
      const copies = damageCopies(recording, seed).filter(
        ({ stage }) => stage === 'final' || stage === 'early',
      );
      if (copies.every(({ snapshots }) => snapshots.length === 0)) continue;
      const trees = await treesOf(
        copies.map(({ files }) => files),
        zxids,
      );
      for (const [at, tree] of trees.entries())
        expect(tree, `seed ${seed}, zxid ${zxids[at]?.toString(16)}`).toEqual(tree && truth[at]);
      shown += trees.filter((tree) => tree !== null).length;
    }
    expect(shown).toBeGreaterThan(zxids.length);
  },
);
