// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import {
  collected,
  epochs,
  outline,
  serving,
} from '#features/production/outage/diagnosis/testing/collected.ts';
import { diagnoseFiles, writeEvidence } from '#features/production/outage/diagnosis/testing/outages.ts';
import type { Files } from '#features/shared/copies/testing/recording.ts';
import { create, first, log, second, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { deleted, txn } from '#zookeeper-files/format/testing/txn-bytes.ts';

const numbers = Array.from({ length: 30 }, (_, index) => index + 2);
const oldest = create(first + 1, 1);
const opened = txn(first + 32, opcodes.createSession, (writer) => writer.writeInt32(30_000), {
  timeMs: first + 32,
});
const creations = numbers.map((number) => create(first + number, number));
/** The deletions of one session, which the transaction before them has opened. */
const deletions = (pauseMs = 1) =>
  numbers.map((number) =>
    txn(first + 31 + number, opcodes.delete, deleted(`/n${first + number}`), {
      timeMs: first + 40 + number * pauseMs,
    }),
  );
const next = create(second + 1, 32);
const disk = (epoch: number, ...rest: Uint8Array[]): Files => ({
  ...snapshot(0),
  ...log(oldest, ...creations, ...rest),
  ...epochs(String(epoch), String(epoch)),
});
const crashed = { files: disk(1, opened, ...deletions()) };
const later = create(second + 2, 33);
const purged = {
  ...snapshot(second + 2, oldest, ...creations, opened, next, later),
  ...log(later),
  ...epochs('2', '2'),
};

describe.each([
  ['has written since', disk(2, opened, next)],
  ['has logged nothing since', disk(2, opened)],
  ['has purged its logs', purged],
])('pipelined deletions of a crashed leader, if the next one %s', (_name, files) => {
  it('need only a start, and the verdict says where they are saved', async () => {
    const before = collected([...serving(files), crashed]);
    expect(outline(await diagnoseFiles(before))).toBe('repair: start3 verify');
    const after = collected([...serving(files), { files, mode: 'follower' }]);
    const { verification, plan } = await diagnoseFiles(after, { verify: [writeEvidence(before)] });
    expect([String(verification), plan]).toEqual([
      expect.stringMatching(/^Verified.* 30 transactions .* saved in .*zk-3/),
      null,
    ]);
  });

  it('are not revived after all servers have stopped', async () => {
    expect(outline(await diagnoseFiles(collected([crashed, { files }, { files }])))).toBe(
      'repair: start2 start3 start1 verify',
    );
  });
});

describe('deletions that the quorum lacks', () => {
  const onlySnapshot = { ...snapshot(first + 32, oldest, ...creations, opened), ...epochs('2', '2') };
  const slow = collected([
    ...serving(disk(2, opened, next)),
    { files: disk(1, opened, ...deletions(3_000)) },
  ]);
  const committed = collected([...serving(disk(2, next)), crashed]);

  it.each([
    ['their session was committed', committed, 'import discard'],
    [
      'their session was committed and the quorum is idle',
      collected([...serving(disk(2)), crashed]),
      'import restore discard',
    ],
    ['their leader outlasted its limits', slow, 'import discard'],
    [
      'the quorum has lost its logs',
      collected([...serving({ ...onlySnapshot, ...log(next) }), crashed]),
      'import discard',
    ],
    [
      'an idle quorum has lost its logs',
      collected([...serving(onlySnapshot), crashed]),
      'import restore discard',
    ],
  ])('need a choice if %s', async (_name, evidence, kinds) => {
    const diagnosis = await diagnoseFiles(evidence);
    expect([outline(diagnosis), diagnosis.plan?.choices?.map(({ kind }) => kind).join(' ')]).toEqual([
      'blocked: diagnose',
      kinds,
    ]);
  });

  it('need no choice if `syncLimit` lets a leader propose for that long', async () => {
    const config = `${slow['zk-3/conf/zoo.cfg']}tickTime=2000\ninitLimit=10\nsyncLimit=100\n`;
    expect(outline(await diagnoseFiles({ ...slow, 'zk-3/conf/zoo.cfg': config }))).toBe(
      'repair: start3 verify',
    );
  });

  it.each(['3', 'zk-3', 'B'])(
    'are restored with the survivor %s, without a question after the stop',
    async (survivor) => {
      const { plan } = await diagnoseFiles(committed, { survivor });
      const stop = await diagnoseFiles(committed, { survivor, confirm: [plan?.confirm ?? ''] });
      const confirm = stop.plan?.steps.at(-1)?.command?.match(/(?<=--confirm )\S+/g) ?? [];
      const files = disk(2, next, later);
      const options = { survivor, confirm, verify: [writeEvidence(committed)] };
      expect(outline(await diagnoseFiles(collected([{ files }, { files }, crashed]), options))).toMatch(
        /^repair: .*install1/,
      );
    },
  );

  it('stay out of the tree if the person chooses so, also in the verification', async () => {
    const { plan } = await diagnoseFiles(committed);
    expect(String(plan?.summary)).toContain('deletes these znodes (30)');
    const chosen = await diagnoseFiles(committed, { confirm: [plan?.choices?.[1]?.id ?? ''] });
    expect(outline(chosen)).toBe('repair: export stop3 clear3 start3 verify');
    const confirm = chosen.plan?.steps.at(-1)?.command?.match(/(?<=--confirm )\S+/g) ?? [];
    const after = collected([...serving(disk(2, next)), { files: disk(2, next), mode: 'follower' }]);
    const verify = [writeEvidence(committed)];
    expect((await diagnoseFiles(after, { verify })).isVerified).toBe(false);
    expect(String((await diagnoseFiles(after, { verify, confirm })).verification)).toMatch(
      /^Verified.*Znodes that had been deleted.*saved in .*zk-3/,
    );
  });
});

describe('the last transactions of a leader, if a voter may have lost them', () => {
  const elected = disk(2, opened, next);
  const state = [oldest, ...creations, opened];
  const upTo = (count: number) => [oldest, ...creations.slice(0, count)];
  const withFollower = (files: Files) =>
    collected([{ files: elected, mode: 'leader' }, { files, mode: 'follower' }, crashed]);
  const withSetting = (evidence: ReturnType<typeof collected>, file: string, line: string) => ({
    ...evidence,
    [file]: `${evidence[file]}${line}\n`,
  });
  const torn = Buffer.concat([...Object.values(log(oldest, ...creations.slice(0, 9))), Buffer.alloc(9, 1)]);
  const newDisk = { ...snapshot(0), ...snapshot(first + 32, ...state), ...log(next), ...epochs('2', '2') };
  const laterDisk = { ...snapshot(second + 1, ...state, next), ...epochs('2', '2') };

  it.each([
    ['`forceSync=no`', withSetting(withFollower(elected), 'zk-2/conf/zoo.cfg', 'forceSync=no')],
    [
      'that flag of the JVM',
      withSetting(withFollower(elected), 'zk-2/result.txt', 'jvmFlags=-Dzookeeper.forceSync=no'),
    ],
    ['a new disk', withFollower(newDisk)],
    ['a new disk since the election', withFollower(laterDisk)],
    [
      'a new `dataLogDir`',
      withFollower({
        ...snapshot(first + 5, ...upTo(4)),
        ...snapshot(first + 10, ...upTo(9)),
        ...log(create(first + 11, 11), ...creations.slice(10), opened, next),
        ...epochs('2', '2'),
      }),
    ],
    [
      'a log that was cut',
      withFollower({
        ...snapshot(0),
        'log.100000001': torn,
        ...log(create(first + 11, 11), ...creations.slice(10), opened, next),
        ...epochs('2', '2'),
      }),
    ],
  ])('need a choice before the start, with %s', async (_name, evidence) => {
    const diagnosis = await diagnoseFiles(evidence);
    expect(outline(diagnosis)).toBe('blocked: diagnose');
    expect(String(diagnosis.plan?.summary)).toContain('deletes these znodes (30)');
  });

  it('need a choice if the quorum has logged nothing since', async () => {
    const idle = collected([...serving(disk(2, opened)), crashed]);
    expect(outline(await diagnoseFiles(withSetting(idle, 'zk-2/conf/zoo.cfg', 'forceSync=no')))).toBe(
      'blocked: diagnose',
    );
  });

  it('need a choice also after the old leader has rejoined', async () => {
    const rejoined = { files: { ...crashed.files, ...laterDisk }, mode: 'follower' } as const;
    const evidence = collected([
      { files: elected, mode: 'leader' },
      { files: laterDisk, mode: 'follower' },
      rejoined,
    ]);
    const { isVerified, plan } = await diagnoseFiles(evidence, { verify: [writeEvidence(evidence)] });
    expect([isVerified, plan?.choices?.map(({ kind }) => kind)]).toEqual([false, ['import', 'discard']]);
  });

  it('need the files of every voter', async () => {
    const evidence = collected([{ files: elected, mode: 'leader' }, { mode: 'follower' }, crashed]);
    const withoutData = { ...evidence, 'zk-2/result.txt': '# muster collect\nprocess=running\n' };
    expect(outline(await diagnoseFiles(withoutData))).toBe('evidence: diagnose');
  });

  it('need no choice if the other voters are a majority without them', async () => {
    const follower = { files: elected, mode: 'follower' } as const;
    const five = collected([...serving(elected), crashed, follower, { ...follower, files: newDisk }]);
    const diagnosis = await diagnoseFiles(five);
    expect(outline(diagnosis)).toBe('repair: start3 verify');
    expect(String(diagnosis.plan?.summary)).not.toContain('every committed transaction');
  });

  it('are not questioned again after the repair has moved the files of a voter aside', async () => {
    const after = collected([
      { files: elected, mode: 'leader' },
      { files: laterDisk, mode: 'follower' },
      { files: laterDisk, mode: 'follower' },
    ]);
    const verify = [writeEvidence(withFollower(elected))];
    expect((await diagnoseFiles(after, { verify })).isVerified).toBe(true);
  });
});

describe('a quorum with a lower epoch and more writes of its own', () => {
  const fifth = 5 * first;
  const ahead = { files: disk(5, opened, create(fifth + 1, 32)) };
  const own = [0, 1, 2, 3].map((index) => create(second + 2 + index, 33 + index));
  const stale = disk(2, opened, next, ...own);
  const evidence = collected([...serving(stale), ahead]);

  it('is replaced by the history of the refused clients, also after the stop', async () => {
    const { plan } = await diagnoseFiles(evidence);
    expect(plan?.choices?.map(({ kind }) => kind)).toEqual(['restore', 'import', 'discard']);
    const stop = await diagnoseFiles(evidence, { confirm: [plan?.confirm ?? ''] });
    const confirm = stop.plan?.steps.at(-1)?.command?.match(/(?<=--confirm )\S+/g) ?? [];
    const stopped = collected([{ files: stale }, { files: stale }, ahead]);
    const restore = await diagnoseFiles(stopped, { confirm, verify: [writeEvidence(evidence)] });
    expect(outline(restore)).toMatch(/^repair: .*install1.*import/);
    expect(String(restore.plan?.summary)).toContain('creates these znodes (5)');
  });

  it('is verified with a warning about those clients', async () => {
    const { plan } = await diagnoseFiles(evidence);
    const discard = await diagnoseFiles(evidence, { confirm: [plan?.choices?.at(-1)?.id ?? ''] });
    const confirm = discard.plan?.steps.at(-1)?.command?.match(/(?<=--confirm )\S+/g) ?? [];
    const after = collected([...serving(stale), { files: stale, mode: 'follower' }]);
    const { verification } = await diagnoseFiles(after, { confirm, verify: [writeEvidence(evidence)] });
    expect(String(verification)).toMatch(/^Verified.*Znodes of an earlier.*0x500000001.*restart the clients/);
  });
});

it('takes a snapshot from an idle leader to include the transactions that leave no stamp', async () => {
  const checked = txn(
    first + 32,
    opcodes.check,
    (writer) => {
      writer.writeBuffer(Buffer.from('/'));
      writer.writeInt32(-1);
    },
    { timeMs: first + 32 },
  );
  const synchronized = { ...snapshot(second, oldest, ...creations), ...epochs('2', '2') };
  const files = collected([...serving(disk(2, checked)), { files: synchronized, mode: 'follower' }]);
  expect((await diagnoseFiles(files, { verify: [writeEvidence(files)] })).isVerified).toBe(true);
});

describe('a former leader that has joined before the new one has logged a transaction', () => {
  const proposal = create(first + 32, 32);
  const received = snapshot(second, oldest, ...creations);
  const emptied = { ...received, ...epochs('2', '2') };

  it.each([
    ['has received a snapshot without its last transaction', disk(2), received, true],
    [
      'has that transaction in its snapshot',
      disk(2),
      snapshot(second, oldest, ...creations, proposal),
      false,
    ],
    ['has received no snapshot', disk(2), {}, false],
    ['has received that snapshot after a voter has lost its disk', emptied, received, false],
  ])('is judged by its tree if it %s', async (_, voter, files, isVerified) => {
    const evidence = collected([
      { files: voter, mode: 'follower' },
      { files: disk(2), mode: 'leader' },
      { files: { ...disk(2, proposal), ...files }, mode: 'follower' },
    ]);
    const diagnosis = await diagnoseFiles(evidence, { verify: [writeEvidence(evidence)] });
    expect([diagnosis.isVerified, diagnosis.plan === null]).toEqual([isVerified, isVerified]);
  });
});
