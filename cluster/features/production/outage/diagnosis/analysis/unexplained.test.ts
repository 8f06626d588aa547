import { describe, expect, it } from 'vitest';
import { failure, serverLine } from '../testing/excerpts.ts';
import { activeCauses, diagnoseFiles } from '../testing/outages.ts';

const unknown = 'java.lang.IllegalStateException: a new check';
const server = 'org.apache.zookeeper.server';

describe('an unknown error', () => {
  it.each([
    'persistence.FileTxnSnapLog.restore',
    'persistence.FileTxnLog$FileTxnIterator.next',
    'ZKDatabase.loadDataBase',
    'DataTree.processTxn',
    'quorum.Learner.syncWithLeader',
  ])('in %s gets the advice to copy and verify the data', async (frame) => {
    const diagnosis = await diagnoseFiles({ log: failure(unknown, `${server}.${frame}`) });
    expect(diagnosis).toMatchObject({ fix: { key: 'fix.unreadableData' }, plan: { isOptional: false } });
  });

  it.each(['quorum.QuorumPeer.start', 'persistence.FileTxnSnapLog.<init>'])(
    'in %s does not',
    async (frame) => {
      const { fix } = await diagnoseFiles({ log: failure(unknown, `${server}.${frame}`) });
      expect(fix).toMatchObject({ key: 'fix.unexplainedError' });
    },
  );

  it('gets that advice also if the excerpt shows no exit', async () => {
    const { notes } = await diagnoseFiles({
      log: `${unknown}\n\tat ${server}.DataTree.processTxn(A.java:1)`,
    });
    expect(notes.map(({ what }) => String(what)).join()).toContain('muster wal verify');
  });

  it('does not hide the fix of an incomplete tree', async () => {
    const { causes } = await diagnoseFiles({
      log: serverLine('First digest mismatch on txn: 7') + failure(unknown),
    });
    expect(causes).toMatchObject([
      { cause: 'unexplainedError', fix: { key: 'fix.unreadableData' } },
      { cause: 'incompleteTree', consequenceOf: null, fix: { key: 'fix.incompleteTree' } },
    ]);
  });
});

it('names the gap that a running follower reports', async () => {
  const log =
    serverLine('Peer state changed: following - broadcast', 0, 'INFO') +
    serverLine('Committed proposal cached out of order: 0x209 is not the next proposal of 0x204', 1);
  expect((await diagnoseFiles({ log })).causes).toMatchObject([
    { cause: 'corruptLog', state: 'active', fix: { key: 'fix.logGap' } },
  ]);
});

describe('an exit in the journal', () => {
  const lines = {
    started: 'systemd[1]: Started Apache ZooKeeper.',
    stopping: 'systemd[1]: Stopping Apache ZooKeeper...',
    stopped: 'zkServer.sh[77]: Stopping zookeeper ... STOPPED',
    gone: 'zkServer.sh[77]: Stopping zookeeper ... no zookeeper to stop (could not find file /d/a.pid)',
    other: 'systemd[1]: Stopping Kafka...',
    killed: 'systemd[1]: zookeeper.service: Main process exited, code=killed, status=9/KILL',
    failed: "systemd[1]: zookeeper.service: Failed with result 'signal'.",
    script: 'zkServer.sh[70]: Using config: /etc/zoo.cfg',
  };
  const journal = (names: string) =>
    `script ${names}`
      .split(' ')
      .map((name, second) => `Mar 04 09:15:1${second} zk-1 ${lines[name as keyof typeof lines]}`);

  it.each([
    'started stopping killed failed',
    'stopped killed failed',
    'killed started stopping stopped killed',
  ])('is no cause after a requested stop: %s', async (names) => {
    for (const order of [journal(names), journal(names).reverse()])
      expect((await diagnoseFiles({ log: order.join('\n') })).causes).toEqual([]);
  });

  it('is not called a failed unit after a requested stop', async () => {
    const { notes } = await diagnoseFiles({ log: journal('stopping killed failed').join('\n') });
    expect(notes).toEqual([]);
  });

  it.each(['started killed stopped', 'stopping started killed', 'other killed', 'gone killed'])(
    'is a cause otherwise: %s',
    async (names) => {
      expect(activeCauses(await diagnoseFiles({ log: journal(names).join('\n') }))).toEqual([
        'unexplainedError on null',
      ]);
    },
  );

  it('belongs to the same server as the status of its unit', async () => {
    const status = [
      '● zookeeper.service - Apache ZooKeeper',
      '  Process: 77 ExecStop=/opt/zookeeper/bin/zkServer.sh stop (code=exited, status=0/SUCCESS)',
    ];
    const { servers } = await diagnoseFiles({
      log: [...status, '', ...journal('stopping killed')].join('\n'),
    });
    expect(servers.map(({ name }) => name)).toEqual(['zk-1']);
  });
});
