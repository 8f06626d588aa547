// @module-tag sampled
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { zxid } from '#base/ids.ts';
import { parentPath } from '#base/path.ts';
import { sampleSize } from '#build/sample-size.ts';
import { withTemporaryFolder } from '#control/jobs/temporary-folder.ts';
import { openAcl } from '#engine/store/acl.ts';
import { noOwner } from '#engine/store/owner.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { initialFields } from '#engine/store/znode-fields.ts';
import { diagnosePaths } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import { latestState } from '#features/shared/copies/compare-copies.ts';
import { scanCopies } from '#features/shared/copies/scan-copies.ts';
import { damageCopies } from '#features/shared/copies/testing/damage-copies.ts';
import {
  type Files,
  flatten,
  storedRecording,
  writeServers,
} from '#features/shared/copies/testing/recording.ts';
import { rangesOfRuns } from '#features/shared/copies/trace-history.ts';
import { exportTree } from '#zookeeper-files/format/export-tree.ts';
import { deleted } from '#zookeeper-files/format/testing/txn-bytes.ts';
import { txn, txnLog } from '#zookeeper-files/format/write-txn.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';
import { resolveCopies } from '#zookeeper-files/input/resolve-paths.ts';
import { emptyTree, readServerDirectory } from '#zookeeper-files/tree/server-tree.ts';
import { summarizeDirectory, summarizeTree } from '#zookeeper-files/tree/tree-summary.ts';
import { openHistory, openTree } from './open-copies.ts';
import { openState } from './open-state.ts';

const withCopy = (
  files: Files | undefined,
  use: (copies: readonly Copy[], folder: string) => Promise<void>,
) =>
  withTemporaryFolder(async (temporaryFolder) => {
    const folder = join(writeServers(temporaryFolder, [files]), 'zk1');
    await use(await resolveCopies([folder], { temporaryFolder }), folder);
  });

it('reads one snapshot and a part of its tree for one znode', () =>
  withCopy(storedRecording('3.9.3').stages.final[0], async (copies) => {
    const { scan, tree } = (await openTree(copies, { ...latestState, only: ['/'] }, {})).comparison;
    expect(copies[0]?.snapshots.length).toBeGreaterThan(1);
    expect(scan.snapshots).toHaveLength(1);
    expect(tree.digest).toBe('matches');
    expect(tree.imported.omitted.count).toBeGreaterThan(0);
  }));

it.each(['3.4.14', '3.9.3'] as const)(
  'answers as if it had read every file of a damaged copy of %s',
  async (version) => {
    const recording = storedRecording(version);
    for (let seed = 0; seed < sampleSize({ quick: 2, full: 25 }); seed += 1) {
      const copy = damageCopies(recording, seed).find(({ held }) => held.length > 0);
      await withCopy(copy?.files, async (copies, folder) => {
        const summary = await summarizeDirectory(folder, folder);
        if (summary !== null)
          expect(summary).toEqual(
            summarizeTree(await readServerDirectory({ place: folder, logs: null, upTo: null })),
          );
        const whole = await openState(await scanCopies(copies, {}), latestState);
        const znodes = flatten(whole.comparison.tree.imported);
        const leaf = Object.keys(znodes).at(-1 - seed) ?? '/';
        const path = seed % 2 === 0 ? leaf : parentPath(leaf);
        const part = await openTree(copies, { ...latestState, only: [path] }, {});
        expect(flatten(part.comparison.tree.imported)[path], `seed ${seed}`).toEqual(znodes[path]);
        expect(part.warnings, `seed ${seed}`).toEqual(whole.warnings);
        const history = await openHistory(copies, latestState, {});
        expect(rangesOfRuns(history.comparison.main.runs), `seed ${seed}`).toEqual(
          rangesOfRuns(whole.comparison.main.runs),
        );
        expect(history.warnings.length).toBeLessThanOrEqual(whole.warnings.length);
      });
    }
  },
);

it('lists the transactions beside a tree that exceeds the memory limit, and names that limit otherwise', async () => {
  const tree = emptyTree();
  const fields = initialFields({ zxid: zxid(1), timeMs: 1_000 }, noOwner);
  for (const path of ['/a', '/b']) tree.znode({ path, data: new Uint8Array(600_000), acl: openAcl, fields });
  const files = {
    'snapshot.1': Buffer.concat([...exportTree(tree, zxid(1))]),
    'log.2': Buffer.from(txnLog(txn(2, opcodes.delete, deleted('/a')))),
  };
  vi.stubEnv('MUSTER_TREE_MEMORY_MIB', '1');
  onTestFinished(() => void vi.unstubAllEnvs());
  await withCopy(files, async (copies, folder) => {
    const refusal = /snapshot\.1 needs 1.1 MiB .* limit is 1.0 MiB/;
    expect(await openHistory(copies, latestState, {})).toMatchObject({
      comparison: { target: 2 },
      warnings: [],
    });
    await expect(openTree(copies, latestState, {})).rejects.toThrow(refusal);
    const diagnosis = JSON.stringify(await diagnosePaths([folder], { stopped: true }));
    expect(diagnosis).toMatch(refusal);
    expect(diagnosis).not.toMatch(/missingSnapshot|corruptSnapshot/);
    vi.stubEnv('MUSTER_TREE_MEMORY_MIB', '1G');
    await expect(openTree(copies, latestState, {})).rejects.toThrow('not a positive whole number');
  });
});
