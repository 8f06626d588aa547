/** The record of requests through the CLI. */

import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { hexId } from '#base/ids.ts';
import { clientFrameBytesMax } from '#base/limits.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient } from '#client/client.ts';
import { readEnsemble, runningInstance, sendCommand } from './testing/instance-console.ts';
import { writeMinimalDrill } from './testing/minimal-drill.ts';
import { MusterHome } from './testing/muster-process.ts';

let home: MusterHome;
beforeEach(() => {
  home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
});
afterEach(() => home.cleanUp());

async function muster(line: string): Promise<string> {
  const { code, stdout, stderr } = await home.run(line.split(' '));
  return `${code}: ${stdout}${stderr}`;
}

function connect(servers: string) {
  const client = createZkClient({ servers, sessionTimeoutMs: 30_000 });
  onTestFinished(() => client.close());
  return client;
}

it('shows what a client has done, under one name in every command', async () => {
  const instance = await home.up('--members', '1');
  const client = connect(instance.ready.connect);
  await client.create({ path: '/orders-2', mode: 'ephemeral' });
  await client.create({ path: '/config', data: Buffer.from('first') });
  await client.exists('/config', () => undefined);
  await client.create({ path: '/missing/child' });
  for (const value of ['second', 'third']) await muster(`set /config ${value}`);
  const missed = /orders-2: fired at \d\d:\d\d:\d\d, not set again, has missed 1 change/;
  await expect.poll(() => muster('watches /config')).toMatch(missed);
  expect(await muster('requests --group')).toMatch(missed);
  expect(await muster('requests --failed --client orders')).toMatch(
    /^0: id.*\n\d+ .*orders-2 +1 +create +\/missing\/child +NoNode.*\n$/,
  );
  expect(await muster('log 1 --rejected')).toMatch(
    /rejected +create \(NoNode\) +\/missing\/child .*orders-2/,
  );
  expect(await muster('requests --operation setData')).toBe('0: No requests match.\n');
  const [, id] = /\n(\d+)/.exec(await muster('requests --operation setData --with-console')) ?? [];
  expect(await muster(`requests --trace ${id}`)).toMatch(
    /stored.*delivered to .*orders-2.*before +version 0, 5 B: first\n +after +version 1, 6 B: second/s,
  );
  const [, session = ''] = /\n(0x\w+) .* 1 +0 +\d+ +1 +.*orders-2/.exec(await muster('session list')) ?? [];
  expect(await muster(`session show ${session}`)).toMatch(missed);
  await client.close();
  await expect.poll(() => muster('session list')).toMatch(/ended sessions:\n.*\n.*orders-2.* ended +1 /);
  expect(await muster(`session show ${session}`)).toMatch(/has expired.*orders-2.*1 ended session/s);
  expect(await muster(`session show ${hexId('999')}`)).toMatch(/^0: .*has expired\.\n$/);
});

it('shows a request that is too large, and why the member has closed the connection', async () => {
  const instance = await home.up('--members', '1');
  const client = connect(instance.ready.connect);
  expect((await client.create({ path: '/blob', data: Buffer.alloc(clientFrameBytesMax) })).ok).toBe(false);
  await expect
    .poll(() => muster('requests --failed'))
    .toMatch(
      /create +\/blob +NoReply .* 1(\.0)? MiB.*\n.*disconnect .*Closed by the member: frame length 1048\d+ /,
    );
});

it('follows each row once until Ctrl-C, a closed pipe or the end of the instance', async () => {
  const instance = await home.up('--members', '1');
  const client = connect(instance.ready.connect);
  await client.exists('/0');
  const follow = () => home.start('requests', '--follow', '--json', '--operation', 'exists');
  const [interrupted, piped, last] = await Promise.all([follow(), follow(), follow()]);
  interrupted.child.kill('SIGINT');
  expect(await interrupted.ended).toMatchObject({ code: 0, stderr: '' });
  piped.child.stdout?.destroy();
  let output = '';
  last.child.stdout?.on('data', (bytes) => {
    output += bytes;
  });
  for (const path of ['/1', '/2']) {
    await client.exists(path);
    await expect.poll(() => output).toContain(`"${path}"`);
  }
  expect(await piped.ended).toMatchObject({ code: 0, stderr: '' });
  await client.close();
  instance.child.kill('SIGTERM');
  const { code, stdout, stderr } = await last.ended;
  const lines = String(stdout).trimEnd().split('\n');
  expect({ code, stderr }).toEqual({ code: 0, stderr: 'The instance has stopped.\n' });
  expect(lines.flatMap((line) => JSON.parse(line).row?.path ?? [])).toEqual(['/0', '/1', '/2']);
});

it('lists the requests and the gap of a failure with the command that explain prints', async () => {
  const instance = await home.up('--members', '1');
  const client = connect(instance.ready.connect);
  await client.exists('/before');
  await expect.poll(() => muster('requests')).toContain('/before');
  await muster('kill 1');
  await muster('start 1');
  await expect.poll(() => muster('explain')).toMatch(/requests --since \S+ --until /);
  await client.exists('/after');
  await expect.poll(() => muster('requests')).toContain('/after');
  const [command = ''] = /requests --since.*/.exec(await muster('explain')) ?? [];
  const output = await muster(command);
  expect(output).toMatch(/^0: .*-- gap from .* Member 1 exited.*disconnect.*Dropped/s);
  expect(output).not.toMatch(/\/before|\/after/);
});

it('works inside a drill', async () => {
  const file = writeMinimalDrill(home.folder);
  const running = home.run(['drill', 'run', file, '--operator', 'person', '--json'], Buffer.from('\n'));
  await expect
    .poll(() => sendCommand(runningInstance(home), 'drill.read', {}), { timeout: 120_000 })
    .toMatchObject({ phase: 'running' });
  await connect((await readEnsemble(runningInstance(home))).connect).exists('/misspelt');
  await expect.poll(() => muster('requests --group --failed')).toMatch(/exists +\/misspelt +NoNode/);
  await muster('drill abort');
  await running;
});

it('says why it has no requests', async () => {
  expect(await muster('requests')).toMatch(/^3: .*No instance is running.* up/s);
  expect(await muster('requests --connection staging')).toMatch(
    /^2: .*does not proxy.*session list --rates/s,
  );
});
