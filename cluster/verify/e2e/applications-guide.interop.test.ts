/** Runs the script of the guide "Testing your application" on its example, with and without the mistake. */
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { repositoryRoot } from '../../../build/make.js';
import { shellQuote } from '../../base/command-text.ts';
import { findKazoo, kazooCommand } from './testing/kazoo.ts';

const guide = readFileSync(join(repositoryRoot, 'docs/guide/applications.md'), 'utf8');
const script = /#!\/bin\/sh\n[^`]+/.exec(guide)?.[0] ?? '';

it.skipIf(!findKazoo().ok).each([
  [[], 1, /Recovered:.*mode=expire.*worker-1 was lost with session 0x\w+ and has no successor/s],
  [['--fixed'], 0, /Recovered:.*mode=expire.*Recovered:/s],
])('judges the example with the options %j', async (options, exitCode, output) => {
  const bin = mkdtempSync(join(tmpdir(), 'muster-guide-'));
  onTestFinished(() => rmSync(bin, { recursive: true }));
  const program = [process.execPath, join(repositoryRoot, 'dist/node/muster.js')].map(shellQuote).join(' ');
  writeFileSync(join(bin, 'muster'), `#!/bin/sh\nexec ${program} "$@"\n`, { mode: 0o755 });
  writeFileSync(join(bin, 'worker.py'), /```python\n([^`]+)/.exec(guide)?.[1] ?? '');
  const example = [kazooCommand('contenders', '').command, join(bin, 'worker.py'), ...options];
  const env = { ...process.env, PATH: bin + delimiter + process.env['PATH'] };
  const result = await new Promise((resolve) =>
    execFile('sh', ['-c', script, 'recovery-test.sh', ...example], { env }, (error, stdout, stderr) =>
      resolve({ exitCode: error?.code ?? 0, output: stdout + stderr }),
    ),
  );
  expect(result).toEqual({ exitCode, output: expect.stringMatching(output) });
});
