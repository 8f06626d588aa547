/** Replays the seeds that once failed with the bundled simulator, which is faster than the unbundled sources. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';

const program = join(repositoryRoot, 'dist/node/sim.js');
const seeds = readFileSync(join(repositoryRoot, '.ci/seeds.txt'), 'utf8')
  .split('\n')
  .filter((line) => line !== '' && !line.startsWith('#'))
  .map((line) => {
    const [seed = '', ticks = '', engine = '', ...description] = line.split(' ');
    return [seed, ticks, engine, description.join(' ')] as const;
  });

it.for(seeds)('passes seed %s with %s ticks on %s: %s', async ([seed, ticks, engine], { signal }) => {
  const args = [program, '--seed', seed, '--ticks', ticks, '--engine', engine, '--shrink', '0', '--json'];
  const { stdout } = await promisify(execFile)(process.execPath, args, { signal });
  const report = JSON.parse(stdout);
  expect(report).toMatchObject({ ok: true, seed });
  expect(report.entries).toBeGreaterThan(0);
});
