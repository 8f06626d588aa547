/** Reading and writing znodes through the CLI. */
// @module-tag slow-file
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { closeCodes, socketPath } from '#api/protocol.ts';
import { RawClient } from '#app/testing/raw-client.ts';
import { repositoryRoot } from '#build/make.js';
import { MusterHome, type StartedInstance } from './testing/muster-process.ts';

const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
let up: StartedInstance;
beforeAll(async () => {
  up = await home.up('--members', '1');
});
afterAll(() => home.cleanUp());

async function exitCodeOf(...args: readonly string[]): Promise<number | null> {
  return (await home.run(args)).code;
}

describe('znode commands', () => {
  it('create ephemeral znodes that last while the instance runs', async () => {
    expect(await exitCodeOf('create', '-e', '/held')).toBe(0);
    // The instance closes an on-demand session after one second, and so before this unauthenticated socket.
    expect(await new RawClient(new URL(socketPath, up.ready.console).href).closed).toBe(closeCodes.late);
    expect(await exitCodeOf('stat', '/held')).toBe(0);
  });

  it('create, read, update and delete with version checks', async () => {
    expect(await home.json('create', '/a', 'one')).toMatchObject({ ok: true, path: '/a' });
    expect(await home.json('create', '-s', '/a/job-')).toMatchObject({ path: '/a/job-0000000000' });
    expect(await home.json('create', '-e', '/mine')).toMatchObject({ mode: 'ephemeral' });
    expect((await home.run(['create', '-c', '-t', '60000', '/both'])).code).toBe(2);
    expect(await home.json('set', '/a', 'two', '--version', '0')).toMatchObject({
      stat: { version: 1, dataLength: 3 },
    });
    expect(await exitCodeOf('set', '/a', 'three', '-v', '0')).toBe(1);
    expect(await home.json('ls', '/a')).toMatchObject({ total: 1, children: ['job-0000000000'] });
    expect(await exitCodeOf('rm', '/a')).toBe(1);
    expect(await exitCodeOf('rm', '/a/job-0000000000')).toBe(0);
    expect(await exitCodeOf('rm', '--version', '1', '/a')).toBe(0);
    expect(await exitCodeOf('stat', '/a')).toBe(1);
    expect(await home.json('log', '1', '--count', '3')).toMatchObject({
      member: 1,
      commit: expect.any(Number),
    });
  });

  it('preserve binary data', async () => {
    const bytes = Uint8Array.from({ length: 1_000 }, (_, at) => (at * 7) % 256);
    writeFileSync(join(home.folder, 'value'), bytes);
    expect(await exitCodeOf('create', '/bytes', '--file', join(home.folder, 'value'))).toBe(0);
    expect(Buffer.compare((await home.run(['get', '/bytes'])).stdout, bytes)).toBe(0);
    const reversed = bytes.toReversed();
    expect((await home.run(['set', '/bytes', '--file', '-'], reversed)).code).toBe(0);
    const { data } = (await home.json('get', '/bytes')) as { data: { base64: string; length: number } };
    expect([data.length, Buffer.compare(Buffer.from(data.base64, 'base64'), reversed)]).toEqual([1_000, 0]);
  });
});
