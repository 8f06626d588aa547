import { describe, expect, it } from 'vitest';
import { epochZxids } from '#api/history/log-ranges.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { collected, epochs, outline } from '#features/production/outage/diagnosis/testing/collected.ts';
import {
  activeCauses,
  diagnoseFiles,
  writeEvidence,
} from '#features/production/outage/diagnosis/testing/outages.ts';
import type { Files } from '#features/shared/copies/testing/recording.ts';
import { create, first, log, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { dataSet, txn } from '#zookeeper-files/format/testing/txn-bytes.ts';

const oldest = create(first + 1, 1);
const creations = Array.from({ length: 29 }, (_, index) => create(first + index + 2, index + 2));
const startOf = (release: string) =>
  `2026-03-01 10:00:00,000 [myid:1] - INFO  [main:Environment@109] - Server environment:zookeeper.version=${release}-abc, built on 01/06/2021\n`;
const ensemble = (...disks: readonly Files[]) =>
  collected(disks.map((files, index) => ({ files, mode: index === 0 ? 'leader' : 'follower' })));

describe('a server whose files give 33 znodes', () => {
  const disk = { ...snapshot(0), ...log(oldest, ...creations), ...epochs('1', '1') };
  const last = first + 30;
  async function summaryOf(...reports: readonly (readonly [zxid: number, znodes: number])[]) {
    const responses = reports.map(([zxid, znodes], index) => [
      `zk-${index + 1}/srvr.txt`,
      `Zxid: 0x${zxid.toString(16)}\nMode: ${index === 0 ? 'leader' : 'follower'}\nNode count: ${znodes}\n`,
    ]);
    const servers = collected([
      { files: disk, mode: 'leader' },
      { files: disk, mode: 'follower' },
      { files: disk },
    ]);
    const diagnosis = await diagnoseFiles({ ...servers, ...Object.fromEntries(responses) });
    return `${outline(diagnosis)} ${JSON.stringify(diagnosis.plan)} ${diagnosis.summary}`;
  }

  it('is not trusted if the quorum serves far fewer, so the stopped server is not started', async () => {
    const summary = await summaryOf([last, 12], [last, 12]);
    expect(summary).toMatch(/^blocked: diagnose {.*Stop zk-1.*zk-2.*reports 12 znodes .* hold 33/);
    expect(summary).not.toMatch(/--without|Restore access/);
  });

  it('is not trusted if the quorum serves far fewer early in a later epoch', async () => {
    const zxid = first + epochZxids + 1;
    expect(await summaryOf([zxid, 12], [zxid, 12])).toMatch(/reports 12 znodes .* files give 33/);
  });

  it('is the only one to be stopped if it alone lacks znodes', async () => {
    expect(await summaryOf([last, 34], [last, 12])).toMatch(/^blocked.*Stop zk-2 now/);
  });

  it.each<[string, number, number]>([
    ['serves as many', last, 34],
    ['has since had enough transactions to delete the others', last + 25, 12],
    ['has not applied the last transactions of the files yet', last - 20, 14],
  ])('is trusted if the quorum %s', async (_name, zxid, znodes) => {
    expect(await summaryOf([zxid, znodes], [zxid, znodes])).toMatch(/^repair: start3 verify/);
  });
});

it.each([
  ['3.5.9', /^blocked.*mv -n \/data\/version-2\/log.100000002.bak \/data\/aside\/log.100000002`/],
  ['3.6.0', /^repair/],
])('counts a renamed log as data only if release %s loads it', async (release, expected) => {
  const files = { ...snapshot(0), ...log(oldest), ...epochs('1', '1') };
  const [renamed = Buffer.alloc(0)] = Object.values(log(create(first + 2, 2)));
  const diagnosis = await diagnoseFiles({
    ...collected([{ files: { ...files, 'log.100000002.bak': renamed } }, { files }, { files }]),
    'zk-1/logs/zookeeper.log': startOf(release),
  });
  expect(`${outline(diagnosis)} ${diagnosis.plan?.summary}`).toMatch(expected);
});

it('ignores a renamed copy of a log that is still present', async () => {
  const files = { ...snapshot(0), ...log(oldest), ...epochs('1', '1') };
  const diagnosis = await diagnoseFiles({
    ...collected([
      { files: { ...files, 'log.100000001.bak': Object.values(log(oldest))[0] ?? Buffer.alloc(0) } },
      { files },
      { files },
    ]),
    'zk-1/logs/zookeeper.log': startOf('3.5.9'),
  });
  expect(outline(diagnosis)).toMatch(/^repair/);
});

describe('servers without digests, whose logs begin after an update', () => {
  const update = (id: number, data: string) =>
    txn(first + id, opcodes.setData, dataSet(`/n${first + 1}`, { data, version: 1 }), { timeMs: first + id });
  const disk = (...updates: readonly Uint8Array[]): Files => ({
    ...snapshot(first + 40, oldest, ...creations, ...updates, create(first + 40, 31)),
    ...log(create(first + 40, 31), create(first + 41, 32)),
    ...epochs('1', '1'),
  });
  const [current, outdated] = [disk(update(35, 'new')), disk()];

  it('have no cause if their trees are equal', async () => {
    expect(activeCauses(await diagnoseFiles(ensemble(current, current, current)))).toEqual([]);
  });

  it.each([0, 1, 2])('name the server at %i that alone has the old value', async (index) => {
    const diagnosis = await diagnoseFiles(ensemble(...[current, current, current].with(index, outdated)));
    expect(activeCauses(diagnosis)).toEqual([`incompleteTree on ${index + 1}`]);
    expect(outline(diagnosis)).toContain(`clear${index + 1}`);
  });

  it('clear no server without a majority for the other tree', async () => {
    const diagnosis = await diagnoseFiles(ensemble(current, outdated, disk(update(34, 'other'))));
    expect(outline(diagnosis)).not.toContain('clear');
  });

  it('clear no server that alone has a znode', async () => {
    const diagnosis = await diagnoseFiles(ensemble(current, current, disk(create(first + 36, 31))));
    expect(outline(diagnosis)).not.toContain('clear');
  });

  it('do not overwrite the only server that has the new value', async () => {
    const files = ensemble(outdated, outdated, current);
    const diagnosis = await diagnoseFiles(files, { verify: [writeEvidence(files)] });
    expect(outline(diagnosis)).not.toContain('clear');
    expect(String(diagnosis.verification)).toMatch(new RegExp(`^Not verified.*zk-3.*/n${first + 1}`));
  });
});
