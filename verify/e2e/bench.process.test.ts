/** Runs the benchmark at a small scale to check that every workload finishes and no member crashes. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';

const program = join(repositoryRoot, 'dist/node/bench.js');
const timeoutMs = 300_000;
const folder = mkdtempSync(join(tmpdir(), 'muster-bench-test-'));

afterAll(() => rmSync(folder, { recursive: true, force: true }));

interface Row {
  readonly subject: string;
  readonly metric: string;
  readonly muster: { readonly median: number };
}

/** Runs once without ZooKeeper. Exit code 1 (budget missed) is accepted because test machines are busy. */
function runBenchmark(...args: readonly string[]): readonly Row[] {
  const commandLine = [program, '--no-apache', '--runs', '1', '--json', ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, commandLine, {
    encoding: 'utf8',
    timeout: timeoutMs,
  });
  if (status !== 0 && status !== 1) throw new Error(`the benchmark exited with code ${status}: ${stderr}`);
  return JSON.parse(stdout).rows;
}

describe('benchmark', () => {
  it('measures every workload and writes a report', { timeout: timeoutMs }, () => {
    const report = join(folder, 'report.md');
    const rows = runBenchmark('--only', 'load,sessions,watches', '--scale', '0.002', '--report', report);
    const rates = rows.filter(({ metric }) => metric === 'throughput');
    expect(rates).toHaveLength(9);
    expect(rates.filter(({ muster }) => !(muster.median > 0))).toEqual([]);
    const text = readFileSync(report, 'utf8');
    expect(rows.filter(({ subject }) => !text.includes(`| ${subject} |`))).toEqual([]);
  });

  it('survives many clients, large values, many children and clients that do not read', {
    tags: ['exhaustive'],
    timeout: timeoutMs,
  }, () => {
    const rows = runBenchmark('--only', 'scale', '--scale', '0.003');
    const lost = rows.filter(({ metric }) => metric === 'lost');
    expect(lost.map(({ muster }) => muster.median)).toEqual([0, 0, 0, 0, 0, 0]);
  });
});
