/** Runs third-party clients as child processes with line-based input and output. */
import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';

const lineTimeoutMs = 60_000;

export interface ExternalProgram {
  readonly pid: number;
  /** Standard output so far. */
  readonly lines: readonly string[];
  /** Consumes output up to the next line with this prefix. Rejects on timeout or exit. */
  untilLine(prefix: string): Promise<string>;
  writeLine(line: string): void;
  /** Closes standard input and waits for the process to exit. */
  finish(): Promise<{ readonly code: number | null; readonly errors: string }>;
  kill(): void;
}

/** The child is killed when this process exits. */
export function startExternal(options: {
  readonly command: string;
  readonly args: readonly string[];
  readonly folder?: string;
  /** Added to the environment of this process. */
  readonly env?: NodeJS.ProcessEnv;
}): ExternalProgram {
  const child = spawn(options.command, options.args, {
    cwd: options.folder,
    env: { ...process.env, ...options.env },
    stdio: 'pipe',
  });
  const kill = (): void => void child.kill('SIGKILL');
  process.once('exit', kill);
  const lines: string[] = [];
  let consumed = 0;
  let errors = '';
  let wake = (): void => undefined;
  createInterface({ input: child.stdout }).on('line', (line) => {
    lines.push(line);
    wake();
  });
  child.stderr.setEncoding('utf8').on('data', (text) => {
    errors += text;
  });
  // Ignore EPIPE after the child exits. Its exit code reports the failure.
  child.stdin.on('error', () => undefined);
  const exitCode = untilClosed(child).then((code) => {
    process.off('exit', kill);
    wake();
    return code;
  });

  async function untilLine(prefix: string): Promise<string> {
    const deadlineMs = performance.now() + lineTimeoutMs;
    for (;;) {
      while (consumed < lines.length) {
        const line = lines[consumed] ?? '';
        consumed += 1;
        if (line.startsWith(prefix)) return line;
      }
      const hasExited = child.exitCode !== null || child.signalCode !== null;
      if (hasExited || performance.now() > deadlineMs) {
        throw new Error(
          `expected a line starting with "${prefix}", received:\n${[...lines.slice(-20), errors.slice(-4_000)].join('\n')}`,
        );
      }
      await new Promise<void>((resolve) => {
        wake = resolve;
        setTimeout(resolve, 500);
      });
    }
  }

  return {
    pid: child.pid ?? 0,
    lines,
    untilLine,
    writeLine: (line) => void child.stdin.write(`${line}\n`),
    finish: async () => {
      child.stdin.end();
      return { code: await exitCode, errors };
    },
    kill,
  };
}

export async function runExternal(options: {
  readonly command: string;
  readonly args: readonly string[];
  readonly folder?: string;
  readonly env?: NodeJS.ProcessEnv;
  readonly input?: readonly string[];
}): Promise<{ readonly code: number | null; readonly lines: readonly string[]; readonly errors: string }> {
  const program = startExternal(options);
  for (const line of options.input ?? []) program.writeLine(line);
  const { code, errors } = await program.finish();
  return { code, lines: program.lines, errors };
}

function untilClosed(child: ChildProcess): Promise<number | null> {
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('close', resolve);
  });
}
