/** Implements `SpawnPort` with `utilityProcess`, because the packaged app disables `ELECTRON_RUN_AS_NODE`. */
import { appendFileSync } from 'node:fs';
import { attachMessageKeys, restoreMessages } from '../../cluster/base/i18n/envelope.ts';
import { fail, ok, type Result } from '../../cluster/base/result.ts';
import { deliverSignal } from '../../cluster/supervisor/process-identity.ts';
import type {
  ProcessExit,
  ProcessListener,
  SpawnedProcess,
  SpawnPort,
  SpawnRequest,
} from '../../cluster/supervisor/spawn-port.ts';
import { flushMarker } from '../../cluster/supervisor/spawn-port.ts';

const spawnTimeoutMs = 10_000;

/** The required subset of Electron's `UtilityProcess`. */
export interface UtilityChild {
  readonly pid: number | undefined;
  readonly stdout: NodeJS.ReadableStream | null;
  readonly stderr: NodeJS.ReadableStream | null;
  postMessage(message: unknown): void;
  kill(): boolean;
  on(event: 'message', listener: (message: unknown) => void): unknown;
  on(event: 'error', listener: (type: string, location: string) => void): unknown;
  once(event: 'spawn', listener: () => void): unknown;
  once(event: 'exit', listener: (code: number) => void): unknown;
}

/** `utilityProcess.fork` with both outputs piped. */
export type ForkUtility = (request: Pick<SpawnRequest, 'modulePath' | 'args'>) => UtilityChild;

export function createUtilitySpawn(fork: ForkUtility): SpawnPort {
  return { spawn: (request, listener) => spawn(fork, { request, listener }) };
}

function spawn(
  fork: ForkUtility,
  { request, listener }: { readonly request: SpawnRequest; readonly listener: ProcessListener },
): Promise<Result<SpawnedProcess, string>> {
  const child = fork(request);
  keepOutput(child, request.outputFile);
  const life: Life = { child, killed: false, ended: false };
  child.on('message', (message) =>
    message === flushMarker ? child.postMessage(flushMarker) : listener.message(restoreMessages(message)),
  );
  return new Promise((settle) => {
    const deadline = setTimeout(() => {
      settle(fail(`the process did not start within ${spawnTimeoutMs / 1_000} s`));
      child.kill();
    }, spawnTimeoutMs);
    let spawned = false;
    child.once('spawn', () => {
      clearTimeout(deadline);
      spawned = true;
      settle(ok(spawnedProcess(life)));
    });
    child.once('exit', (code) => {
      clearTimeout(deadline);
      life.ended = true;
      if (spawned) listener.exited(exitOf(life, code));
      else settle(fail(`the process exited during startup with code ${code}`));
    });
  });
}

interface Life {
  readonly child: UtilityChild;
  killed: boolean;
  ended: boolean;
}

function spawnedProcess(life: Life): SpawnedProcess {
  // Electron clears the pid when the process exits.
  const pid = life.child.pid ?? 0;
  return {
    pid,
    send(message) {
      if (!life.ended) life.child.postMessage(attachMessageKeys(message));
    },
    signal(signal) {
      if (life.ended || !deliverSignal(pid, signal)) return false;
      if (signal === 'SIGKILL') life.killed = true;
      return true;
    },
  };
}

/** Electron reports no signal, and its exit code is meaningless after one, so we track our own SIGKILL. */
function exitOf({ killed }: Life, code: number): ProcessExit {
  return killed ? { code: null, signal: 'SIGKILL' } : { code, signal: null };
}

/** Output is rare, so each chunk is appended on its own and no file stays open. */
function keepOutput(child: UtilityChild, outputFile: string): void {
  const append = (chunk: string | Buffer): void => {
    try {
      appendFileSync(outputFile, chunk, { mode: 0o600 });
    } catch (failure) {
      process.stderr.write(`muster: cannot write ${outputFile}: ${String(failure)}\n${chunk}`);
    }
  };
  append('');
  // Without a listener, a fatal V8 error in the child would be thrown in the main process. `exit` follows.
  child.on('error', (type, location) => append(`${type} in ${location}\n`));
  for (const stream of [child.stdout, child.stderr]) {
    stream?.on('data', append);
    // Electron removes the stream's listeners after `exit`, when output may still be in the pipe.
    child.once('exit', () => queueMicrotask(() => stream?.off('data', append).on('data', append).resume()));
  }
}
