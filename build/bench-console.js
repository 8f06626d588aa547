// `npm run bench-console`: measures the console in Chromium and fails if it exceeds a performance budget.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { repositoryRoot } from './make.js';
import { readArguments } from './read-arguments.js';

const usage = 'Usage: npm run bench-console -- [--minutes MINUTES]   memory test duration (default: 30)';
const minutes = readArguments(usage, () => {
  const { values } = parseArgs({ options: { minutes: { type: 'string', default: '30' } } });
  if (!/^[1-9]\d{0,3}$/.test(values.minutes)) throw new Error('--minutes must be an integer from 1 to 9999');
  return values.minutes;
});

const vitest = join(repositoryRoot, 'node_modules/vitest/vitest.mjs');
const { status } = spawnSync(process.execPath, [vitest, 'run', '--project', 'bench'], {
  cwd: repositoryRoot,
  env: { ...process.env, MUSTER_BENCH_MINUTES: minutes },
  stdio: 'inherit',
});
process.exitCode = status ?? 1;
