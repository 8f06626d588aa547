import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { endShells } from './end-shells.ts';
import type { ShellSession } from './shell-session.ts';

it('calls taskkill on Windows, and ends the shell itself if that fails', { tags: ['posix'] }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'muster-taskkill-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'taskkill'), '#!/bin/sh\necho "$@" >>"$0.log"\nexit 1\n', { mode: 0o700 });
  const shell = spawn('sleep', ['60']);
  const exited = once(shell, 'exit');
  vi.stubEnv('PATH', folder);
  const dispose = vi.fn();
  const pty = { pid: shell.pid, _agent: { _conoutSocketWorker: { dispose } } };
  await endShells(
    [false, true].map((hasExited) => ({ pty, hasExited }) as unknown as ShellSession),
    '',
    'win32',
  );
  expect(readFileSync(join(folder, 'taskkill.log'), 'utf8')).toBe(`/pid ${shell.pid} /t /f\n`);
  expect(await exited).toEqual([null, 'SIGKILL']);
  expect(dispose).toHaveBeenCalledTimes(2);
});
