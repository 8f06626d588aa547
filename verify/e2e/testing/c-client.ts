/** Compiles the C programs in `interop/` against Debian's build of the Apache C client. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fail, ok, type Result } from '#base/result.ts';
import { repositoryRoot } from '#build/make.js';
import { runExternal } from './external-program.ts';

const compiler = 'gcc';
const header = '/usr/include/zookeeper/zookeeper.h';

/** Fails with the missing prerequisite, if any. */
export function findCClient(): Result<null, string> {
  if (spawnSync(compiler, ['--version']).status !== 0) return fail('no C compiler is installed (no `gcc`)');
  return existsSync(header) ? ok(null) : fail(`Debian's libzookeeper-mt-dev is not installed (${header})`);
}

/** Compiles `interop/NAME.c` into `folder` and returns the command to run. */
export async function compileCClient(
  name: string,
  folder: string,
): Promise<{ readonly command: string; readonly args: readonly string[] }> {
  const source = join(repositoryRoot, 'verify/e2e/interop', `${name}.c`);
  const command = join(folder, name);
  const strict = ['-std=gnu11', '-Wall', '-Wextra', '-Werror'];
  const args = [...strict, '-DTHREADED', '-o', command, source, '-lzookeeper_mt', '-lpthread'];
  const compiled = await runExternal({ command: compiler, args });
  if (compiled.code !== 0) throw new Error(`${name}.c: ${compiled.errors}`);
  return { command, args: [] };
}
