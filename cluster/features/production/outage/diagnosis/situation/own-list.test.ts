import { expect, it } from 'vitest';
import { create, first, log, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { collected, epochs, outline } from '../testing/collected.ts';
import { diagnoseFiles } from '../testing/outages.ts';

const disk = (count: number) => ({
  ...snapshot(0),
  ...log(create(first + 1, 1), ...[create(first + 2, 2)].slice(0, count)),
  ...epochs('1', '1'),
});
const unreachable = (id: number, peer: number) =>
  `2027-01-01 00:00:00,000 [myid:${id}] - WARN  [QuorumPeer[myid=${id}]:QuorumCnxManager@1] - Cannot open channel to ${peer} at election address zk-${peer}/10.0.0.${peer}:3888\n`;

/** Five servers were reduced to three in the files. Only server 1, which is behind, has restarted since. */
function shrunk(peers: readonly number[], isEdited = true) {
  const files = { ...collected([{ files: disk(0) }, { files: disk(1) }, { files: disk(1) }]) };
  for (const id of [1, 2, 3]) {
    const edited = id > 1 && isEdited ? 'editedConfig=yes\n' : '';
    files[`zk-${id}/result.txt`] = `# muster collect\nprocess=running\ndata=complete\n${edited}`;
    files[`zk-${id}/srvr.txt`] = 'This ZooKeeper instance is not currently serving requests\n';
    if (id > 1 && peers.length > 0)
      files[`zk-${id}/logs/zookeeper.log`] = peers.map((peer) => unreachable(id, peer)).join('');
  }
  return files;
}

it('restarts the servers whose logs name voters that their files no longer list', async () => {
  const diagnosis = await diagnoseFiles(shrunk([4, 5]));
  expect(outline(diagnosis)).toBe('repair: stop2 stop3 start2 start3 verify');
  expect(String(diagnosis.plan?.summary)).toContain('from before an edit, so they are restarted: zk-2, zk-3');
});

it('stops no server if the list of a process is unknown', async () => {
  const { plan } = await diagnoseFiles(shrunk([]));
  expect(plan).toMatchObject({ kind: 'blocked', confirm: expect.stringMatching(/^list-/) });
});

it('takes the list from files that have not changed since the start', async () => {
  expect((await diagnoseFiles(shrunk([], false))).plan?.confirm).toBeNull();
});
