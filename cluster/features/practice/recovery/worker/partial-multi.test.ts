// @module-tag slow-file
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { compareCopies, latestState } from '#features/shared/copies/compare-copies.ts';
import { scanPaths } from '#features/shared/copies/scan-copies.ts';
import { checkSeeds, replayAll } from '#features/shared/copies/testing/check-recovery.ts';
import { filesNamed, transactionsOf, zxidOfFile } from '#features/shared/copies/testing/damage-copies.ts';
import { partialMulti } from '#features/shared/copies/testing/partial-multi.ts';
import {
  type Files,
  flatten,
  storedRecording,
  writeServers,
} from '#features/shared/copies/testing/recording.ts';
import { scanServer } from '#features/shared/server-scan/worker/server-scan.ts';
import { readServerTree } from '#zookeeper-files/tree/server-tree.ts';

const recording = storedRecording('3.4.14');
const { files: intact, zxid: multiZxid } = partialMulti();
const committed = replayAll(transactionsOf(intact));

function directoryWith(files: Files, isRemoved = (_name: string) => false): string {
  const folder = mkdtempSync(join(tmpdir(), 'muster-partial-multi-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const kept = Object.fromEntries(Object.entries(files).filter(([name]) => !isRemoved(name)));
  return join(writeServers(folder, [kept]), 'zk1');
}

it.each([null, multiZxid])('a backup up to %s takes the rest of the multi from the log', async (upTo) => {
  const tree = await readServerTree({ place: directoryWith(intact), logs: null, upTo });
  expect(tree.snapshot).toContain(multiZxid.toString(16));
  expect(flatten(tree.imported)).toEqual(committed);
});

it('the check of a directory reports this snapshot as damaged, and no other', async () => {
  const damaged: string[] = [];
  for (const files of recording.stages.final)
    for (const [snapshot] of filesNamed(files, 'snapshot')) {
      const data = directoryWith(files, (name) => name.startsWith('snapshot') && name !== snapshot);
      const directory = await scanServer({ data, logs: data }, { id: 1 });
      if (
        directory.kind === 'server' &&
        directory.damage.some(({ what }) => String(what).includes('`multi`'))
      )
        damaged.push(snapshot);
    }
  expect(damaged.map(zxidOfFile)).toEqual([multiZxid]);
});

it('a recovery warns if the log with the multi was deleted', async () => {
  const warningsFor = async (folder: string) => {
    const scan = await scanPaths([folder], { temporaryFolder: folder });
    return String((await compareCopies(scan, latestState)).view.plan?.warnings);
  };
  const [log] = filesNamed(intact, 'log').at(-1) ?? [];
  expect(await warningsFor(directoryWith(intact))).toBe('');
  expect(await warningsFor(directoryWith(intact, (name) => name === log))).toContain('`multi`');
});

it('a recovery loses only the rest of the multi if its one record is corrupt', async () => {
  const seed = 245_826_450;
  expect(await checkSeeds(recording, seed, 1)).toMatchObject({ diverged: [seed] });
});

it('the copy is damaged although its recovery is complete', async () => {
  const data = directoryWith(intact);
  expect(await scanServer({ data, logs: data }, { id: 1 })).toMatchObject({
    start: { isConsistent: false },
  });
  const { view } = await compareCopies(await scanPaths([data], { temporaryFolder: data }), latestState);
  expect(view).toMatchObject({ copies: [{ state: 'damaged' }], plan: { isComplete: true } });
});
