import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  collected,
  epochs,
  outline,
  serving,
} from '#features/production/outage/diagnosis/testing/collected.ts';
import { diagnoseFiles, writeEvidence } from '#features/production/outage/diagnosis/testing/outages.ts';
import { create, first, log, second, snapshot } from '#features/shared/copies/testing/small-files.ts';

const disk = (fromMs: number, toMs: number) => ({
  ...snapshot(0),
  ...log(create(first + 1, 1, fromMs), create(first + 2, 2, toMs)),
  ...epochs('1', '1'),
});
const [own, older] = [disk(1_000, 2_000), disk(10, 20)];
const withThird = (files: typeof own | undefined, lines?: string) => ({
  ...collected([...serving(own), { files }]),
  ...(lines !== undefined && { 'zk-3/conf/zoo.cfg': `dataDir=/data\n${lines}` }),
});
const listOf = (prefix: string) => [1, 2, 3].map((id) => `server.${id}=${prefix}${id}:2888:3888\n`).join('');
const backup = () =>
  join(writeEvidence(snapshot(second + 1, create(second + 1, 1, 30))), 'snapshot.200000001');

it.each([
  ['an unrelated standalone server', withThird(older, '')],
  ['a member of another ensemble', withThird(older, listOf('staging-'))],
  ['a member of a restored copy of this ensemble', withThird(disk(1_000, 3_000), listOf('staging-'))],
  ['a member with the disk of another ensemble', withThird(disk(1_500, 2_500))],
])('names %s, and plans nothing', async (_name, evidence) => {
  const { plan, causes, isVerified } = await diagnoseFiles(evidence);
  expect([causes, isVerified]).toEqual([[], false]);
  expect(plan).toMatchObject({ kind: 'blocked', confirm: null, steps: [] });
  expect(String(plan?.summary)).toMatch(/zk-3 (does not belong|belongs to another)/);
});

it.each([own, undefined])('accepts a member that lists the others by address (%#)', async (files) => {
  expect(outline(await diagnoseFiles(withThird(files, listOf('10.0.0.'))))).toBe('repair: start3 verify');
});

it.each([
  ['one local ensemble', ['a', 'a', 'a'], 'zookeeper.json', false],
  ['two local ensembles', ['a', 'a', 'b'], 'zookeeper.json', true],
  ['other folders with the same layout', ['a', 'a', 'a'], 'other.json', true],
])('compares diverged servers without a common address in %s', async (_, folders, portsFile, isForeign) => {
  const files = folders.flatMap((folder, index) => {
    const server = `${folder}/members/${index + 1}`;
    const lines = [1, 2, 3].map((id) => `server.${id}=127.0.0.1:20${index}${id}:30${index}${id}\n`);
    const data = Object.entries(index === 2 ? disk(1_000, 3_000) : own);
    return [
      [`${folder}/${portsFile}`, '{}'],
      [`${server}/conf/zoo.cfg`, `dataDir=./data\n${lines.join('')}`],
      [`${server}/data/myid`, `${index + 1}\n`],
      ...data.map(([name, bytes]) => [`${server}/data/version-2/${name}`, bytes]),
    ];
  });
  const { summary, servers } = await diagnoseFiles(Object.fromEntries(files));
  expect([servers.length, String(summary).includes('does not belong')]).toEqual([3, isForeign]);
});

it.each([
  ['backup', backup],
  // The backup's zxids could precede those of the ensemble.
  ['backup', () => join(writeEvidence(snapshot(1, create(1, 1, 30))), 'snapshot.1')],
  ['earlier copy', () => writeEvidence(collected([{ files: older }]))],
])('refuses the %s of another ensemble', async (name, path) => {
  const { plan, isVerified } = await diagnoseFiles(withThird(own), { verify: [path()] });
  expect([isVerified, plan?.confirm, plan?.steps]).toEqual([false, null, []]);
  expect(String(plan?.summary)).toMatch(new RegExp(`^The ${name} .* does not belong`));
});

it('says what is known about the origin of a backup for empty disks', async () => {
  const { plan } = await diagnoseFiles(collected([{}, {}, {}]), { verify: [backup()] });
  expect(String(plan?.summary)).toMatch(/cannot show that .*snapshot\.200000001 belongs.*--confirm/);
});

describe('a disk that shares no transaction with the others', () => {
  const purged = (epoch: number, count: number, fromMs: number) => {
    const txnAt = (index: number) => create(epoch * first + 100 + index, index, fromMs + index);
    const all = Array.from({ length: count }, (_, index) => txnAt(index + 1));
    return {
      ...snapshot(epoch * first + 100 + count, ...all),
      ...log(txnAt(count), txnAt(count + 1)),
      ...epochs(String(epoch), String(epoch)),
    };
  };
  const [production, staging] = [purged(1, 3, 5_000), purged(7, 9, 100)];
  const stopped = collected([{ files: staging }, { files: production }, { files: production }]);

  it('is named as foreign, and the first offer is to leave it out', async () => {
    const { plan } = await diagnoseFiles(stopped);
    expect(plan).toMatchObject({ kind: 'blocked', steps: [] });
    expect(String(plan?.summary)).toMatch(/^The disk of zk-1 is foreign.*Leave it out: add `--without 1`/);
    expect(String(plan?.summary)).not.toContain('import');
    expect(outline(await diagnoseFiles(stopped, { without: [1] }))).toBe('repair: start2 start3 verify');
  });

  it('cannot be left out while its server runs', async () => {
    const evidence = { ...stopped, 'zk-1/result.txt': '# muster collect\nprocess=running\ndata=complete\n' };
    const { plan } = await diagnoseFiles(evidence, { without: [1] });
    expect([plan?.steps, String(plan?.summary)]).toEqual([[], expect.stringContaining('First stop zk-1')]);
  });

  it('is compared only after a person has confirmed that it belongs, and then needs a choice', async () => {
    const [id = ''] = /disk-\w+/.exec(String((await diagnoseFiles(stopped)).plan?.summary)) ?? [];
    const { plan } = await diagnoseFiles(stopped, { confirm: [id] });
    expect(String(plan?.summary)).toContain('The histories share no transaction');
    expect(plan?.confirm).toMatch(/^[0-9a-f]{12}$/);
  });
});
