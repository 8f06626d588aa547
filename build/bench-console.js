// `npm run bench-console`: measures the console in Chromium and fails if it exceeds a performance budget.
import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { repositoryRoot } from './make.js';
import { readArguments } from './read-arguments.js';

const usage = `Usage: npm run bench-console -- [--minutes MINUTES] [--only FILE] [--beside CHECKOUT]
--minutes is the duration of the memory tests (default: 30).
--beside is a built checkout of a version that records no requests, with which their cost is compared.`;
const { minutes, only, beside } = readArguments(usage, () => {
  const { values } = parseArgs({
    options: {
      minutes: { type: 'string', default: '30' },
      only: { type: 'string' },
      beside: { type: 'string' },
    },
  });
  if (!/^[1-9]\d{0,3}$/.test(values.minutes)) throw new Error('--minutes must be an integer from 1 to 9999');
  return values;
});

const vitest = join(repositoryRoot, 'node_modules/vitest/vitest.mjs');
const { status } = spawnSync(
  process.execPath,
  [vitest, 'run', '--project', 'bench', ...(only ? [only] : [])],
  {
    cwd: repositoryRoot,
    env: {
      ...process.env,
      MUSTER_BENCH_MINUTES: minutes,
      ...(beside && { MUSTER_BENCH_BESIDE: resolve(beside) }),
    },
    stdio: 'inherit',
  },
);
process.exitCode = status ?? 1;
