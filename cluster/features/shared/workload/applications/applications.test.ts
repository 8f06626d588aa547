// @module-tag slow-file
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ClientOutput } from './client-output.ts';
import { findRuntime } from './runtime.ts';

function outputOf(...lines: string[]): ClientOutput {
  const output = new ClientOutput();
  for (const line of lines) output.add(line, 1_000);
  return output;
}

describe('client output', () => {
  it('counts missing items even if others were duplicated or never acknowledged', () => {
    const output = outputOf('acknowledged a', 'acknowledged b', 'found a', 'found a', 'found c', 'complete');
    expect(output.verdict('kafka', '')).toMatchObject({ acknowledged: 2, lostCount: 1, lost: ['b'] });
  });

  it.each([
    ['failed no leader', 'no leader'],
    ['found a', 'client exited'],
  ])('is inconclusive if the read ends with "%s"', (line, reason) => {
    const { lostCount, summary } = outputOf('acknowledged a', line).verdict('hdfs', 'client exited');
    expect(lostCount).toBeNull();
    expect(String(summary)).toContain(reason);
  });

  it('ignores reports that are old or precede a restart', () => {
    const output = outputOf('acknowledged a', 'status broker-1 broker-1=inSync');
    const states = (startedAtMs: number, nowMs: number) =>
      (['broker-1', 'broker-2', 'client'] as const).map((name) => output.stateOf(name, startedAtMs, nowMs));
    expect(states(0, 2_000)).toEqual(['inSync', 'unknown', 'writing']);
    expect(states(1_500, 2_000)).toEqual(['unknown', 'unknown', 'stalled']);
    expect(states(0, 20_000)).toEqual(['unknown', 'unknown', 'stalled']);
    expect([2_000, 20_000].map((nowMs) => output.isActive('broker-1', nowMs))).toEqual([true, false]);
  });
});

it.each([
  [8, 'jdk.compiler', 'Java 8, which is too old'],
  [25, 'jdk.compiler', 'JDK of version 11 to 22'],
  [17, 'java.compiler', 'has no compiler'],
  [17, 'jdk.compiler', 'muster workload download hdfs'],
])(
  'gives the next step on Java %i with %s without downloading anything',
  { tags: ['posix'] },
  async (version, module, advice) => {
    const home = mkdtempSync(join(tmpdir(), 'muster-runtime-'));
    onTestFinished(() => {
      vi.unstubAllEnvs();
      rmSync(home, { recursive: true });
    });
    mkdirSync(join(home, 'bin'));
    writeFileSync(
      join(home, 'bin/java'),
      `#!/bin/sh\necho 'version "${version}"' >&2\necho ${module}@${version}`,
      { mode: 0o755 },
    );
    vi.stubEnv('JAVA_HOME', home).stubEnv('MUSTER_HOME', home);
    expect(JSON.stringify(await findRuntime('hdfs'))).toContain(advice);
    expect(readdirSync(home)).toEqual(['bin']);
  },
);
