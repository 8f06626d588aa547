import { expect, it } from 'vitest';
import { create, first, log, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { collected, epochs, type Server } from '../testing/collected.ts';
import { diagnoseFiles } from '../testing/outages.ts';

const files = { ...snapshot(0), ...log(create(first + 1, 1)), ...epochs('1', '1') };
const line = (second: number, text: string, level = 'INFO ') =>
  `2026-03-03 09:00:${String(second).padStart(2, '0')},000 [myid:1] - ${level} [main:QuorumPeer@1] - ${text}`;
const start = (second: number) => line(second, 'Reading configuration from: /opt/zk/conf/zoo.cfg');
const snapshotting = line(1, 'Snapshotting: 0x100000172 to /old/version-2/snapshot.100000172');
const created = line(1, 'Creating new log file: log.100000002');
const received = line(1, 'Got zxid 0x200000001 expected 0x1', 'WARN ');
const exit = (second: number) =>
  line(second, 'Severe unrecoverable error, from thread : SyncThread:1', 'ERROR');
const emptyLog = [
  line(31, 'Unable to load database on disk', 'ERROR'),
  'java.io.EOFException',
  '\tat org.apache.zookeeper.server.persistence.FileHeader.deserialize(FileHeader.java:96)',
].join('\n');
const stopped: readonly Server[] = [{ files }, { files }, { files }];
const serving = (['leader', 'follower', 'follower'] as const).map((mode) => ({ files, mode }));

async function alarmOf(lines: readonly string[], servers = stopped, options = {}) {
  const text = { 'zk-1/logs/zookeeper.log': `${[start(0), ...lines].join('\n')}\n` };
  const { plan } = await diagnoseFiles({ ...collected(servers), ...text }, options);
  return plan?.confirm ? /zxid (\w+), but the files/.exec(String(plan.summary))?.[1] : 'none';
}

it.each<[string, readonly string[], string, (readonly Server[])?]>([
  ['a snapshot', [snapshotting], '0x100000172'],
  ['a vote', [line(1, 'New election. My id = 1, proposed zxid=0x100000050')], '0x100000050'],
  ['a log that no server has', [created], '0x100000002'],
  ['a log that failed long after its creation', [created, exit(30)], '0x100000002'],
  ['a log before a failed start', [created, start(2), exit(3)], '0x100000002'],
  [
    'a log before another error',
    [created, line(2, 'Unexpected exception causing shutdown while sock still open', 'ERROR')],
    '0x100000002',
  ],
  ['a proposal that no server has', [received], '0x200000001'],
  ['a proposal that could not be written', [received, exit(2)], 'none'],
  ['a log that was never written', [created, exit(2)], 'none'],
  ['an empty log that someone has removed', [created, start(30), emptyLog], 'none'],
  [
    'a log before an empty one',
    [created, line(20, 'Creating new log file: log.100000009'), emptyLog],
    '0x100000002',
  ],
  [
    'a history before a resynchronization',
    [snapshotting, line(2, 'Getting a snapshot from leader 0x100000001')],
    'none',
  ],
  ['an earlier process of a serving server', [snapshotting, start(5)], '0x100000172', serving],
  ['what a serving process has logged since its files were copied', [snapshotting], 'none', serving],
  [
    'a refused client',
    [
      line(
        1,
        'Refusing session request for client /10.0.0.9:5 as it has seen zxid 0x100000194 our last zxid is 0x100000001 client must try another server',
      ),
    ],
    '0x100000194',
    serving,
  ],
])('judges %s', async (_, lines, expected, servers) => {
  expect(await alarmOf(lines, servers)).toBe(expected);
});

it('compares with an earlier collection, unless only a present follower had more', async () => {
  const found = (name: string) => ({ collectedZxids: new Map([[name, { zxid: first + 7, atMs: 0 }]]) });
  expect(await alarmOf([], stopped, found('zk-2'))).toBe('0x100000007');
  expect(await alarmOf([], serving, found('zk-2'))).toBe('none');
});
