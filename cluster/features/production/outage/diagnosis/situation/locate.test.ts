import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { diagnoseFiles } from '../testing/outages.ts';

const crash = `Using config: /conf/zoo.cfg
2026-03-01 14:00:00,000 [myid:1] - ERROR [main:QuorumPeer@1200] - Unable to load database on disk
java.io.IOException: CRC check failed
\tat org.apache.zookeeper.server.persistence.FileTxnLog$FileTxnIterator.next(FileTxnLog.java:782)
`;

const peer = (values: string) => ({
  'two/manifest.txt': `# muster collect\nname=two\nconfig=/conf/zoo.cfg\n${values.replaceAll(' ', '\n')}\n`,
  'two/data/myid': '2\n',
  'two/conf/zoo.cfg': `dataDir=/data\n${[1, 2, 3].map((id) => `server.${id}=zk-${id - 1}:2888:3888\n`).join('')}`,
});

it.each([
  ['docker exec -i proj-zoo1-1 sh', { 'proj-zoo1-1.log': crash, ...peer('container=docker') }, {}],
  ['docker exec -i other sh', { 'proj-zoo1-1.log': crash }, { supervisor: 'docker', names: { 1: 'other' } }],
  [
    'kubectl -n a exec -i zookeeper-0 -c',
    { 'zookeeper-0.log': crash },
    { supervisor: 'kubernetes', namespace: 'a' },
  ],
  ['exec -i zk-0 -c server', { 'zk-0.log': crash, ...peer('container=kubernetes containerName=server') }, {}],
  ['get statefulset/zk ', { 'zk-0.log': crash, ...peer('container=kubernetes') }, {}],
  ['ssh zk-1 sudo sh', { 'zk-0.log': crash, ...peer('unreadable=yes') }, {}],
] as const)('collects with %s', { tags: ['posix'] }, async (command, files, options) => {
  const { plan } = await diagnoseFiles(files, options);
  const input = plan?.steps.map((step) => step.command).join('\n');
  expect(input).toContain(command);
  expect(spawnSync('sh', ['-n'], { input, encoding: 'utf8' })).toMatchObject({ status: 0, stderr: '' });
});
