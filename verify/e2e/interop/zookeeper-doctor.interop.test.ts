/** `muster doctor` on ZooKeeper servers whose `zoo.cfg` was edited by hand. The tests share one ensemble. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { MusterHome } from '../testing/muster-process.ts';
import { isZooKeeperMissing } from '../testing/zookeeper-ensemble.ts';

describe.skipIf(isZooKeeperMissing)('the doctor of the ZooKeeper engine', { tags: ['exhaustive'] }, () => {
  const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
  const data = join(home.folder, 'data');
  const fileOf = (id: number) => join(data, 'members', String(id), 'conf/zoo.cfg');
  const originals = new Map<number, string>();
  const doctor = async () => String((await home.run(['doctor'])).stdout);
  const untilDoctorSays = (pattern: RegExp) =>
    expect.poll(doctor, { timeout: 90_000, interval: 1_000 }).toMatch(pattern);

  async function restart(ids: readonly number[], edit: (original: string) => string): Promise<void> {
    await Promise.all(ids.map((id) => home.run(['stop', String(id)])));
    for (const id of ids)
      writeFileSync(fileOf(id), edit(originals.get(id) ?? '').replace('whitelist=*', 'whitelist=srvr'));
    await Promise.all(ids.map((id) => home.run(['start', String(id)])));
  }

  beforeAll(async () => {
    await home.up('--engine', 'zookeeper', '--data', data);
    for (const id of [1, 2, 3]) originals.set(id, readFileSync(fileOf(id), 'utf8'));
  });
  afterAll(() => home.cleanUp());

  it('names the folder and the line of a wrong dataDir, and leaves the data alone', async () => {
    await restart([1], (text) => text.replace('dataDir=./data', 'dataDir=./data # fast disk'));
    const line = readFileSync(fileOf(1), 'utf8').split('\n').indexOf('dataDir=./data # fast disk') + 1;
    await untilDoctorSays(new RegExp(`names \`.*data # fast disk\`[^]*line ${line} of \`.*zoo.cfg\``));
    expect(await doctor()).not.toContain('move-aside');
  });

  it('reports a server that refuses sessions', async () => {
    const provider = 'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider';
    await restart([1], (text) => `${text}${provider}\nsessionRequireClientSASLAuth=true\n`);
    await untilDoctorSays(/^Degraded[\s\S]*Member 1 is running, but no session can be opened/);
  });

  it('counts a leader that serves no clients', async () => {
    await restart([1, 2, 3], (text) => `${text}leaderServes=no\n`);
    await untilDoctorSays(/^Healthy: 3 of 3/);
  });

  it('reports a server that runs standalone', async () => {
    await restart([1], (text) => text.replace(/^(server\.|standaloneEnabled).*\n/gm, ''));
    await untilDoctorSays(/^Degraded: 2 of 3[\s\S]*Member 1 runs standalone[\s\S]*1.conf.zoo\.cfg/);
    expect(String((await home.run(['status'])).stdout)).toMatch(/^connect +[^,\n]+,[^,\n]+$/m);
  });
});
