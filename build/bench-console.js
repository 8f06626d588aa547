// `npm run bench-console -- [--minutes 30]`: the console in Chromium against its budgets, as a table.
// Fails when one is broken.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { repositoryRoot } from './make.js';
import { readArguments } from './read-arguments.js';

const usage = 'npm run bench-console -- [--minutes MINUTES]   how long memory is watched; 30 unless given';
const minutes = readArguments(usage, () => {
  const { values } = parseArgs({ options: { minutes: { type: 'string', default: '30' } } });
  if (!/^[1-9]\d{0,3}$/.test(values.minutes))
    throw new Error(`--minutes ${values.minutes} is no whole number`);
  return values.minutes;
});

const vitest = join(repositoryRoot, 'node_modules/vitest/vitest.mjs');
const { status } = spawnSync(process.execPath, [vitest, 'run', '--project', 'bench'], {
  cwd: repositoryRoot,
  env: { ...process.env, MUSTER_BENCH_MINUTES: minutes },
  stdio: 'inherit',
});
process.exitCode = status ?? 1;
