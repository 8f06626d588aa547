/** The ZooKeeper engine's data folder of a released version still opens. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { MusterHome } from './testing/muster-process.ts';
import { expectFaultsUndone, expectRestorableBackup, expectStoredTree } from './testing/released-ensemble.ts';
import { unpackHome } from './testing/released-home.ts';
import { isZooKeeperMissing } from './testing/zookeeper-ensemble.ts';

describe.skipIf(isZooKeeperMissing)('the ZooKeeper engine', () => {
  // CI has the versions that changed this folder's format, and the newest.
  for (const [release, backup, tags] of [
    ['5648160c', '2026-12-26T122900.990Z-10000000c.gz', []],
    ['1cc8c8a0', '2026-12-27T215613.988Z-10000000c.gz', []],
    ['995096af', '2026-12-30T010558.572Z-100000005.gz', ['exhaustive']],
    ['55281a1b', '2026-12-31T024302.337Z-10000000a.gz', ['exhaustive']],
    ['943dcd8e', '2027-01-01T032631.464Z-100000005.gz', []],
  ] as const)
    it(`opens the data folder and the backup of version ${release}`, { tags: [...tags] }, async () => {
      const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
      onTestFinished(() => home.cleanUp());
      unpackHome(release, home.folder);
      await expectStoredTree(home, await home.up('--engine', 'zookeeper'));
      await expectRestorableBackup(home, backup);
      const read = (name: string) =>
        readFileSync(join(home.folder, 'data-zookeeper/members/3/conf', name), 'utf8');
      expect(read('hosts')).toContain('127.0.0.1 zk-1.prod.test');
      // Version 1cc8c8a0 was killed while a fault limited this heap to 64 MiB. Its fault journal has the undo.
      expect(read('java.env')).toContain('-Xmx512m');
    });

  it('opens the history that version 5b7025eb retained through a restore', {
    tags: ['exhaustive'],
  }, async () => {
    const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
    onTestFinished(() => home.cleanUp());
    unpackHome('5b7025eb', home.folder);
    await home.up('--engine', 'zookeeper');
    expect(String((await home.run(['get', '/flags/checkout', '--up-to', '0x100000007'])).stdout)).toBe('群');
    await expectRestorableBackup(home, '2027-01-09T210346.578Z-100000004.gz');
  });

  it('undoes the faults that version be890282 left in the files and the configuration', async () => {
    const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
    onTestFinished(() => home.cleanUp());
    unpackHome('be890282', home.folder);
    await home.up('--engine', 'zookeeper');
    await expectFaultsUndone(home, 'data-zookeeper', 3);
    const configuration = readFileSync(join(home.folder, 'data-zookeeper/members/3/conf/zoo.cfg'), 'utf8');
    expect(configuration).not.toMatch(/^initLimit=2$/m);
  });
});
