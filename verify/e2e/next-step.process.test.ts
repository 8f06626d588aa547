/** The next step of a repair and "Start again", through the CLI. */
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { runRepair } from '../repair-runs/run.ts';
import { generateScenario } from '../repair-runs/scenario.ts';
import { createZnode, readEnsemble, sendCommand, waitForHealth } from './testing/instance-console.ts';
import { MusterHome } from './testing/muster-process.ts';

const program = join(repositoryRoot, 'dist/node/muster.js');
let home: MusterHome;
beforeEach(() => {
  home = new MusterHome({ program });
});
afterEach(() => home.cleanUp());

/** Runs the commands that `doctor` prints, and returns the kinds of the steps. */
async function followDoctor(): Promise<readonly string[]> {
  const kinds: string[] = [];
  for (let count = 0; count < 200; count += 1) {
    const { nextStep, healthy } = JSON.parse(String((await home.run(['doctor', '--json'])).stdout));
    if (healthy) return kinds;
    for (const command of nextStep?.commands ?? []) {
      expect(await home.run(command.split(' ').slice(1)), command).toMatchObject({ code: 0 });
      kinds.push(nextStep.kind);
    }
  }
  throw new Error(`not healthy after ${kinds}`);
}

it('leads from a lost majority back to health, and then starts again from a broken state', async () => {
  const instance = await home.up();
  await createZnode(instance, '/kept');
  const { members, leader } = await readEnsemble(instance);
  for (const { id, dataFolder } of members.filter((member) => member.id !== leader)) {
    await sendCommand(instance, 'member.kill', { member: id });
    rmSync(dataFolder, { recursive: true });
  }
  await waitForHealth(instance, 'noQuorum');
  expect(await followDoctor()).toEqual(['recover', 'replace', 'replace']);
  await home.json('get', '/kept');

  await home.json('fault', 'inject', 'partition', '1');
  await sendCommand(instance, 'member.pause', { member: 2 });
  expect(await home.run(['reset'])).toMatchObject({ code: 1 });
  expect((await readEnsemble(instance)).members[1]?.process.kind).toBe('paused');
  const { archive } = await home.json('reset', '--yes');
  expect(existsSync(join(String(archive), 'members/3/data/identity'))).toBe(true);
  expect(await followDoctor()).toEqual([]);
  await expect(sendCommand(instance, 'znode.get', { path: '/kept' })).rejects.toThrow(/does not exist/);
  await createZnode(instance, '/new');
});

it('starts again while Muster is not running, even if its record is damaged', async () => {
  const data = join(home.folder, 'data');
  const first = await home.up('--data', data);
  await createZnode(first, '/old');
  first.child.kill('SIGTERM');
  await first.ended;
  writeFileSync(join(data, 'ensemble.json'), '{');
  await home.json('reset', '--yes', '--data', data);
  await createZnode(await home.up('--data', data), '/old');
});

it.each(['1001', '1004', '1103'])(
  'repairs the generated failure %s',
  { tags: ['exhaustive'] },
  async (seed) => {
    const lines: string[] = [];
    await runRepair(generateScenario(seed), {
      program,
      folder: home.folder,
      log: (line) => lines.push(line),
    });
    expect(lines.join('\n')).toMatch(/^(\d+) of \1 statements agree/m);
    expect(lines.at(-1)).toMatch(/^(\d+) of \1 facts have stayed/);
  },
);
