/** Every command that reads from a read-only server says so. */

import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import {
  emptyZnodes,
  grant,
  type ScriptedServer,
  startScriptedServer,
} from '#client/testing/scripted-server.ts';
import { srvrText } from '#features/production/remote/testing/word-server.ts';
import { MusterHome } from '#verify/e2e/testing/muster-process.ts';

let stale: ScriptedServer;
let current: ScriptedServer;
let home: MusterHome;

beforeAll(async () => {
  stale = await startScriptedServer({
    script: (call) =>
      call.request.kind === 'sync' ? { kind: 'error', error: 'notReadOnly' } : emptyZnodes(call),
    handshake: (_number, acceptsReadOnly) => (acceptsReadOnly ? grant({ readOnly: true }) : 'close'),
    srvr: srvrText('read-only'),
  });
  current = await startScriptedServer({
    script: emptyZnodes,
  });
  home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
});
afterAll(() => Promise.all([stale?.close(), current?.close(), home?.cleanUp()]));

async function run(line: string) {
  const values: Record<string, string> = {
    STALE: stale.servers,
    CURRENT: current.servers,
    FILE: join(home.folder, 'a.jsonl'),
  };
  const { code, stdout, stderr } = await home.run([
    ...line.split(' ').map((word) => values[word] ?? word),
    '--json',
  ]);
  return { code, stale: JSON.parse(String(stdout)).stale, stderr: String(stderr) };
}

async function expectMarked(line: string): Promise<void> {
  expect(await run(line)).toEqual({
    code: 0,
    stale: [{ connection: stale.servers, server: stale.servers, reason: 'readOnly' }],
    stderr: `Warning: ${stale.servers} has no quorum and is in read-only mode. Its data may be out of date.\n`,
  });
}

it.each(['get /a --connection STALE', 'cp /a /b --dry-run --from-connection STALE --connection CURRENT'])(
  'marks the result of %s',
  expectMarked,
);

it.each([
  'ls /a --connection STALE',
  'stat /a --connection STALE',
  'export /a FILE --connection STALE',
  'diff /a /b --connection STALE',
])('marks the result of %s', { tags: ['exhaustive'] }, expectMarked);

it('marks nothing on a server with quorum', async () => {
  expect(await run('get /a --connection CURRENT')).toEqual({ code: 0, stale: undefined, stderr: '' });
});
