/** Runs the CLI from source in the test's own process, which saves the start of Node. Commands cannot overlap. */
import { vi } from 'vitest';
import { runCli } from '#cli/run-cli.ts';

export async function runSourceCli(args: readonly string[]) {
  const stdout = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const textOf = ({ mock }: typeof stdout) =>
    String(Buffer.concat(mock.calls.map(([chunk]) => Buffer.from(chunk))));
  try {
    await runCli(args);
    return { code: process.exitCode ?? 0, stdout: textOf(stdout), stderr: textOf(stderr) };
  } finally {
    process.exitCode = undefined;
    stdout.mockRestore();
    stderr.mockRestore();
  }
}
