/** Runs the built `muster` CLI in child processes with a temporary MUSTER_HOME. */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';

/** Long enough for a member replacement on a busy machine. */
const defaultTimeoutMs = 60_000;
const readyTimeoutMs = 60_000;

export const readyLine = z.object({
  ready: z.literal(true),
  connect: z.string(),
  console: z.string(),
  /** Running members only. */
  members: z
    .array(
      z.object({
        id: z.number(),
        pid: z.number().nullable(),
        clientPort: z.number(),
        adminPort: z.number(),
        role: z.string().nullable(),
      }),
    )
    .transform((members) => members.flatMap(({ pid, ...rest }) => (pid === null ? [] : [{ ...rest, pid }]))),
});
export type ReadyLine = z.infer<typeof readyLine>;

export interface ProcessResult {
  readonly code: number | null;
  readonly stdout: Buffer;
  readonly stderr: string;
}

/** A temporary home folder and the processes started in it. */
export class MusterHome {
  readonly folder = mkdtempSync(join(tmpdir(), 'muster-home-'));
  readonly #program: string;
  readonly #commandTimeoutMs: number;
  readonly #children = new Set<ChildProcess>();

  constructor(options: { readonly program: string; readonly commandTimeoutMs?: number }) {
    this.#program = options.program;
    this.#commandTimeoutMs = options.commandTimeoutMs ?? defaultTimeoutMs;
  }

  run(args: readonly string[], input: Uint8Array = new Uint8Array()): Promise<ProcessResult> {
    const child = this.#spawn(args);
    child.stdin?.end(input);
    const timer = setTimeout(() => child.kill('SIGKILL'), this.#commandTimeoutMs);
    return waitForExit(child).finally(() => clearTimeout(timer));
  }

  /** Runs a command with `--json` and parses its output. Throws on a non-zero exit code. */
  async json(...args: readonly string[]): Promise<Record<string, unknown>> {
    const { code, stdout, stderr } = await this.run([...args, '--json']);
    if (code !== 0) throw new Error(`muster ${args.join(' ')} exited with code ${code}: ${stderr}`);
    return z.record(z.string(), z.unknown()).parse(JSON.parse(String(stdout)));
  }

  /** Starts an instance and waits for its ready line. */
  async up(...args: readonly string[]): Promise<StartedInstance> {
    const started = await this.start('up', '--json', '--no-open', '--client-port', '0', ...args);
    return { ...started, ready: readyLine.parse(JSON.parse(started.line)) };
  }

  /** Starts a long-running command and waits for its first line of output. */
  async start(...args: readonly string[]): Promise<StartedProcess> {
    const child = this.#spawn(args);
    const ended = waitForExit(child);
    return { child, ended, line: await firstLine(child, ended) };
  }

  async cleanUp(): Promise<void> {
    for (const child of this.#children) {
      if (child.exitCode !== null || child.signalCode !== null) continue;
      const ended = new Promise((resolve) => child.once('exit', resolve));
      child.kill('SIGTERM');
      await ended;
    }
    rmSync(this.folder, { recursive: true, force: true });
  }

  #spawn(args: readonly string[]): ChildProcess {
    const child = spawn(process.execPath, [this.#program, ...args], {
      env: { ...process.env, MUSTER_HOME: this.folder },
    });
    this.#children.add(child);
    return child;
  }
}

interface StartedProcess {
  readonly child: ChildProcess;
  readonly ended: Promise<ProcessResult>;
  readonly line: string;
}

export interface StartedInstance extends StartedProcess {
  readonly ready: ReadyLine;
}

function waitForExit(child: ChildProcess): Promise<ProcessResult> {
  const out: Buffer[] = [];
  const err: Buffer[] = [];
  child.stdout?.on('data', (bytes: Buffer) => out.push(bytes));
  child.stderr?.on('data', (bytes: Buffer) => err.push(bytes));
  return new Promise((resolve) => {
    child.once('close', (code) => {
      resolve({ code, stdout: Buffer.concat(out), stderr: String(Buffer.concat(err)) });
    });
  });
}

function firstLine(child: ChildProcess, ended: Promise<ProcessResult>): Promise<string> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('timed out waiting for the ready line')), readyTimeoutMs);
    let text = '';
    child.stdout?.on('data', (bytes: Buffer) => {
      text += String(bytes);
      if (!text.includes('\n')) return;
      clearTimeout(timer);
      resolve(text.slice(0, text.indexOf('\n')));
    });
    void ended.then(({ code, stderr }) => {
      clearTimeout(timer);
      reject(new Error(`exited with code ${code} before the ready line: ${stderr}`));
    });
  });
}

export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}
