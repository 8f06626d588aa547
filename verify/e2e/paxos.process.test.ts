/** The Paxos engine through the CLI: failover, the data folder and forced recovery. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { MusterHome, type StartedInstance } from './testing/muster-process.ts';

let home: MusterHome;
beforeEach(() => {
  home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
});
afterEach(() => home.cleanUp());

const output = async (...args: readonly string[]): Promise<string> => String((await home.run(args)).stdout);
const suggestedCommand = (text: string): string[] => /^ {2}muster (.+)$/m.exec(text)?.[1]?.split(' ') ?? [];

async function stop({ child, ended }: StartedInstance): Promise<void> {
  child.kill('SIGTERM');
  await ended;
}

it('keeps a znode through a leader failure and a forced recovery, and reports ballots', async () => {
  const up = await home.up('--engine', 'paxos');
  await home.json('create', '/kept', 'value');
  await home.json('kill', 'leader');
  await expect.poll(() => output('get', '/kept')).toContain('value');
  await stop(up);

  const refused = await home.run([
    'up',
    '--no-open',
    '--engine',
    'raft',
    '--data',
    join(home.folder, 'data-paxos'),
  ]);
  expect(refused.code).not.toBe(0);
  expect(refused.stderr).toMatch(/paxos/i);

  const inspected = await output('wal', 'inspect');
  expect(inspected).toMatch(/ballot +\d+, promised to \d/);
  const [, survivor = ''] = /Recommended survivor: member (\d)/.exec(await output('recover')) ?? [];
  expect(survivor).toMatch(/^[123]$/);
  for (const lost of ['1', '2', '3'].filter((id) => id !== survivor))
    rmSync(join(home.folder, 'data-paxos/members', lost, 'data'), { recursive: true });
  const plan = await output('recover', '--survivor', survivor);
  expect(plan).toMatch(/append +entry \d+ of ballot \d+/);
  expect(inspected + plan).not.toMatch(/\bterm\b/);

  const recovered = await output(...suggestedCommand(plan));
  await home.up(...suggestedCommand(recovered).slice(1));
  expect(await output('get', '/kept')).toContain('value');
});

it('names the data folder that an offline command chose among several engines', async () => {
  for (const engine of ['paxos', 'raft']) await stop(await home.up('--engine', engine, '--members', '1'));
  const { stdout, stderr } = await home.run(['wal', 'inspect', '1']);
  expect(String(stdout)).toContain('voted for');
  expect(stderr).toContain(`add --data ${join(home.folder, 'data-paxos')}.`);
});
