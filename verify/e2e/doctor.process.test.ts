/** `muster doctor` and the autopilot, through the CLI. */
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { MusterHome } from './testing/muster-process.ts';

const program = join(repositoryRoot, 'dist/node/muster.js');
const home = new MusterHome({ program });
afterAll(() => home.cleanUp());

it('reports a crashed member and a recommended action until the autopilot restarts it', async () => {
  await home.up();
  const runDoctor = async () => {
    const { code, stdout } = await home.run(['doctor', '--json']);
    return { code, ...JSON.parse(String(stdout)) };
  };
  await expect.poll(runDoctor).toMatchObject({ code: 0, healthy: true });
  await home.json('kill', '2');
  const finding = {
    kind: 'memberDown',
    members: [2],
    what: 'member 2 has crashed',
    todo: 'Start the member. Command: `muster start 2`.',
    page: 'member-down',
  };
  expect(await runDoctor()).toMatchObject({
    code: 1,
    healthy: false,
    findings: expect.arrayContaining([expect.objectContaining(finding)]),
  });
  expect(await home.json('autopilot', 'on', 'restartCrashed')).toMatchObject({ ok: true });
  await expect.poll(runDoctor).toMatchObject({ code: 0, healthy: true });
  const last = { what: 'start member 2', why: 'it exited without an error message' };
  expect(await home.json('autopilot', 'status')).toMatchObject({
    autopilot: {
      policies: expect.arrayContaining([
        expect.objectContaining({ on: true, last: expect.objectContaining(last) }),
      ]),
    },
  });
});
