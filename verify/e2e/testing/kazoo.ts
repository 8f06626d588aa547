/** Runs the kazoo programs in `interop/` with Debian's Python. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fail, ok, type Result } from '#base/result.ts';
import { repositoryRoot } from '#build/make.js';

const python = '/usr/bin/python3';

/** Returns the path of Python, or the missing prerequisite. */
export function findKazoo(): Result<{ readonly python: string }, string> {
  if (!existsSync(python)) return fail(`Python is not installed (${python})`);
  if (spawnSync(python, ['-c', 'import kazoo']).status !== 0)
    return fail("Debian's python3-kazoo is not installed");
  return ok({ python });
}

export function kazooCommand(
  name: string,
  ...args: readonly string[]
): { readonly command: string; readonly args: readonly string[] } {
  // -B disables .pyc files and -u disables output buffering.
  return {
    command: python,
    args: ['-B', '-u', join(repositoryRoot, 'verify/e2e/interop', `${name}.py`), ...args],
  };
}
