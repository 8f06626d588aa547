import { expect, it } from 'vitest';
import { DocumentReader } from './documents.ts';

it.each([
  ['-rw-r--r-- 1 zk zk 67108880 Mar  4 09:15 log.300000001', [{ name: 'log.300000001', isEmpty: false }]],
  ['-rw-r--r--. 1 zk 0 2025-03-04 09:15 log.1a', [{ name: 'log.1a', isEmpty: true }]],
  [
    '  12  4 -rw-r--r-- 1 zk zk 1,2K 3月 4 09:15 ./version-2/snapshot.0.gz',
    [{ name: 'snapshot.0.gz', isEmpty: false }],
  ],
  ['-rw-r--r-- 1 zk zk 0 Mar  4 09:15 zookeeper.log', []],
  ['/dev/sdb1 ext4 20G 20G 0 100% /data', [{ mount: '/data', isFull: true }]],
  ['zk_server_state\tleader', [{ mode: 'leader' }]],
])('reads the line %j', (line, documents) => {
  const reader = new DocumentReader({ file: 'output', label: '' });
  reader.addLine(line, 1);
  expect(reader.finish()).toMatchObject(documents);
});
