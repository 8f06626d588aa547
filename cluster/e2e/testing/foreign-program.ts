/** Runs third-party clients as child processes with line-based input and output. */
import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';

const lineTimeoutMs = 60_000;

export interface ForeignProgram {
  readonly pid: number;
  /** Standard output so far. */
  readonly lines: readonly string[];
  /** Consumes output up to the next line with this prefix. Rejects on timeout or exit. */
  untilLine(beginning: string): Promise<string>;
  say(line: string): void;
  /** Closes standard input and waits for the process to exit. */
  finish(): Promise<{ readonly code: number | null; readonly errors: string }>;
  kill(): void;
}

/** The child is killed when this process exits. */
export function startForeign(options: {
  readonly command: string;
  readonly args: readonly string[];
  readonly folder?: string;
}): ForeignProgram {
  const child = spawn(options.command, options.args, { cwd: options.folder, stdio: 'pipe' });
  const killWithUs = (): void => void child.kill('SIGKILL');
  process.once('exit', killWithUs);
  const lines: string[] = [];
  let looked = 0;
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
  const ended = untilClosed(child).then((code) => {
    process.off('exit', killWithUs);
    wake();
    return code;
  });

  async function untilLine(beginning: string): Promise<string> {
    const deadlineMs = performance.now() + lineTimeoutMs;
    for (;;) {
      while (looked < lines.length) {
        const line = lines[looked] ?? '';
        looked += 1;
        if (line.startsWith(beginning)) return line;
      }
      const gone = child.exitCode !== null || child.signalCode !== null;
      if (gone || performance.now() > deadlineMs) {
        throw new Error(
          `expected a line starting with "${beginning}", received:\n${[...lines.slice(-20), errors.slice(-4_000)].join('\n')}`,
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
    say: (line) => void child.stdin.write(`${line}\n`),
    finish: async () => {
      child.stdin.end();
      return { code: await ended, errors };
    },
    kill: killWithUs,
  };
}

export async function runForeign(options: {
  readonly command: string;
  readonly args: readonly string[];
  readonly folder?: string;
  readonly input?: readonly string[];
}): Promise<{ readonly code: number | null; readonly lines: readonly string[]; readonly errors: string }> {
  const program = startForeign(options);
  for (const line of options.input ?? []) program.say(line);
  const { code, errors } = await program.finish();
  return { code, lines: program.lines, errors };
}

function untilClosed(child: ChildProcess): Promise<number | null> {
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('close', resolve);
  });
}
