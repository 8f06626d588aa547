/** Runs the user's `ssh`, `docker` and `kubectl` from argument lists, without a local shell. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import type { z } from 'zod';
import type { ApiError, Outcome } from '#api/errors.ts';
import { escapeControls } from '#base/command-text.ts';
import { fail, ok } from '#base/result.ts';
import { errorText } from '#i18n/error.ts';
import { hostsErrors, hostsMessages as messages } from '#i18n/messages/hosts.en.ts';
import { type Arguments, printCommand } from '../repair-plan/steps/command-sequence.ts';
import type { CommandResult, HostOptions } from './host.ts';

const silenceMinutesMax = 15;
/** The limit for a command that changes nothing and transfers no data, such as `docker inspect`. */
export const probeSecondsMax = 60;
const cleanUpMsMax = 60_000;
/** A background process, such as a shared SSH connection, can keep the pipes open after the command has exited. */
const pipeDelayMsMax = 2_000;
const outputLengthMax = 8_000;
const answerBytesMax = 2 ** 24;

interface Streams {
  readonly input?: string | AsyncIterable<Buffer> | undefined;
  /** Consumes the standard output, which is then not part of the result. If it throws, the command fails. */
  readonly read?: (chunks: AsyncIterable<Buffer>) => Promise<void>;
  /** The descriptor of a file that receives both outputs in their order. */
  readonly file?: number;
  /** Ends the command after this time, also if it makes progress. */
  readonly secondsMax?: number | undefined;
}

export function problemOf({ exitCode, output }: CommandResult): string {
  return (
    escapeControls(
      output
        .trim()
        .split(/[\r\n]+/)
        .slice(-3)
        .join(' '),
    ) || `exit code ${exitCode}`
  );
}

const commandError = (command: Arguments, result: CommandResult): ApiError =>
  hostsErrors.commandFailed({ command: printCommand(command), problem: problemOf(result) });

export class ProgramRunner {
  readonly options: HostOptions;
  readonly #variables: NodeJS.ProcessEnv;

  constructor(options: HostOptions, variables: NodeJS.ProcessEnv = {}) {
    this.options = options;
    this.#variables = variables;
  }

  /** Returns a runner whose commands also run after a cancellation. */
  forCleanUp(): ProgramRunner {
    return new ProgramRunner({ ...this.options, signal: AbortSignal.timeout(cleanUpMsMax) }, this.#variables);
  }

  /** Returns a runner whose commands also end with `signal`. */
  until(signal: AbortSignal): ProgramRunner {
    return new ProgramRunner(
      { ...this.options, signal: AbortSignal.any([signal, this.options.signal]) },
      this.#variables,
    );
  }

  #spawn([program = '', ...words]: Arguments, file?: number): ChildProcess {
    // Ctrl-C reaches the whole process group. At other times, `docker` and `kubectl` may prompt on the terminal.
    const leavesTerminal = program === 'ssh' || this.options.isUninterruptible?.() === true;
    const child = spawn(program, words, {
      env: { ...process.env, ...this.#variables },
      stdio: ['pipe', file ?? 'pipe', file ?? 'pipe'],
      signal: this.options.signal,
      windowsHide: true,
      // A server that a local script starts must not receive the signals of this terminal. A jump host would prompt on it.
      detached: program === 'sh' || (leavesTerminal && process.platform !== 'win32'),
    });
    // A command may exit without reading its input. Its exit code tells whether that is a failure.
    child.stdin?.on('error', () => child.stdin?.destroy());
    return child;
  }

  async run(command: Arguments, streams: Streams = {}): Promise<CommandResult> {
    if (this.options.signal.aborted) return { exitCode: null, output: String(messages.cancelled) };
    const result = await supervise(this.#spawn(command, streams.file), streams);
    this.options.onCommand(command, result);
    return result;
  }

  /** The answer is not reported to `onCommand`, because the description of a container can contain passwords. */
  async ask(
    command: Arguments,
    { input, secondsMax }: Pick<Streams, 'input' | 'secondsMax'> = { secondsMax: probeSecondsMax },
  ): Promise<CommandResult & { readonly answer: string }> {
    let answer = '';
    const read = async (chunks: AsyncIterable<Buffer>) => {
      answer = (await readText(chunks)).trim();
    };
    return { ...(await this.run(command, { input, read, secondsMax })), answer };
  }

  async text(command: Arguments): Outcome<string> {
    const result = await this.ask(command);
    return result.exitCode === 0 ? ok(result.answer) : fail(commandError(command, result));
  }

  /** An empty answer is read as null. */
  async json<Value>(command: Arguments, schema: z.ZodType<Value>): Outcome<Value> {
    const text = await this.text(command);
    if (!text.ok) return text;
    try {
      return ok(schema.parse(JSON.parse(text.value || 'null')));
    } catch {
      return fail(
        hostsErrors.commandFailed({ command: printCommand(command), problem: messages.unexpectedAnswer }),
      );
    }
  }
}

export async function readText(chunks: AsyncIterable<Buffer>): Promise<string> {
  const parts: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of chunks) {
    bytes += chunk.length;
    if (bytes > answerBytesMax) throw new Error(String(messages.unexpectedAnswer));
    parts.push(chunk);
  }
  return Buffer.concat(parts).toString();
}

async function supervise(
  child: ChildProcess,
  { input = '', read, secondsMax }: Streams,
): Promise<CommandResult> {
  let output = '';
  let problem: string | undefined;
  const abandoned = new AbortController();
  // A process that waits in the kernel does not end with a signal.
  const givenUp = once(abandoned.signal, 'abort').then(() => sleep(pipeDelayMsMax, null, { ref: false }));
  const abandon = (failure: unknown) => {
    const isMissing = child.pid === undefined && (failure as NodeJS.ErrnoException).code === 'ENOENT';
    problem ??= String(isMissing ? messages.notInstalled({ program: child.spawnfile }) : errorText(failure));
    if (child.pid !== undefined) child.kill();
    child.stdout?.destroy();
    abandoned.abort();
  };
  const timer = setTimeout(
    () => abandon(new Error(String(messages.silent({ minutes: silenceMinutesMax })))),
    silenceMinutesMax * 60_000,
  );
  const deadline =
    secondsMax &&
    setTimeout(
      () => abandon(new Error(String(messages.overdue({ program: child.spawnfile, seconds: secondsMax })))),
      secondsMax * 1_000,
    );
  async function* watched(chunks: AsyncIterable<Buffer>) {
    for await (const chunk of chunks) {
      timer.refresh();
      yield chunk;
    }
  }
  for (const stream of read === undefined ? [child.stdout, child.stderr] : [child.stderr])
    stream?.setEncoding('utf8').on('data', (text: string) => {
      timer.refresh();
      output = (output + text).slice(-outputLengthMax);
    });
  child.on('error', abandon);
  const closed = new Promise((resolve) => child.on('close', resolve));
  const exited = new Promise<number | null>((resolve) =>
    child.on('exit', resolve).on('error', () => resolve(null)),
  );
  const source = Readable.from(typeof input === 'string' ? [input] : watched(input)).on('error', abandon);
  if (child.stdin) source.pipe(child.stdin);
  if (child.stdout) await read?.(watched(child.stdout)).catch(abandon);
  const exitCode = await Promise.race([exited, givenUp]);
  child.unref();
  await Promise.race([closed, sleep(pipeDelayMsMax, undefined, { ref: false })]);
  clearTimeout(timer);
  clearTimeout(deadline);
  for (const stream of [source, ...child.stdio]) stream?.destroy();
  return problem === undefined
    ? { exitCode, output }
    : { exitCode: null, output: `${output}\n${problem}`.trim() };
}
