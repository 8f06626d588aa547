// @module-tag slow-file
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { CopiesSelection } from '#api/outage/data-copies.ts';
import { Adler32 } from '#base/adler32.ts';
import { hex, zxid } from '#base/ids.ts';
import { exportSnapshot } from '#engine/store/snapshot-file/export-snapshot.ts';
import { toLoadedTree } from '#features/shared/tree-files/worker/load-tree.ts';
import { saveTree } from '#features/shared/tree-files/worker/stored-tree.ts';
import type { Txn } from '#zookeeper-files/format/txn.ts';
import { replayTxn } from '#zookeeper-files/format/txn-replay.ts';
import { emptyTree } from '#zookeeper-files/tree/server-tree.ts';
import { compareCopies, latestState } from './compare-copies.ts';
import { scanPaths } from './scan-copies.ts';
import { checkSeeds, replayAll } from './testing/check-recovery.ts';
import {
  filesNamed,
  type LoggedRecord,
  recordsOf,
  transactionsOf,
  zxidOfFile,
} from './testing/damage-copies.ts';
import { type Files, flatten, storedRecording, writeFiles, writeServers } from './testing/recording.ts';

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'muster-copies-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

async function comparePaths(paths: readonly string[], selection: Partial<CopiesSelection> = {}) {
  const scan = await scanPaths(paths, { temporaryFolder: temporaryFolder() });
  const { view, tree } = await compareCopies(scan, { ...latestState, ...selection });
  return {
    ...view,
    tree: flatten(tree.imported),
    relations: view.histories.map(({ relation }) => relation).sort(),
  };
}

const compare = (servers: readonly (Files | undefined)[], selection?: Partial<CopiesSelection>) =>
  comparePaths([writeServers(temporaryFolder(), servers)], selection);

const only = (files: Files = {}, isKept: (name: string) => boolean): Files =>
  Object.fromEntries(Object.entries(files).filter(([name]) => isKept(name)));
const withFirstSnapshot = (files?: Files) => only(files, (name) => !/^snapshot\.[1-9]/.test(name));
const withoutSnapshots = (files?: Files) => only(files, (name) => !name.startsWith('snapshot'));

/** Returns the files as after `autopurge`, but with only one snapshot. */
function purged(files?: Files): Files {
  const snapshot = zxidOfFile(filesNamed(files, 'snapshot').at(-1)?.[0] ?? '');
  const [first = ''] = filesNamed(files, 'log').findLast(([name]) => zxidOfFile(name) <= snapshot) ?? [];
  return only(files, (name) => !(zxidOfFile(name) < (name.startsWith('log') ? zxidOfFile(first) : snapshot)));
}

/** A log that holds only the last transactions of a server. */
function lastRecords(files: Files | undefined, count: number): Files {
  const logs = filesNamed(files, 'log').map(([, log]) => log);
  const header = logs.slice(0, 1).map((log) => log.subarray(0, recordsOf(log)[0]?.offset));
  const records = logs.flatMap((log) =>
    recordsOf(log).map(({ offset, end }) => log.subarray(offset, end + 1)),
  );
  const name = `log.${transactionsOf(files).at(-count)?.zxid.toString(16)}`;
  return { [name]: Buffer.concat([...header, ...records.slice(-count), Buffer.alloc(4_096)]) };
}

function edited(files: Files, { zxid: id }: Txn, edit: (log: Buffer, record: LoggedRecord) => void): Files {
  const logs = filesNamed(files, 'log').map(([name, original]) => {
    const log = Buffer.from(original);
    for (const record of recordsOf(original)) if (record.txn.zxid === id) edit(log, record);
    return [name, log];
  });
  return { ...files, ...Object.fromEntries(logs) };
}

describe.each(['3.4.14', '3.9.3'] as const)('copies from ZooKeeper %s', { tags: ['slow'] }, (version) => {
  const recording = storedRecording(version);
  const { stages, tree } = recording;
  const history = transactionsOf(stages.final[0]);
  const write = history.findLast(
    ({ change }) => change.kind === 'setData' && change.path === '/first',
  ) as Txn;
  const corrupt = (log: Buffer, { offset }: LoggedRecord) => log.write('X', log.indexOf('first ', offset));

  it('hold every transaction that seeded damage leaves, or report the loss', async () => {
    const { complete, lossReported, diverged } = await checkSeeds(
      recording,
      Number(process.env['TEST_SEED']),
      10,
    );
    expect([...complete, ...lossReported, ...diverged]).not.toEqual([]);
  });

  it('give the tree that the clients read', async () => {
    const result = await compare(stages.final);
    expect(result.tree).toEqual(tree);
    expect(result.plan).toMatchObject({
      isComplete: true,
      sessions: 'kept',
      digest: version === '3.4.14' ? 'absent' : 'matches',
    });
  });

  it('use a preloaded tree for one replay only', async () => {
    const folder = writeServers(temporaryFolder(), [stages.final[0], stages.final[0]]);
    const scan = await scanPaths([folder], { temporaryFolder: temporaryFolder(), needsLatestTree: true });
    const [preloaded] = await Promise.all(scan.preloaded.values());
    const [first, second] = [await compareCopies(scan, latestState), await compareCopies(scan, latestState)];
    expect([first, second].map((it) => flatten(it.tree.imported))).toEqual([tree, tree]);
    expect([first, second].map((it) => it.tree.imported === preloaded)).toEqual([true, false]);
  });

  it.each(['currentEpoch', 'acceptedEpoch'])('are damaged if a low %s prevents the start', async (file) => {
    const [one, ...others] = stages.final;
    expect(await compare([{ ...one, [file]: Buffer.from('0') }, ...others])).toMatchObject({
      copies: [{ state: 'damaged', damage: [{ file }] }, { state: 'intact' }, { state: 'intact' }],
      plan: { isComplete: true },
    });
  });

  it('drop a tail only if a majority shows that it was never committed', async () => {
    const [one, two] = stages.final;
    expect(await compare([one, two, stages.crashed[2]])).toMatchObject({
      relations: ['main', 'uncommitted'],
      plan: { isComplete: true },
    });
    expect(await compare([one, undefined, stages.crashed[2]])).toMatchObject({
      relations: ['main', 'unknown'],
      plan: null,
    });
    expect((await compare(stages.crashed)).tree).toHaveProperty('/uncommitted-3');
  });

  it.each(['staleMajority', 'emptyMajority'] as const)(
    'need a survivor after %s, also once the logs are purged',
    async (stage) => {
      for (const prepare of [(files?: Files) => files, purged]) {
        const servers = [...stages[stage], stages.crashed[0]].map(prepare);
        expect(await compare(servers)).toMatchObject({ relations: ['diverged', 'main'], plan: null });
        const kept = await compare(servers, { survivor: '3' });
        expect(kept.tree).toEqual(replayAll(transactionsOf(stages.crashed[0])));
        expect(kept.plan).toMatchObject({ isComplete: false, sessions: 'closed' });
        expect(kept.plan?.missing.at(-1)?.entries.at(-1)).toMatchObject({ path: '/shared' });
      }
    },
  );

  describe.each([
    ['corrupt', (log: Buffer, { end }: LoggedRecord) => log.writeUInt8(log.readUInt8(end - 1) ^ 1, end - 1)],
    ['incomplete', (log: Buffer, { offset }: LoggedRecord) => log.fill(0, offset + 20)],
  ])('if the last record before an epoch is %s', (_kind, damage) => {
    const shared = transactionsOf(stages.early[0]).at(-1) as Txn;

    it('do not apply the writes of a stale server to newer data', async () => {
      const servers = [edited(withoutSnapshots(stages.staleMajority[0]), shared, damage), stages.crashed[1]];
      expect(await compare(servers)).toMatchObject({ relations: ['diverged', 'main'], plan: null });
      const kept = await compare(servers, { survivor: 'zk2' });
      expect(kept.tree).toEqual(replayAll(transactionsOf(stages.crashed[1])));
    });

    it('take the rest of the previous epoch from another copy of the same history', async () => {
      const isLost = (name: string) => zxidOfFile(name) > shared.zxid && zxidOfFile(name) < 2 ** 33;
      const logs = only(withoutSnapshots(stages.final[0]), (name) => !isLost(name));
      const truncated = edited(logs, shared, (log, record) => damage(log.fill(0, record.end + 1), record));
      expect(await compare([truncated, stages.crashed[1]])).toMatchObject({ relations: ['main'], tree });
    });
  });

  it.each([0, 100])(
    'name the zxid that excludes an unconnected epoch without its first %i records',
    async (lost) => {
      const epoch = transactionsOf(stages.staleMajority[0]).filter((txn) => txn.zxid > 2 ** 33);
      const servers = [lastRecords(stages.staleMajority[0], epoch.length - lost), stages.crashed[1]];
      const committed = transactionsOf(stages.crashed[1]);
      const first = epoch[0]?.zxid ?? 0;
      expect(String((await compare(servers)).plan?.warnings)).toContain(`stops before ${hex(first)}`);
      const limit = { at: { kind: 'zxid', zxid: String(first) }, isInclusive: false } as const;
      expect((await compare(servers, { limit })).tree).toEqual(replayAll(committed));
    },
  );

  it('report a log fragment only if a later snapshot lacks its writes', async () => {
    const fragment = lastRecords(stages.crashed[1], 5);
    const stale = await compare([purged(stages.staleMajority[0]), fragment]);
    expect(stale).toMatchObject({ relations: ['main', 'unknown'], plan: null });
    const current = await compare([purged(stages.final[0]), fragment]);
    expect(current).toMatchObject({ relations: ['main'], tree });
  });

  it('do not classify a tail as uncommitted if its first transactions are unreadable', async () => {
    const result = await compare([...stages.staleMajority, lastRecords(stages.crashed[2], 5)]);
    expect(result).toMatchObject({ relations: ['main', 'unknown'], plan: null });
  });

  it('recognize a stale copy that ends before the oldest log of the others', async () => {
    const result = await compare([purged(stages.final[0]), stages.early[1]]);
    expect(result).toMatchObject({
      tree,
      plan: { isComplete: true },
      copies: [{ isNewest: true }, { isNewest: false }],
    });
  });

  it('list a record that is corrupt everywhere, and keep the later ones', async () => {
    const result = await compare([edited(withoutSnapshots(stages.final[0]), write, corrupt)]);
    expect(result.plan?.missing).toMatchObject([
      { from: String(write.zxid), count: 1, entries: [{ path: '/first' }] },
    ]);
    expect(result.tree).toEqual(replayAll(history.filter((txn) => txn !== write)));
  });

  it('need a digest to be complete if the last transaction of the snapshot is corrupt', async () => {
    const files = stages.final[0] ?? {};
    const last = zxidOfFile(filesNamed(files, 'snapshot').at(-1)?.[0] ?? '');
    const txn = history.find(({ zxid: id }) => id === last) as Txn;
    const damaged = edited(files, txn, (log, { end }) => log.writeUInt8(log.readUInt8(end - 1) ^ 1, end - 1));
    expect((await compare([damaged])).plan?.isComplete).toBe(version !== '3.4.14');
    expect((await compare([damaged, stages.final[1]])).plan?.isComplete).toBe(true);
  });

  it('do not trust a corrupt record whose checksum was corrected', async () => {
    const intact = withoutSnapshots(stages.final[0]);
    const patched = edited(intact, write, (log, record) => {
      corrupt(log, record);
      const checksum = new Adler32();
      checksum.push(log.subarray(record.offset + 12, record.end));
      log.writeUInt32BE(checksum.value, record.offset + 4);
    });
    const servers = [patched, patched, intact];
    expect(await compare(servers)).toMatchObject(
      version === '3.4.14' ? { plan: null } : { tree, plan: { isComplete: true } },
    );
    expect((await compare(servers, { survivor: 'zk3' })).tree).toEqual(tree);
  });

  it('do not trust the snapshot of a server that skipped a transaction', async () => {
    const imported = emptyTree();
    for (const txn of history) if (txn !== write) replayTxn(imported, txn);
    const last = zxid(history.at(-1)?.zxid ?? 0);
    const file = `snapshot.${last.toString(16)}`;
    const snapshot = Buffer.concat([
      ...exportSnapshot(imported.beginImage, { zxid: last, toOriginalId: imported.toOriginalId }),
    ]);
    const result = await compare([stages.final[0], { ...stages.final[1], [file]: snapshot }]);
    expect(result).toMatchObject({ tree, copies: [{ damage: [] }, { damage: [{ file }] }] });
  });

  it('give the state at a zxid or a time', async () => {
    for (const { zxid: id, timeMs } of history.filter((_, index) => index % 150 === 20)) {
      const before = await compare(stages.final, {
        limit: { at: { kind: 'zxid', zxid: String(id) }, isInclusive: false },
      });
      expect(before.tree).toEqual(replayAll(history.filter((txn) => txn.zxid < id)));
      expect(before.plan?.missing[0]).toMatchObject({ reason: 'afterLimit', from: String(id) });
      const upTo = await compare(stages.final, {
        limit: { at: { kind: 'time', timeMs }, isInclusive: true },
      });
      expect(upTo.tree).toEqual(replayAll(history.filter((txn) => txn.timeMs <= timeMs)));
    }
    const limit = { at: { kind: 'zxid', zxid: String(write.zxid) }, isInclusive: true } as const;
    await expect(compare([purged(stages.final[0])], { limit })).rejects.toThrow('The earliest state');
  });

  it('continue a backup with the later logs', async () => {
    const imported = emptyTree();
    for (const txn of history) if (txn.zxid <= write.zxid) replayTxn(imported, txn);
    const backup = join(temporaryFolder(), 'backup.gz');
    const occasion = { takenAtMs: 0, ensemble: 'test', cluster: null, why: 'asked' } as const;
    await saveTree(backup, { ...toLoadedTree(imported, write.zxid), occasion });
    const logs = writeServers(temporaryFolder(), [edited(withoutSnapshots(stages.final[0]), write, corrupt)]);
    expect(await comparePaths([backup, logs])).toMatchObject({ tree, plan: { isComplete: true } });
    expect((await comparePaths([backup])).plan).toMatchObject({
      zxid: String(write.zxid),
      sessions: 'closed',
    });
  });
});

describe('the input of a recovery', () => {
  const { stages, tree } = storedRecording('3.9.3');
  const isLog = (name: string) => name.startsWith('log');

  it.each([
    ['zkN/data/version-2', 'zkN/datalog/version-2'],
    ['data/zkN/version-2', 'logs/zkN/version-2'],
    ['zkN/mnt/disk7/version-2', 'zkN/mnt/disk8'],
  ])('pairs %s with %s', async (data, logs) => {
    const folder = temporaryFolder();
    for (const [index, files] of stages.final.entries()) {
      writeFiles(
        join(folder, data.replace('N', `${index + 1}`)),
        only(files, (name) => !isLog(name)),
      );
      writeFiles(join(folder, logs.replace('N', `${index + 1}`)), only(files, isLog));
    }
    const copies = ['zk1', 'zk2', 'zk3'].map((name) => ({
      name,
      state: 'intact',
      folders: [expect.any(String), expect.stringContaining(name)],
    }));
    expect(await comparePaths([folder])).toMatchObject({ tree, copies });
  });

  it('is not complete without the logs', async () => {
    const { plan } = await compare([only(stages.final[0], (name) => !isLog(name))]);
    expect(String(plan?.warnings)).toContain('dataLogDir');
  });

  it('may be an archive, and is not complete if that is truncated', { tags: ['posix'] }, async () => {
    const archive = join(temporaryFolder(), 'all.tar.gz');
    execFileSync('tar', ['-czf', archive, '-C', writeServers(temporaryFolder(), stages.final), '.']);
    expect(await comparePaths([archive])).toMatchObject({
      tree,
      plan: { isComplete: true },
      copies: { length: 3 },
    });
    writeFileSync(archive, readFileSync(archive).subarray(0, -2_000));
    expect(String((await comparePaths([archive], { survivor: 'A' })).plan?.warnings)).toContain(
      'could not be read',
    );
  });

  it('is refused if it is too large, missing or something else', async () => {
    const folder = writeServers(temporaryFolder(), [{ 'snapshot.1': Buffer.from('ZKSN') }]);
    await expect(comparePaths([folder])).rejects.toThrow('no readable snapshot');
    truncateSync(join(folder, 'zk1/version-2/snapshot.1'), 2 ** 31 + 1);
    vi.stubEnv('MUSTER_TREE_MEMORY_MIB', '1024');
    onTestFinished(() => void vi.unstubAllEnvs());
    await expect(comparePaths([folder])).rejects.toThrow(/snapshot\.1 needs 2.0 GiB .* limit is 1.0 GiB/);
    await expect(comparePaths([join(folder, 'zk2')])).rejects.toThrow('does not exist');
    await expect(comparePaths([import.meta.filename])).rejects.toThrow('is not a ZooKeeper data file');
  });
});

it('does not fill a gap with the transactions of another history that used the same zxids', async () => {
  // One copy lacks exactly the zxids that a stale majority reused.
  const seed = 1_735_464_035;
  expect(await checkSeeds(storedRecording('3.5.9'), seed, 1)).toMatchObject({ diverged: [seed] });
});

it('reports a log fragment of another history whose zxids a snapshot covers', async () => {
  const seed = 502_845_646;
  expect(await checkSeeds(storedRecording('3.4.14'), seed, 1)).toMatchObject({ diverged: [seed] });
});

it.each([
  ['3.5.9', 'absent'],
  ['3.9.3', 'matches'],
] as const)(
  'takes the end of an epoch from a %s follower, without the uncommitted proposals of the leader',
  async (version, digest) => {
    const { stages, tree } = storedRecording(version);
    const [lost] = filesNamed(stages.final[0], 'log').findLast(([name]) => zxidOfFile(name) < 2 ** 33) ?? [];
    const servers = [only(stages.final[0], (name) => name !== lost), stages.crashed[1], stages.crashed[2]];
    const result = await compare(servers.map(withFirstSnapshot), { survivor: 'zk1' });
    expect(result.plan?.digest).toBe(digest);
    expect(result.tree).toEqual(tree);
  },
);

it('fills a gap from a copy that diverged only after it', async () => {
  const { stages, tree } = storedRecording('3.9.3');
  const shared = transactionsOf(stages.early[1]).at(-1)?.zxid ?? 0;
  const [lost] = filesNamed(stages.final[1], 'log').findLast(([name]) => zxidOfFile(name) <= shared) ?? [];
  const servers = [stages.staleMajority[0], only(stages.final[1], (name) => name !== lost)];
  const result = await compare(servers.map(withFirstSnapshot), { survivor: 'zk2' });
  expect(result).toMatchObject({ relations: ['diverged', 'main'], plan: { digest: 'matches' } });
  expect(result.tree).toEqual(tree);
});

it('warns of an epoch whose last log was deleted, also if a later transaction is missing', async () => {
  const [server] = storedRecording('3.9.3').stages.final;
  const lost = transactionsOf(server).at(-20) as Txn;
  const files = edited(withFirstSnapshot(server), lost, (log, { offset }) =>
    log.fill(0xff, offset + 4, offset + 8),
  );
  const [last] = filesNamed(files, 'log').findLast(([name]) => name.startsWith('log.1')) ?? [];
  const { plan } = await compare([only(files, (name) => name !== last)]);
  expect(plan?.missing).toContainEqual(expect.objectContaining({ from: String(lost.zxid) }));
  expect(plan?.warningDetails.map(({ kind }) => kind)).toContain('epochEndUnknown');
});
