import { assert, expect, it } from 'vitest';
import { examinePaths } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import { collected } from '../testing/collected.ts';
import { writeEvidence } from '../testing/outages.ts';
import { diagnoseStart } from './failed-start.ts';
import { isLoggedIn } from './frequent-warnings.ts';

const entry = (id: number, level: string, thread: string, text: string) =>
  `2026-03-01 10:00:00,000 [myid:${id}] - ${level} [${thread}[myid=${id}]:Some@1] - ${text}\n`;
const closed = entry(
  1,
  'WARN ',
  'NIOWorkerThread-1',
  'Close of session 0x0\njava.io.IOException: ZooKeeperServer not running',
);
const slow = entry(3, 'WARN ', 'QuorumPeer', 'An old complaint, number 1');
const attempt =
  entry(1, 'WARN ', 'QuorumPeer', 'A future release declines peer 3') +
  entry(1, 'ERROR', 'QuorumPeer', 'The thread has ended');
const refusal = entry(
  3,
  'ERROR',
  'LearnerHandler',
  'Unexpected exception\njava.io.IOException: The learner is unwelcome',
);

const farewell = entry(3, 'WARN ', 'LearnerHandler', 'The connection has ended');

async function examine(end = '') {
  const files = collected([{}, { mode: 'follower' }, { mode: 'leader' }]);
  const examined = await examinePaths(
    [
      writeEvidence({
        ...files,
        'zk-1/srvr.txt': 'This ZooKeeper instance is not currently serving requests\n',
        'zk-1/logs/zookeeper.log':
          entry(1, 'WARN ', 'main', 'Logged once') + attempt.repeat(5) + closed.repeat(40),
        'zk-3/logs/zookeeper.log': slow.repeat(9) + farewell + (refusal + farewell).repeat(5) + end,
      }),
    ],
    {},
  );
  assert(examined.ok);
  return examined.value;
}

it('quotes the most frequent new warning of a server and of its leader, without a rule for either', async () => {
  const { ensemble } = await examine();
  const { warnings = [] } = diagnoseStart(
    ensemble,
    'zk-1',
    false,
    (it) => !isLoggedIn(slow.replace(' 1', ' 7'), it),
  );
  expect(warnings.map(({ server, count, message }) => [server.id, count, message])).toEqual([
    [1, 5, 'A future release declines peer 3'],
    [3, 5, 'Unexpected exception: java.io.IOException: The learner is unwelcome'],
  ]);
});

it('quotes the exception of a loop if the log ends in the middle of a pass', async () => {
  const { ensemble } = await examine(refusal);
  const { warnings = [] } = diagnoseStart(ensemble, 'zk-1', false, (it) => !isLoggedIn(slow, it));
  expect(warnings.at(-1)?.message).toContain('The learner is unwelcome');
});

it('begins the notes of a diagnosis with that warning', async () => {
  const [first] = (await examine()).diagnosis.notes;
  expect([String(first?.what), first?.evidence[0]?.text]).toEqual([
    expect.stringMatching(/most frequent warning of zk-1.* 5 times/),
    expect.stringContaining('declines peer 3'),
  ]);
});

it.each([
  [3, true],
  [4, false],
])('blames the network for the unreachable peer %i only if the files list it', async (peer, isBlamed) => {
  const timeout = `Cannot open channel to ${peer} at election address zk-${peer}/10.0.0.${peer}:3888\njava.net.SocketTimeoutException: Connect timed out`;
  const files = {
    ...collected([{}, {}, {}]),
    'zk-1/result.txt': '# muster collect\nprocess=running\n',
    'zk-1/srvr.txt': 'This ZooKeeper instance is not currently serving requests\n',
    'zk-1/logs/zookeeper.log': entry(1, 'WARN ', 'QuorumPeer', timeout).repeat(5),
  };
  const onlyFirst = Object.entries(files).filter(([name]) => name.startsWith('zk-1/'));
  const examined = await examinePaths([writeEvidence(Object.fromEntries(onlyFirst))], {});
  assert(examined.ok);
  const { cause } = diagnoseStart(examined.value.ensemble, 'zk-1', false);
  expect(String(cause?.what).includes('A port is blocked')).toBe(isBlamed);
});
