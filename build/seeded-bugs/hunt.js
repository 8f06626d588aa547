// Runs the simulator, with a seeded bug or without, seed by seed until a checker fails.
import { spawn } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { build } from 'vite';
import { repositoryRoot, serverConfig } from '../make.js';
import { mutationPlugin } from './mutation.js';
import { profileEdits, profiles } from './profiles.js';

const scratchRoot = join(repositoryRoot, '.cache/seeded-bugs');
/** A mutated program may loop forever. */
const seedTimeoutMs = 300_000;

/** @typedef {{ readonly seed: number, readonly checker: string, readonly message: string }} Catch */
/** @typedef {{ readonly caught: Catch | null, readonly seconds: number, readonly failure: string | null }} Hunt */

/**
 * Runs seeds 1 to `seeds` of a profile and stops at the first that fails.
 * @param {{ name: string, engine?: string, edits: readonly import('./mutation.js').Edit[], profile: import('./profiles.js').ProfileName, seeds: number }} what
 * @returns {Promise<Hunt>} `failure`: the simulator exited without a result
 */
export async function hunt({ name, engine = 'raft', edits, profile, seeds }) {
  const started = performance.now();
  const outDir = join(scratchRoot, `${name}-${process.pid}`);
  mkdirSync(outDir, { recursive: true });
  try {
    await bundleSimulator(outDir, [...edits, ...profileEdits(profile)]);
    const { ticks } = profiles[profile];
    const { caught, passed, failure } = await runSimulator(join(outDir, 'sim.js'), [
      '--engine',
      engine,
      '--json',
      '--jobs',
      '1',
      '--shrink',
      '0',
      '--seeds',
      String(seeds),
      '--ticks',
      String(ticks),
    ]);
    const isShort = caught === null && failure === null && passed < seeds;
    const why = isShort ? `only ${passed} of ${seeds} seeds were run` : failure;
    return { caught, seconds: (performance.now() - started) / 1_000, failure: caught === null ? why : null };
  } finally {
    rmSync(outDir, { recursive: true, force: true });
  }
}

/** @param {string} outDir @param {readonly import('./mutation.js').Edit[]} edits */
async function bundleSimulator(outDir, edits) {
  const input = { sim: join(repositoryRoot, 'verify/bin/sim.ts') };
  const config = serverConfig({ input, outDir, format: 'es', bundle: 'tools' });
  await build({ configFile: false, logLevel: 'warn', ...config, plugins: [mutationPlugin(edits)] });
}

/**
 * Runs until the first violation, or to the end.
 * @param {string} program @param {readonly string[]} args
 * @returns {Promise<{ readonly caught: Catch | null, readonly passed: number, readonly failure: string | null }>}
 */
function runSimulator(program, args) {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [program, ...args], {
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    const timer = setTimeout(() => child.kill('SIGKILL'), seedTimeoutMs).unref();
    /** @type {Catch | null} */
    let caught = null;
    let passed = 0;
    createInterface({ input: child.stdout }).on('line', (line) => {
      const { ok, seed, checker, message } = JSON.parse(line);
      timer.refresh();
      if (ok) passed += 1;
      else if (caught === null) {
        caught = { seed: Number(seed), checker, message };
        child.kill('SIGKILL');
      }
    });
    let err = '';
    child.stderr.setEncoding('utf8').on('data', (chunk) => {
      err = (err + chunk).slice(-2_000);
    });
    child.once('error', reject);
    child.once('close', (code, signal) => {
      clearTimeout(timer);
      if (caught !== null || code === 0) resolve({ caught, passed, failure: null });
      else {
        const message = /^\w*Error.*/m.exec(err)?.[0] ?? err;
        resolve({
          caught,
          passed,
          failure: `the simulator ended with ${signal ?? `exit code ${code}`}: ${message}`,
        });
      }
    });
  });
}
