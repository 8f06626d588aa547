import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '#control/supervisor/testing/temporary-folder.ts';
import { runCli } from '../run-cli.ts';

afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = undefined;
});

it.each([
  ['--yes', ['--yes'], null, true],
  ['the answer y', [], 'y', true],
  ['the answer n', [], 'n', false],
  ['no terminal', [], null, false],
])('archives a stopped ensemble only with consent: %s', async (_, flags, answer, isReset) => {
  const folder = temporaryFolder();
  vi.stubEnv('MUSTER_HOME', temporaryFolder());
  mkdirSync(join(folder, 'members/1/data'), { recursive: true });
  writeFileSync(join(folder, 'members/1/data/log'), 'entries');
  writeFileSync(join(folder, 'ensemble.json'), '{');
  const input = Object.assign(new PassThrough(), { isTTY: answer !== null });
  input.write(`${answer ?? 'y'}\n`);
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(input as unknown as typeof process.stdin);
  for (const stream of [process.stdout, process.stderr]) {
    const { isTTY } = stream;
    onTestFinished(() => void Object.assign(stream, { isTTY }));
    vi.spyOn(Object.assign(stream, { isTTY: true }), 'write').mockReturnValue(true);
  }

  await runCli(['reset', '--data', folder, ...flags]);

  const logs = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((it) => it.endsWith('log'));
  expect(logs).toEqual([expect.stringMatching(isReset ? /^archive/ : /^members/)]);
  expect([existsSync(join(folder, 'members/1')), process.exitCode ?? 0]).toEqual([!isReset, isReset ? 0 : 1]);
});
