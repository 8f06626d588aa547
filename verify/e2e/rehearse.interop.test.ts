/** Rehearses a wrong and a right repair of recorded data directories on Apache ZooKeeper. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { RehearsalCheck } from '#api/outage/rehearsal.ts';
import { repositoryRoot } from '#build/make.js';
import { storedRecording, writeServers } from '#features/shared/copies/testing/recording.ts';
import { MusterHome } from './testing/muster-process.ts';
import { isZooKeeperMissing } from './testing/zookeeper-ensemble.ts';

let home: MusterHome;
beforeEach(() => {
  home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js'), commandTimeoutMs: 120_000 });
});
afterEach(() => home.cleanUp());

function contentsOf(folder: string): readonly string[] {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  );
  return files.map(({ parentPath, name }) => `${name} ${readFileSync(join(parentPath, name), 'base64')}`);
}

async function check(): Promise<RehearsalCheck> {
  return JSON.parse(String((await home.run(['rehearse', '--check', '--json'])).stdout));
}

it.skipIf(isZooKeeperMissing)(
  'shows what a repair loses, resets, and leaves the input unchanged',
  { tags: ['exhaustive'], timeout: 400_000 },
  async () => {
    const { early, final } = storedRecording('3.9.3').stages;
    const input = writeServers(join(home.folder, 'input'), [final[0], early[1], early[2]]);
    const before = contentsOf(input);
    const { child, ended } = await home.start('rehearse', '--from', input, '--stopped', '--json');
    const poll = { timeout: 90_000, interval: 2_000 };
    expect(await check()).toMatchObject({
      isComplete: false,
      results: [{ members: [1, 2, 3], histories: [] }],
    });

    for (const member of ['2', '3']) await home.json('start', member);
    await expect
      .poll(async () => (await check()).results.at(-1)?.histories[0]?.lost ?? 0, poll)
      .toBeGreaterThan(0);

    await home.json('rehearse', '--reset', '--stopped');
    for (const member of ['1', '2']) await home.json('start', member);
    await expect
      .poll(async () => (await check()).results[0], poll)
      .toMatchObject({ members: [1, 2], histories: [{ lost: 0 }] });
    await home.json('start', '3');
    await expect.poll(check, poll).toMatchObject({ isComplete: true });

    child.kill();
    await ended;
    expect(contentsOf(input)).toEqual(before);
    expect(readdirSync(join(home.folder, 'drills/runs'))).toEqual([]);
  },
);
