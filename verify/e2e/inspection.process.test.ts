/** Log and session inspection through the CLI. */
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { MusterHome } from './testing/muster-process.ts';

let home: MusterHome;
beforeEach(() => {
  home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
});
afterEach(() => home.cleanUp());

async function stdoutOf(...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await home.run(args);
  expect(stderr).toBe('');
  expect(code).toBe(0);
  return String(stdout);
}

describe('muster', () => {
  it('filters log entries', async () => {
    await home.up('--members', '1');
    for (const path of ['/config', '/config/a', '/other']) await home.json('create', path, 'x');
    expect((await home.run(['create', '/other', 'again'])).code).toBe(1);
    const paths = async (...filter: readonly string[]) => {
      const { entries } = await home.json('log', '1', ...filter);
      return (entries as { path: string | null }[]).map(({ path }) => path);
    };
    expect(await paths('--path', '/config')).toEqual(['/config']);
    expect(await paths('--path', '/config', '--recursive')).toEqual(['/config', '/config/a']);
    expect(await paths('--rejected')).toEqual(['/other']);
    expect(await paths('--recursive', '--count', '1', '--from', '1')).toEqual(['/config']);
    expect((await home.run(['log', '1', '--session', 'mine'])).code).toBe(2);
  });

  it('lists, shows and expires sessions', async () => {
    await home.up('--members', '1');
    await home.json('create', '-e', '/mine');
    const { sessions } = (await home.json('session', 'list')) as {
      sessions: readonly { id: string; ephemerals: number; isOwn: boolean }[];
    };
    expect(sessions).toMatchObject([{ ephemerals: 1, isOwn: true }]);
    const id = `0x${BigInt(sessions[0]?.id ?? 0).toString(16)}`;
    expect(await stdoutOf('session', 'list')).toContain(id);
    expect(await stdoutOf('session', 'show', id)).toContain('Ephemeral znodes:\n  /mine');
    expect(await stdoutOf('watches', '/nothing')).toContain('No watches found.');
    expect(await stdoutOf('session', 'expire', id)).toContain('and deleted 1 ephemeral znode.');
    expect((await home.run(['stat', '/mine'])).code).toBe(1);
    expect(await stdoutOf('session', 'show', id)).toContain('does not exist or has expired');
  });
});
