// `npm run fuzz`: runs the decoder fuzz tests, dividing the inputs among the decoders.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { repositoryRoot } from './make.js';
import { readArguments } from './read-arguments.js';

const usage = `Usage: npm run fuzz -- [--inputs COUNT] [--seed SEED]
Fuzzes the decoders with COUNT random inputs (default: 1000000). Use --seed to reproduce a run.`;
const { values } = readArguments(usage, () =>
  parseArgs({ options: { inputs: { type: 'string', default: '1000000' }, seed: { type: 'string' } } }),
);
const numbers = Object.values(values).filter((value) => value !== undefined);
if (!numbers.every((value) => /^[1-9]\d*$/.test(value))) {
  console.error('fuzz: --inputs and --seed must be positive integers');
  process.exit(2);
}
const vitest = join(repositoryRoot, 'node_modules/vitest/vitest.mjs');
const args = ['run', 'verify/e2e/fuzz.test.ts', '--project', 'unit', '--disable-console-intercept'];
const { status } = spawnSync(process.execPath, [vitest, ...args], {
  cwd: repositoryRoot,
  stdio: 'inherit',
  env: { ...process.env, FUZZ_INPUTS: values.inputs, ...(values.seed && { FUZZ_SEED: values.seed }) },
});
process.exitCode = status ?? 1;
