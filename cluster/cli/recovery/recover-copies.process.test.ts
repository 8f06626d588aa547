/** The commands that read copies of ZooKeeper's data directories, without an instance. */

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { hexId } from '#base/ids.ts';
import { repositoryRoot } from '#build/make.js';
import { storedRecording, writeServers } from '#features/shared/copies/testing/recording.ts';
import { MusterHome } from '#verify/e2e/testing/muster-process.ts';

const program = join(repositoryRoot, 'dist/node/muster.js');
const home = new MusterHome({ program });
const { stages, tree } = storedRecording('3.9.3');
const path = (name: string) => join(home.folder, name);
const final = writeServers(path('final'), stages.final);
const diverged = writeServers(path('diverged'), [...stages.staleMajority, stages.final[0]]);
afterAll(() => home.cleanUp());

async function run(...args: string[]) {
  const { code, stdout } = await home.run([...args, '--json']);
  return { code, ...JSON.parse(String(stdout)) };
}

it('writes a diverged history only with a survivor and a confirmed plan, and exports the other', async () => {
  const args = ['recover', '--from', diverged, '--out', path('kept')];
  expect(await run(...args)).toMatchObject({ code: 1, plan: null, written: null });
  args.push('--survivor', join(diverged, 'zk3'));
  const { plan, exported } = await run(...args, '--export', path('other.jsonl'));
  expect(await run(...args, '--confirm', 'other')).toMatchObject({
    error: { facts: { reason: 'planChanged' } },
  });
  expect(existsSync(path('kept'))).toBe(false);
  expect(await run(...args, '--confirm', plan.id)).toMatchObject({
    code: 1,
    written: { folder: path('kept/version-2') },
  });
  expect(String((await home.run(['get', '/shared', '--dir', path('kept')])).stdout)).toBe('end of fifth');
  expect(readFileSync(exported[0].file, 'utf8')).toContain('end of stale');
  expect(readFileSync(exported[0].file, 'utf8')).not.toContain('/first');
  expect(await run(...args)).toMatchObject({ error: { facts: { reason: 'outputExists' } } });
  expect(await run('recover', '--from', final, '--out', join(final, 'out'))).toMatchObject({
    error: { facts: { reason: 'outputInInput' } },
  });
});

it('leaves nothing behind if a write fails', { tags: ['posix'] }, () => {
  const command = [process.execPath, program, 'recover', '--from', final, '--out', path('full')];
  const { status, stderr } = spawnSync('sh', ['-c', 'ulimit -f 8; exec "$@"', 'sh', ...command], {
    encoding: 'utf8',
  });
  expect([status, stderr]).toEqual([1, expect.stringContaining('EFBIG')]);
  expect(readdirSync(path('full'))).toEqual([]);
});

it('reads and compares znodes at any point', async () => {
  const [ephemeral = ''] =
    Object.entries(tree).find(([, { ephemeralOwner }]) => ephemeralOwner !== '0') ?? [];
  expect(tree[ephemeral]).toMatchObject((await run('stat', ephemeral, '--dir', final)).stat);
  const before = ['--dir', final, '--before', hexId(tree['/shared']?.mzxid ?? '')];
  expect(await run('diff', '/', ...before)).toMatchObject({
    code: 1,
    difference: { listed: expect.arrayContaining([{ path: '/shared', what: 'changed' }]), changed: 1 },
  });
  expect(await run('diff', '/', '--dir', join(final, 'zk1'), '--dir', join(final, 'zk3'))).toMatchObject({
    code: 0,
  });
  const { children } = await run(
    'ls',
    '/',
    '--dir',
    final,
    '--up-to',
    new Date(tree['/first']?.mtimeMs ?? 0).toISOString(),
  );
  expect([children.includes('first'), children.includes('second')]).toEqual([true, false]);
  expect(await run('ls', '/', '--dir', diverged)).toMatchObject({
    error: { facts: { reason: 'survivorRequired' } },
  });
});

it('summarizes what fills the log', async () => {
  const { summary } = await run('log', '--dir', final, '--summary', '--path', '/first/box', '--recursive');
  expect(summary).toMatchObject({
    paths: [{ key: '/first/box/s-*', transactions: 12 }, {}],
    sessions: [{ transactions: 13 }],
  });
});

it('ignores no option', async () => {
  const damaged = writeServers(path('damaged'), [{ ...stages.final[0], currentEpoch: Buffer.of() }]);
  const verified = await run('wal', 'verify', '--dir', join(damaged, 'zk1'), '--dir', join(final, 'zk1'));
  expect(verified).toMatchObject({ code: 1, directories: [{ isWhole: false }, { isWhole: true }] });
  for (const args of [
    ['log', '--dir', final, '--path', '/a', '--path', '/b'],
    ['ls', '/', '--survivor', 'zk1'],
    ['ls', '/', '--connection', '127.0.0.1:1', '--before', '0x100000001'],
    ['ls', '/', '--dir', final, '--before', '2026-03-01T14:05'],
    ['export', '/', path('file'), '--connection', '127.0.0.1:1', '--before', '2026-03-01T14:05Z'],
  ])
    expect(await run(...args), args.join(' ')).toMatchObject({ code: 2 });
});

it('names an unreadable archive, and writes only after a confirmation', async () => {
  const input = writeServers(path('unread'), [stages.final[0]]);
  writeFileSync(join(input, 'zk2.tar.gz'), '');
  const recover = ['recover', '--from', input, '--out', path('accepted')];
  for (const args of [recover, ['ls', '/', '--dir', input], ['wal', 'verify', '--dir', input]]) {
    const result = await run(...args);
    expect(result.code).toBe(1);
    expect(JSON.stringify(result)).toContain('zk2.tar.gz could not be read');
  }
  const { plan, written } = await run(...recover);
  expect(written).toBeNull();
  expect((await run(...recover, '--confirm', plan.id)).written).toMatchObject({ folder: expect.any(String) });
});
