/** Some of the catalogue, as `npm run drills` runs all of it. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { repositoryRoot } from '../../build/make.js';
import { MusterHome } from './testing/muster-process.ts';

/** The first one, one where nothing may be done to the membership, and one that needs a member replaced. */
const drills = ['D01', 'D05', 'D13'];
const sweepTimeoutMs = 10 * 60_000;
const home = new MusterHome({
  program: join(repositoryRoot, 'dist/node/drills.js'),
  commandTimeoutMs: sweepTimeoutMs - 30_000,
});
afterAll(() => home.cleanUp());

it(
  'lets every scripted operator of three drills come out as the drills say, and leaves nothing',
  async () => {
    const args = ['--only', drills.join(), '--hold', '3', '--at-once', '3'];
    const { code, stdout, stderr } = await home.run(args);
    const table = String(stdout);
    expect([code, stderr], table).toEqual([0, '']);
    for (const row of ['D01 +reference', 'D05 +wrong:forces', 'D13 +autopilot'])
      expect(table).toMatch(new RegExp(`^${row} +yes `, 'm'));
    expect(readdirSync(join(home.folder, 'drills', 'runs'))).toEqual([]);
  },
  sweepTimeoutMs,
);
