/** Compiles `c_load.c` and runs loads with it, so that the benchmark uses Apache's C client. */
import { execFile, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { fail, ok, type Result } from '#base/result.ts';
import { type LoadGenerator, loadTimeoutMs } from './generator.ts';

export function startCGenerator(source: string): Result<LoadGenerator, string> {
  const folder = mkdtempSync(join(tmpdir(), 'muster-c-load-'));
  const program = join(folder, 'c_load');
  const abort = new AbortController();
  const stop = (): void => {
    abort.abort();
    rmSync(folder, { recursive: true, force: true });
  };
  const flags = ['-O2', '-DTHREADED', '-o', program, source, '-lzookeeper_mt', '-lpthread'];
  const compiled = spawnSync('gcc', flags, { encoding: 'utf8' });
  if (compiled.status !== 0) {
    stop();
    return fail(
      `Cannot compile the C client. Install gcc and libzookeeper-mt-dev.\n${compiled.error ?? compiled.stderr}`,
    );
  }
  return ok({
    stop,
    run: async (plan) => {
      if (plan.kind !== 'requests') throw new Error(`the C client has no ${plan.kind} load`);
      const { operation, requests, sessions, inFlightPerSession, valueBytes, keys, ports } = plan;
      const args = [
        operation,
        requests,
        sessions,
        inFlightPerSession,
        plan.perSecond ?? 0,
        valueBytes,
        plan.folder,
        keys,
        ...ports,
      ];
      const options = { signal: abort.signal, timeout: loadTimeoutMs };
      return JSON.parse((await promisify(execFile)(program, args.map(String), options)).stdout);
    },
  });
}
