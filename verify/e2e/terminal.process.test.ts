/** Who gets a shell from a running instance. */

import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { terminalCommands } from '#api/ensemble/terminal.ts';
import { repositoryRoot } from '#build/make.js';
import { MusterHome } from './testing/muster-process.ts';
import { connectTerminalClient } from './testing/terminal-client.ts';

let home: MusterHome;
beforeEach(() => {
  home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js'), commandTimeoutMs: 120_000 });
});
afterEach(() => home.cleanUp());

it('gives no shell without --terminal', async () => {
  const { ready } = await home.up('--members', '1');
  const { send } = await connectTerminalClient(ready.console);
  expect(await send('terminal.open')).toContain('The terminal is off');
});

it('gives a shell for the printed address, but not for the token, a remote connection or a read-only console', {
  tags: ['posix'],
}, async () => {
  const { ready } = await home.up('--members', '1', '--terminal');
  const { send, key, expectOutput, restrict } = await connectTerminalClient(ready.console);
  await expectOutput('muster ls /', 'zookeeper');
  expect(await send('terminal.read', { key: '' })).toContain('The terminal is off');
  expect(await send('instance.list')).not.toContain(key);

  const connection = {
    name: 'own',
    servers: ready.connect,
    environment: 'development',
    protection: 'off',
    tls: null,
    login: null,
  };
  const { id } = JSON.parse(await send('connection.save', { id: null, connection })).output;
  const { address } = JSON.parse(await send('connection.open', { id, password: null })).output;
  const remote = await connectTerminalClient(address);
  expect(await remote.send('terminal.open', { key })).toContain('"code":"refused"');

  restrict();
  for (const name of Object.keys(terminalCommands))
    expect(await send(name, { text: '' })).toContain('"code":"readOnly"');
});

it('ends the shells at a reset, so that none works in the archive', { tags: ['posix'] }, async () => {
  const { ready } = await home.up('--members', '1', '--terminal');
  const { expectOutput } = await connectTerminalClient(ready.console);
  await expectOutput('touch before; echo $((6 * 7))x', '42x');
  await home.json('reset', '--yes');
  await expectOutput('test -d data && test ! -e before && echo $((6 * 8))x', '48x');
});
