/** Checks for an ensemble that runs on the data folder of a released version. */

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { openConsole } from './instance-console.ts';
import { MusterHome, type ProcessResult, type StartedInstance } from './muster-process.ts';
import { runSourceCli } from './source-cli.ts';

/** The built program runs the ensemble. The many short commands run in the test's process. */
export class ReleasedHome extends MusterHome {
  override async run(args: readonly string[]): Promise<ProcessResult> {
    vi.stubEnv('MUSTER_HOME', this.folder);
    const { code, stdout, stderr } = await runSourceCli(args).finally(() => vi.unstubAllEnvs());
    return { code: Number(code), stdout: Buffer.from(stdout), stderr };
  }
}

export async function readText(home: MusterHome, path: string): Promise<string> {
  return String((await home.run(['get', path])).stdout);
}

/** In every data folder, `/config` was `first` when the backup was taken and was then set to `second`. */
export async function expectRestorableBackup(home: MusterHome, backup: string): Promise<void> {
  expect(await readText(home, '/config')).toBe('second');
  const restore = ['backup', 'restore', backup, '--path', '/config'];
  const { id } = await home.json(...restore, '--dry-run');
  await home.json(...restore, '--confirm', String(id));
  expect(await readText(home, '/config')).toBe('first');
}

/** Since 5648160c, each version wrote the same tree with each engine. */
export async function expectStoredTree(home: MusterHome, instance: StartedInstance): Promise<void> {
  const client = await openConsole(instance);
  expect(await client.command('znode.acl', { path: '/config/locked' })).toMatchObject({
    value: {
      stat: { aversion: 1, dataLength: 5 },
      acl: [{ scheme: 'world', id: 'anyone', permissions: 17 }],
    },
  });
  expect(await readText(home, '/config/job-0000000000')).toBe('群');
  expect(await home.json('create', '--sequential', '/config/job-')).toMatchObject({
    path: '/config/job-0000000002',
  });
}

/** The journal is gone without having been archived, and all members serve the tree. */
export async function expectFaultsUndone(
  home: MusterHome,
  dataFolder: string,
  members: number,
): Promise<void> {
  await expect
    .poll(async () => (await home.json('status'))['ensemble'], { timeout: 60_000 })
    .toMatchObject({ health: { level: 'healthy', total: members, working: members } });
  const folder = join(home.folder, dataFolder);
  // The znodes of a load are deleted once the ensemble serves.
  await expect.poll(() => readdirSync(folder)).not.toContain('faults');
  const archived = existsSync(join(folder, 'archive')) ? readdirSync(join(folder, 'archive')) : [];
  expect(archived.filter((name) => name.includes('faults'))).toEqual([]);
  expect(await readText(home, '/config')).toBe('second');
}
