// Debian's `original-awk` has the grammar of the awk of macOS.
import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { findAwkPrograms } from './testing/portability.ts';
import { canaryScript, productScripts } from './testing/product-scripts.ts';

const awk = process.platform === 'darwin' ? '/usr/bin/awk' : 'original-awk';
const isAwkMissing = spawnSync(awk, ['BEGIN {}']).status !== 0;

/** The first two rules end the program before any of its own has run. */
const errorsOf = (program: string) =>
  spawnSync(awk, [`BEGIN { exit } END { exit }\n${program}`], { encoding: 'utf8', timeout: 10_000 }).stderr;

describe.skipIf(isAwkMissing)('the awk of macOS', () => {
  it('parses every awk program of the product', () => {
    const programs = new Set(productScripts().flatMap(([, text]) => findAwkPrograms(text)));
    expect(programs.size).toBeGreaterThan(40);
    for (const program of programs) expect.soft(errorsOf(program), program).toBe('');
  });

  it('rejects the programs of the canary', () => {
    const rejected = expect.stringContaining('syntax error');
    expect(findAwkPrograms(canaryScript).map(errorsOf)).toEqual([rejected, rejected]);
  });
});
