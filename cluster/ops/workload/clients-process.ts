/**
 * A process of clients. It ends when it is told to, or when its supervisor is gone; while it runs it is on record,
 * so that the next supervisor ends one that outlived this one.
 */
import { mkdirSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { DisplayText } from '../../base/i18n/message.ts';
import { workloadMessages } from '../../base/i18n/messages/workload.en.ts';
import { ok, type Result } from '../../base/result.ts';
import { deferred } from '../../supervisor/deferred.ts';
import type { StartError } from '../../supervisor/failures.ts';
import { endAllOrphans, forgetProcess, recordProcess } from '../../supervisor/process-record.ts';
import type { SpawnPort } from '../../supervisor/spawn-port.ts';
import { type ClientsOrder, type ClientsWord, parseClientsWord } from './messages.ts';

/** It takes some seconds at most, to take away what it made. */
const endTimeoutMs = 12_000;
const recordSuffix = '.process.json';

export interface ClientsHost {
  readonly spawn: SpawnPort;
  /** The script of a member; that of the clients is beside it. */
  readonly memberModule: string;
  readonly dataFolder: string;
}

export interface ClientsListener {
  said(word: ClientsWord): void;
  /** Nothing follows. */
  ended(how: DisplayText): void;
}

export interface ClientsProcess {
  tell(order: ClientsOrder): void;
  /** Ends the process; settles when it is gone. */
  end(): Promise<void>;
}

/** Where the files of such processes are. */
export function clientsFolder(dataFolder: string): string {
  return join(dataFolder, 'workload');
}

/** Starts one. `name` is that of its files; the failure says why the operating system did not. */
export async function launchClients(
  { spawn, memberModule, dataFolder }: ClientsHost,
  name: string,
  listener: ClientsListener,
): Promise<Result<ClientsProcess, string>> {
  const folder = clientsFolder(dataFolder);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const record = join(folder, `${name}${recordSuffix}`);
  const ended = deferred();
  const request = {
    modulePath: join(dirname(memberModule), 'workload.js'),
    args: [`--name=${name}`],
    outputFile: join(folder, `${name}.log`),
  };
  const spawned = await spawn.spawn(request, {
    message(message) {
      const word = parseClientsWord(message);
      listener.said(
        word.ok ? word.value : { kind: 'failed', problem: workloadMessages.said({ error: word.error }) },
      );
    },
    exited({ code, signal }) {
      forgetProcess(record);
      ended.settle();
      listener.ended(signal === null ? workloadMessages.exitCode({ code }) : signal);
    },
  });
  if (!spawned.ok) return spawned;
  const process = spawned.value;
  recordProcess(record, process.pid);
  return ok({
    tell: (order) => process.send(order),
    async end() {
      process.send({ kind: 'end' } satisfies ClientsOrder);
      const force = setTimeout(() => process.signal('SIGKILL'), endTimeoutMs);
      await ended.promise;
      clearTimeout(force);
    },
  });
}

/** Ends what an earlier supervisor left running on this folder. Fails when a process is left that may be of clients. */
export async function endLeftClients(dataFolder: string): Promise<Result<null, StartError>> {
  const folder = clientsFolder(dataFolder);
  const records = listed(folder).filter((name) => name.endsWith(recordSuffix));
  return endAllOrphans(records.map((name) => join(folder, name)));
}

function listed(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch (failure) {
    // No workload ever ran here.
    if ((failure as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw failure;
  }
}
