/** The spawn port over `child_process.fork`. */
import { type ChildProcess, fork } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { attachMessageKeys, restoreMessages } from '../base/i18n/envelope.ts';
import { fail, ok, type Result } from '../base/result.ts';
import { deliverSignal } from './process-identity.ts';
import type { ProcessExit, ProcessListener, SpawnedProcess, SpawnPort, SpawnRequest } from './spawn-port.ts';

/** Longest wait for a dead child's last messages; its end of the channel closes at once. */
const lastMessagesTimeoutMs = 200;

/**
 * For glibc's `malloc`: from so many bytes on, a piece of memory goes back to the system when it is freed.
 * That is the size of what Node reads from a socket at once; left among small pieces, the room stays taken.
 */
const mallocEnvironment = { MALLOC_MMAP_THRESHOLD_: '65536' };

export const childProcessSpawn: SpawnPort = { spawn };

function spawn(request: SpawnRequest, listener: ProcessListener): Promise<Result<SpawnedProcess, string>> {
  const output = openSync(request.outputFile, 'a', 0o600);
  const child = fork(request.modulePath, request.args, {
    serialization: 'advanced',
    stdio: ['ignore', output, output, 'ipc'],
    execArgv: [],
    env: { ...mallocEnvironment, ...process.env },
  });
  closeSync(output);
  child.on('message', (message) => listener.message(restoreMessages(message)));
  onEnd(child, listener.exited);
  return new Promise((settle) => {
    child.on('error', (failure) => settle(fail(failure.message)));
    child.once('spawn', () => settle(ok(spawnedProcess(child))));
  });
}

function spawnedProcess(child: ChildProcess): SpawnedProcess {
  const pid = child.pid ?? 0;
  return {
    pid,
    send(message) {
      // The callback takes the failure of a send to a process that has just ended.
      if (child.connected) child.send(attachMessageKeys(message), () => undefined);
    },
    signal: (signal) =>
      child.exitCode === null && child.signalCode === null ? deliverSignal(pid, signal) : false,
  };
}

/** Reports the end after the last message: Node may tell of the exit before it has read them. */
function onEnd(child: ChildProcess, exited: (exit: ProcessExit) => void): void {
  child.once('exit', (code, signal) => {
    let told = false;
    const tell = () => {
      if (told) return;
      told = true;
      clearTimeout(timer);
      exited({ code, signal });
    };
    const timer = setTimeout(tell, lastMessagesTimeoutMs);
    if (child.connected) child.once('disconnect', tell);
    else setImmediate(tell);
  });
}
