import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { ConnectionView } from '#api/remote/connections.ts';
import { ObservationRecord } from './observation-record.ts';
import { lossAfter, observationAt, savedConnection } from './testing/observations.ts';

const loss = lossAfter(observationAt('0x100000014'));
const serverList = ['zk-1:2888', 'zk-2:2888', 'zk-3:2888'];

async function withLoss(settings: Partial<ConnectionView> = {}) {
  const { home, connection, record } = await savedConnection(settings);
  record.update({ loss, serverList });
  const open = (changes: Partial<ConnectionView> = {}) =>
    ObservationRecord.open(home, { ...connection, ...changes });
  return { record, open, folder: join(home, 'observations') };
}

it.each<[string, Partial<ConnectionView>, boolean]>([
  ['the same settings', {}, true],
  ['another order and a chroot', { servers: '127.0.0.1:3,127.0.0.1:1,127.0.0.1:2/kafka' }, true],
  ['another spelling', { servers: 'localhost:1,localhost:2,localhost:3' }, true],
  ['one replaced server', { servers: '127.0.0.1:1,127.0.0.1:2,127.0.0.1:4' }, true],
  ['another connection to one of the servers', { id: 'd', servers: '127.0.0.1:2' }, true],
  ['other ports', { servers: '127.0.0.1:4,127.0.0.1:5,127.0.0.1:6' }, false],
  ['only one of three servers in common', { servers: '127.0.0.1:1,127.0.0.1:5,127.0.0.1:6' }, false],
  ['the loopback addresses of another computer', { ssh: 'ssh://gate' }, false],
])('gives the loss to %s: %j, %s', async (_, changes, isFound) => {
  const { open } = await withLoss();
  expect((await open(changes)).read().loss).toEqual(isFound ? loss : null);
});

it('tells equal addresses behind two tunnels apart, unless one connection has changed its tunnel', async () => {
  const { open } = await withLoss({ servers: 'zk-1:2181', ssh: 'ssh://ops@east' });
  const lossOf = async (changes: Partial<ConnectionView>) => (await open(changes)).read().loss;
  expect(await lossOf({ id: 'd', ssh: 'ssh://root@east' })).toEqual(loss);
  expect(await lossOf({ id: 'd', ssh: 'ssh://ops@west' })).toBeNull();
  expect(await lossOf({ ssh: 'ssh://ops@west' })).toEqual(loss);
});

it('follows the server list to the earlier record of the same connection only', async () => {
  const { open } = await withLoss();
  const follow = async (changes: Partial<ConnectionView>, list: readonly string[]) => {
    const record = await open(changes);
    return [record.followServerList(list), record.read().loss];
  };
  expect(await follow({ servers: '127.0.0.1:7' }, ['other:2888'])).toEqual([false, null]);
  expect(await follow({ servers: '127.0.0.1:8', id: 'd' }, serverList)).toEqual([false, null]);
  expect(await follow({ servers: '127.0.0.1:9' }, serverList)).toEqual([true, loss]);
  expect((await open({ servers: '127.0.0.1:9' })).read().loss).toEqual(loss);
});

it('keeps the first loss, unless it was a restore, and shares its acceptance with other processes', async () => {
  const { record, open } = await withLoss();
  const other = await open();
  const later = lossAfter(observationAt('0x100000003', 300_000));
  other.addLoss(later, null);
  expect(record.read().loss).toEqual(loss);
  other.acceptLoss();
  expect(record.read()).toMatchObject({ loss: null, accepted: { before: loss.before } });
  record.addLoss(lossAfter(loss.before, true), null);
  record.addLoss(later, null);
  expect(other.read().loss).toEqual(later);
});

it('keeps the last observation of each epoch, and saves a delayed one when it is flushed', async () => {
  const { record, open } = await withLoss();
  for (const zxid of ['0x100000001', '0x100000002', '0x200000001', '0x200000002'])
    record.advance(observationAt(zxid));
  record.flush();
  expect((await open()).read()).toMatchObject({
    earlier: [{ zxid: '0x100000002' }],
    latest: { zxid: '0x200000002' },
  });
});

it('reports an unreadable file, and does not replace it', async () => {
  const { open, folder } = await withLoss();
  const file = join(folder, String(readdirSync(folder)));
  writeFileSync(file, '{');
  const record = await open();
  record.update({ latest: observationAt('0x100000001') });
  expect([String(record.problem), readFileSync(file, 'utf8')]).toEqual([expect.stringContaining(file), '{']);
});
