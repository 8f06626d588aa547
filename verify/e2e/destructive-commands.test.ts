/** The commands that can lose data, on a real ensemble: what each refuses, and what it keeps. */
// @module-tag slow-file
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { RunningInstance } from '#app/instance.ts';
import { connectConsole } from '#control/console-server/console-client.ts';
import { recoverJob } from '#features/practice/recovery/worker/recovery-jobs.ts';
import { unwrap } from '#features/production/remote/tree/testing/store-sessions.ts';
import { runSourceCli } from './testing/source-cli.ts';
import { muster, startSourceInstance } from './testing/source-instance.ts';

const home = mkdtempSync(join(tmpdir(), 'muster-home-'));
const dataFolder = join(home, 'data');
const dataDirectory = (member: number) => join(dataFolder, 'members', String(member), 'data');
const wrongPlan = '0123456789ab';
const live = { backup: null, upTo: null };
let instance: RunningInstance;

beforeAll(async () => {
  vi.stubEnv('MUSTER_HOME', home);
  instance = await startSourceInstance(dataFolder);
  await succeed('connect', instance.supervisor.view().connect, '--name', 'prod', '--save-only');
}, 240_000);
beforeEach(() => {
  vi.stubEnv('MUSTER_HOME', home);
});
afterAll(async () => {
  await instance?.close();
  rmSync(home, { recursive: true });
});

async function succeed(...args: readonly string[]) {
  const output = await muster(...args);
  expect(output.exit, JSON.stringify(output)).toBe(0);
  return output;
}

/** Returns the reason. */
async function refusalOf(...args: readonly string[]): Promise<string> {
  const { exit, error } = await muster(...args);
  expect(exit, args.join(' ')).not.toBe(0);
  return error.facts?.reason ?? error.code;
}

/** Null if the znode does not exist. */
async function read(path: string): Promise<string | null> {
  expect(await instance.services.handlers['znode.sync']?.({ path: '/' })).toMatchObject({ ok: true });
  const { data, error } = await muster('get', path);
  return error?.code === 'noNode' ? null : atob(data.base64);
}

async function create(...paths: readonly string[]): Promise<void> {
  for (const path of paths) await succeed('create', path, 'old');
}

async function openConsole(address = instance.console.openUrl) {
  const [url = '', token = ''] = address.split('#token=');
  const client = unwrap(await connectConsole({ url, token, connectTimeoutMs: 30_000 }));
  onTestFinished(() => client.close());
  return client;
}

async function openProduction() {
  const [{ id }] = (await succeed('connect')).connections;
  const opened = await (await openConsole()).command('connection.open', { id, password: null, anew: true });
  return openConsole(unwrap(opened).address);
}

describe.each([
  ['local', []],
  ['remote', ['--connection', 'prod', '--allow-writes', 'prod']],
])('a %s tree', (name, target) => {
  it('is written only at the expected version', async () => {
    const path = `/${name}-version`;
    await create(path);
    expect(await refusalOf('set', path, 'new', '-v', '7', ...target)).toBe('badVersion');
    expect(await refusalOf('rm', path, '-v', '7', ...target)).toBe('badVersion');
    expect(await read(path)).toBe('old');
  });

  it('loses only the previewed znodes in a recursive delete', async () => {
    const path = `/${name}-delete`;
    await create(path, `${path}/same`, `${path}/changed`, `${path}-sibling`);
    const remove = ['rm', '-r', ...target];
    const { id } = await succeed(...remove, path);
    await succeed(...remove, path, '--confirm', id, '--dry-run');
    expect(await refusalOf(...remove, `${path}-sibling`, '--confirm', id)).toBe('planChanged');
    expect(await refusalOf(...remove, path, '--confirm', `${id}0`)).toBe('planChanged');
    for (const reserved of ['/', '/zookeeper']) expect(await refusalOf(...remove, reserved)).toBe('refused');
    await succeed('set', `${path}/changed`, 'new');
    await create(`${path}/added`);
    const backup = name === 'local' ? expect.any(String) : null;
    expect(await muster(...remove, path, '--confirm', id)).toMatchObject({ exit: 1, deleted: 1, backup });
    for (const [suffix, value] of Object.entries({
      '/same': null,
      '/changed': 'new',
      '/added': 'old',
      '-sibling': 'old',
    }))
      expect(await read(path + suffix), suffix).toBe(value);
  });

  it('is overwritten by an import only with the current plan', async () => {
    const path = `/${name}-import`;
    const file = join(home, `${name}.jsonl`);
    await create(path, `${path}/child`);
    await succeed('export', path, file);
    await succeed('set', path, 'new');
    await create(`${path}/added`);
    const command = ['import', file, ...target];
    expect(await refusalOf(...command)).toBe('notConfirmed');
    const outdated = await succeed(...command, '--dry-run');
    await succeed('set', `${path}/child`, 'new');
    expect(await refusalOf(...command, '--confirm', outdated.id)).toBe('notConfirmed');
    const { id } = await succeed(...command, '--dry-run');
    await succeed(...command, '--confirm', id, '--dry-run');
    await succeed(...command, '--existing', 'keep');
    expect(await read(path)).toBe('new');
    await succeed(...command, '--confirm', id);
    expect([await read(path), await read(`${path}/added`)]).toEqual(['old', 'old']);
  });

  it('keeps the source of a copy, and of a move whose destination differs', async () => {
    const [from, to] = [`/${name}-from`, `/${name}-to`];
    await create(from, `${from}/child`);
    await succeed('cp', from, to, ...target);
    await succeed('set', to, 'new');
    expect(await refusalOf('mv', from, `${from}/inner`, ...target)).toBe('overlap');
    const { id } = await succeed('mv', from, to, '--dry-run', ...target);
    expect(await muster('mv', from, to, '--confirm', id, ...target)).toMatchObject({ exit: 1, source: null });
    expect([await read(`${from}/child`), await read(to)]).toEqual(['old', 'new']);
  });

  it('keeps its ACLs in a preview', async () => {
    const path = `/${name}-acl`;
    await create(path);
    await succeed('setacl', '-r', path, 'world:anyone:r', '--dry-run', ...target);
    expect(await succeed('stat', path)).toMatchObject({ stat: { aversion: 0 } });
  });
});

describe('a production connection', () => {
  it.each([
    'create /new',
    'set / new',
    'rm /a',
    'rm -r /a --confirm 1',
    'setacl / world:anyone:r',
    'cp /a /b',
    'mv /a /b',
    'import a.jsonl',
  ])('refuses "%s" without its name', async (line) => {
    const command = [...line.split(' '), '--connection'];
    expect(await refusalOf(...command, 'prod')).toBe('readOnly');
    expect(await refusalOf(...command, instance.supervisor.view().connect)).toBe('readOnly');
    expect(await refusalOf(...command, 'prod', '--allow-writes', 'other')).toBe('usage');
  });

  it('is read-only in the console until its name is typed', async () => {
    await create('/protected');
    const client = await openProduction();
    const remove = () => client.command('znode.delete', { path: '/protected', version: -1 });
    for (const protection of ['off', 'confirm'] as const)
      expect(await client.command('connection.protect', { protection, name: 'other' })).toMatchObject({
        ok: false,
      });
    expect(await remove()).toMatchObject({ error: { code: 'readOnly' } });
    unwrap(await client.command('connection.protect', { protection: 'off', name: 'prod' }));
    expect(await remove()).toMatchObject({ ok: true });
  });
});

describe('a file', () => {
  const file = join(home, 'notes.txt');
  const exists = { error: { facts: { reason: 'fileExists' } } };
  beforeEach(() => writeFileSync(file, 'notes'));

  it('is replaced by the console only on request', async () => {
    const [local, remote] = [await openConsole(), await openProduction()];
    const { name: backup } = unwrap(await local.command('backup.take', { to: null }));
    expect(await local.command('tree.export', { from: live, path: '/', file })).toMatchObject(exists);
    expect(await local.command('backup.copy', { backup, to: file })).toMatchObject(exists);
    expect(await local.command('backup.take', { to: file })).toMatchObject(exists);
    const { id } = unwrap(await remote.command('tree.read', { kind: 'export', path: '/', file }));
    await expect
      .poll(() => remote.command('tree.progress', { id, after: 0 }))
      .toMatchObject({ value: exists });
    expect(readFileSync(file, 'utf8')).toBe('notes');
    unwrap(await local.command('backup.copy', { backup, to: file, replace: true }));
    expect(readFileSync(file)).toEqual(readFileSync(join(dataFolder, 'backups', backup)));
  });

  it.each(['export /', 'export --connection prod /', 'backup take --to'])(
    'is replaced by "%s" only with --replace',
    async (line) => {
      expect(await refusalOf(...line.split(' '), file)).toBe('fileExists');
      expect(readFileSync(file, 'utf8')).toBe('notes');
      await succeed(...line.split(' '), file, '--replace');
      expect(readFileSync(file, 'utf8')).not.toBe('notes');
    },
  );

  it('is never replaced by an export that reads it', async () => {
    const backup = join(home, 'copy.gz');
    await succeed('backup', 'take', '--to', backup);
    copyFileSync(backup, `${file}.draft`);
    const link = join(home, 'link');
    symlinkSync(dataFolder, link, 'junction');
    for (const args of [
      [backup, '--dir', backup],
      [backup, '--backup', backup],
      [file, '--dir', `${file}.draft`],
      [join(link, 'new.jsonl'), '--dir', backup, '--logs', dataFolder],
      [join(link, 'ensemble.json')],
      [join(dataFolder, 'backups/notes.json')],
      [join(dataDirectory(1), 'identity')],
    ])
      expect(await refusalOf('export', '/', ...args)).toBe('outputInInput');
    await succeed('export', '/', file, '--dir', backup, '--replace');
  });

  it('is out of reach of uploads and downloads', async () => {
    const client = await openConsole();
    expect(await client.command('tree.readFile', { file, at: 0 })).toMatchObject({ ok: false });
    const written = await client.command('tree.writeFile', {
      file,
      at: 5,
      data: { base64: 'AQ==', length: 1 },
    });
    expect([written.ok, readFileSync(file, 'utf8')]).toEqual([false, 'notes']);
  });

  it('is private if it holds data or a secret', { tags: ['posix'] }, async () => {
    const [exported, copy] = [join(home, 'private.jsonl'), join(home, 'private.gz')];
    await succeed('export', '/', exported);
    await succeed('backup', 'take', '--to', copy);
    const paths = [
      exported,
      copy,
      dataFolder,
      join(dataFolder, 'ensemble.json'),
      join(home, 'connections.json'),
    ];
    expect(paths.filter((path) => (statSync(path).mode & 0o077) !== 0)).toEqual([]);
  });
});

it.each([
  ['/subtree', '/subtree'],
  ['/', '/whole'],
])('restores %s only with its plan, after a backup', async (root, path) => {
  const file = join(home, `restore-${path.slice(1)}.gz`);
  await create(path);
  await succeed('backup', 'take', '--to', file);
  await succeed('set', path, 'new');
  const restore = ['backup', 'restore', file, '--path', root];
  const { id } = await succeed(...restore, '--dry-run');
  await succeed(...restore, '--confirm', id, '--dry-run');
  expect(await refusalOf(...restore)).toBe('notConfirmed');
  expect(await refusalOf(...restore, '--confirm', `${wrongPlan}-9`)).toBe('notConfirmed');
  expect(await read(path)).toBe('new');
  const { before } = await succeed(...restore, '--confirm', id);
  await expect.poll(() => read(path)).toBe('old');
  expect(atob((await succeed('get', path, '--dir', join(dataFolder, 'backups', before))).data.base64)).toBe(
    'new',
  );
});

it('prunes only the previewed entries of the archive', async () => {
  const archive = join(dataFolder, 'archive');
  const names = ['2001-01-01T000000Z-member-1', '2002-01-01T000000Z-member-1', 'notes'];
  for (const name of names) mkdirSync(join(archive, name), { recursive: true });
  const prune = ['archive', 'prune', '--keep', '1'];
  const { id } = await succeed(...prune);
  await succeed(...prune, '--confirm', id, '--dry-run');
  expect(await succeed(...prune, '--older-than', '36500d')).toMatchObject({ entries: [] });
  expect(await refusalOf('archive', 'prune', '--confirm', id)).toBe('planChanged');
  expect(await (await openConsole()).command('archive.prune', { names: ['notes'] })).toMatchObject({
    ok: false,
  });
  expect(readdirSync(archive).sort()).toEqual(names);
  await succeed(...prune, '--confirm', id);
  expect(readdirSync(archive).sort()).toEqual(names.slice(1));
});

// This test destroys the ensemble, so it is the last.
it('forces a recovery or a rebuild only with its plan, and only if nothing better remains', async () => {
  const backup = join(home, 'rebuild.gz');
  await create('/in-backup');
  await succeed('backup', 'take', '--to', backup);
  await create('/after-backup');
  const survivor = instance.supervisor.view().leader ?? 1;
  const recover = ['recover', '--survivor', String(survivor)];
  expect(await muster(...recover)).toMatchObject({ plan: null, refusals: [{ code: 'majorityStarts' }] });
  expect(await refusalOf('rebuild', backup)).toBe('majorityStarts');

  for (const member of [1, 2, 3]) {
    await succeed('kill', String(member));
    if (member !== survivor) rmSync(dataDirectory(member), { recursive: true });
  }
  expect(await refusalOf('rebuild', backup)).toBe('survivorLeft');
  const { plan } = await succeed(...recover);
  expect(await succeed(...recover, '--confirm', plan.id, '--dry-run')).toMatchObject({ dryRun: true });
  expect(await refusalOf(...recover, '--confirm', wrongPlan)).toBe('planChanged');
  expect(await recoverJob({ dataFolder, plan: wrongPlan })).toMatchObject({ ok: false });
  const { recovered } = await succeed(...recover, '--confirm', plan.id);
  expect(existsSync(join(dataFolder, recovered.archive, 'identity'))).toBe(true);
  await expect.poll(() => read('/after-backup')).toBe('old');

  await succeed('kill', String(survivor));
  rmSync(dataDirectory(survivor), { recursive: true });
  const { plan: rebuild } = await succeed('rebuild', backup);
  await succeed('rebuild', backup, '--confirm', rebuild.plan, '--dry-run');
  expect(await refusalOf('rebuild', backup, '--confirm', wrongPlan)).toBe('planChanged');
  expect(existsSync(join(dataDirectory(survivor), 'identity'))).toBe(false);
  await succeed('rebuild', backup, '--confirm', rebuild.plan);
  await expect.poll(() => read('/in-backup')).toBe('old');
}, 240_000);

describe('on a connection', () => {
  const prod = ['--connection', 'prod', '--allow-writes', 'prod'];

  const printedBy = ({ stdout, stderr }: Record<'stdout' | 'stderr', string>) =>
    /\bundo \d{8}-.*/.exec(stdout + stderr)?.[0].split(' ') ?? [];
  /** Runs the undo command that a write printed, and then the command of its preview. Returns the exit code. */
  const undo = async (written: Parameters<typeof printedBy>[0], ...options: readonly string[]) =>
    (await runSourceCli(printedBy(await runSourceCli([...printedBy(written), ...options])))).code;

  it('undoes writes to one znode, whose standard output does not mention the undo', async () => {
    await create('/single');
    const written = [
      await runSourceCli(['set', '/single', 'new', ...prod]),
      await runSourceCli(['setacl', '/single', 'world:anyone:ra', ...prod]),
      await runSourceCli(['rm', '/single', '--json', ...prod]),
    ];
    expect(written.map(({ stdout }) => stdout.trim())).toEqual([
      '/single has version 1.',
      '/single has ACL version 1.',
      '{"ok":true,"path":"/single"}',
    ]);
    for (const write of written.toReversed()) expect(await undo(write)).toBe(0);
    expect(await read('/single')).toBe('old');
    expect(await runSourceCli(['rm', '/single', '--no-undo', ...prod])).toMatchObject({
      code: 0,
      stderr: '',
    });
  });

  it('deletes several paths in one plan, and puts them back over or beside later values', async () => {
    await create('/many', '/many/a', '/many/a/x', '/many/b');
    const paths = ['/many/b', '/many/a'];
    expect(await refusalOf('rm', ...paths, ...prod)).toBe('notEmpty');
    expect(await refusalOf('rm', '-r', ...paths, '/missing', ...prod)).toBe('noNode');
    const { id } = await succeed('rm', '-r', ...paths, ...prod);
    expect(await refusalOf('rm', '-r', ...paths, '/many', '--confirm', id, ...prod)).toBe('planChanged');
    const deleted = await runSourceCli(['rm', '-r', ...paths, '--confirm', id, ...prod]);
    await succeed('create', '/many/b', 'default');
    expect([await undo(deleted), await read('/many/a/x'), await read('/many/b')]).toEqual([
      1,
      'old',
      'default',
    ]);
    expect([await undo(deleted, '--to', '/beside'), await read('/beside/b')]).toEqual([0, 'old']);
    expect([await undo(deleted, '--existing', 'overwrite'), await read('/many/b')]).toEqual([0, 'old']);
    expect(await succeed('rm', ...paths, '/many/a/x')).toMatchObject({ deleted: 3 });
  });

  it('writes nothing if the undo file cannot be saved, unless it is told to write without one', async () => {
    const folder = join(home, 'undo');
    rmSync(folder, { recursive: true, force: true });
    writeFileSync(folder, '');
    onTestFinished(() => rmSync(folder));
    await create('/unsaved');
    const { id, impact } = await succeed('rm', '-r', '/unsaved', ...prod);
    expect(impact.undo).toBe('unavailable');
    for (const command of [
      ['setacl', '/unsaved', 'world:anyone:ra'],
      ['rm', '-r', '/unsaved', '--confirm', id],
    ]) {
      expect(await refusalOf(...command, '--require-undo', ...prod)).toBe('undoNotSaved');
      expect(await refusalOf(...command, ...prod)).toBe('undoNotSaved');
      await succeed(...command, '--no-undo', ...prod);
    }
    expect(await read('/unsaved')).toBeNull();
  });

  it('undoes a recursive delete with the commands that it prints', async () => {
    const created = await succeed('create', '--parents', '/undone/a/b', 'value', ...prod);
    expect(created.parents).toEqual(['/undone', '/undone/a']);
    const { id } = await succeed('rm', '-r', '/undone', ...prod);
    const deleted = await runSourceCli(['rm', '-r', '/undone', '--confirm', id, ...prod]);
    const preview = await runSourceCli(printedBy(deleted));
    expect([preview.code, await read('/undone')]).toEqual([1, null]);
    expect(await runSourceCli(printedBy(preview))).toMatchObject({ code: 0 });
    expect(await read('/undone/a/b')).toBe('value');
  });

  it('finds the znodes that are older than a time', async () => {
    await succeed('create', '--parents', '/aged/old', ...prod);
    const { stat } = await succeed('stat', '/aged/old', '--connection', 'prod');
    await vi.waitFor(() => expect(Date.now()).toBeGreaterThan(stat.mtimeMs + 1));
    await succeed('create', '/aged/new', ...prod);
    const { znodes } = await succeed(
      'find',
      '/aged',
      '--older-than',
      new Date(stat.mtimeMs + 1).toISOString(),
      '--connection',
      'prod',
    );
    expect(znodes).toMatchObject([{ path: '/aged' }, { path: '/aged/old' }]);
  });
});
