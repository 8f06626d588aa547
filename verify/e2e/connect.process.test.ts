import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { MusterHome } from './testing/muster-process.ts';

let home: MusterHome;
beforeEach(() => {
  home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
});
afterEach(() => home.cleanUp());

it('opens a console for a remote ensemble without registering it as a local instance', async () => {
  const { ready } = await home.up('--members', '1', '--name', 'ours');
  const options = ['--name', 'theirs', '--environment', 'development', '--no-open', '--json'];
  const { child, ended, line } = await home.start('connect', ready.connect, ...options);
  const opened = JSON.parse(line);
  expect(opened).toMatchObject({ ready: true, name: 'theirs', servers: ready.connect });
  expect((await fetch(new URL('/', opened.console))).status).toBe(200);
  expect(await home.json('status')).toMatchObject({ ensemble: { name: 'ours' } });
  expect(await home.json('connect')).toMatchObject({ connections: [{ name: 'theirs' }] });
  child.kill('SIGTERM');
  expect((await ended).code).toBe(0);
  await expect(fetch(new URL('/', opened.console))).rejects.toThrow();
});

it('explains an invalid connection string', async () => {
  const { code, stderr } = await home.run(['connect', 'zk1:none', '--no-open']);
  expect([code, stderr.split('\n')[0]]).toEqual([
    1,
    'muster: "zk1:none" is not host:port in the server list "zk1:none".',
  ]);
});

it('reports a damaged connections file and still accepts a connection string', async () => {
  const { ready } = await home.up('--members', '1');
  writeFileSync(join(home.folder, 'connections.json'), '{"format":1,"conn');
  const damaged = /Cannot read \S+connections\.json: /;
  for (const args of [['connect'], ['status', '--connection', 'orders']]) {
    const { code, stderr } = await home.run(args);
    expect(code).toBe(1);
    expect(stderr).toMatch(damaged);
    expect(stderr).toContain('move it aside');
  }
  const { code, stdout, stderr } = await home.run(['ls', '/', '--connection', ready.connect]);
  expect([code, stdout.toString()]).toEqual([0, expect.stringContaining('zookeeper')]);
  expect(stderr).toMatch(damaged);
});
