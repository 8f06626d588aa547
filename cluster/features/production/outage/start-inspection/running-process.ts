/** The process of a running server, which is the evidence for its last start. */
import { posix } from 'node:path';
import type { HostFacts } from './host-files.ts';
import { type JavaCommand, splitCommand } from './java-command.ts';

export interface RunningProcess {
  /** The values that the collection has recorded for this process. */
  readonly collected: ReadonlyMap<string, string>;
  /** The program and its arguments. */
  readonly words: readonly string[];
  readonly command: JavaCommand;
  readonly environment: ReadonlyMap<string, string>;
  /** The file that it executes. It ends with ` (deleted)` after a replacement, as do its open files. */
  readonly program: string;
  readonly openFiles: readonly string[];
  readonly user: { readonly id: string; readonly name: string; readonly home: string };
  readonly groupIds: readonly string[];
  /** Whether the server or its start writes this file. */
  isOutput(path: string): boolean;
}

/** Reads `NAME=VALUE` entries. */
export const variablesIn = (text: string, between = '\x01'): ReadonlyMap<string, string> =>
  new Map(
    text.split(between).flatMap((entry) => {
      const [, name, value = ''] = /^(\w+)=(.*)$/s.exec(entry) ?? [];
      return name === undefined ? [] : [[name, value] as const];
    }),
  );

const outputName =
  /^\/(?:dev|proc|sys|run|var\/(?:run|lock|log))(?:\/|$)|^\/tmp\/?$|\/logs?\/?$|\.(?:log|out|pid|lock|hprof)(?:[.-][^/]*)?$/;

/** Returns the server's process, or null if the process has ended, or cannot be inspected. */
export function runningProcess(
  facts: HostFacts,
  collected: ReadonlyMap<string, string>,
): RunningProcess | null {
  const words = facts.record('arguments').split('\x01').slice(0, -1);
  const environment = variablesIn(facts.record('environment'));
  const [program, folder] = [facts.record('program').trimEnd(), facts.record('folder').trimEnd()];
  const command = splitCommand(words, environment, folder);
  if (command === null || program === '') return null;
  const openFiles = [...facts.record('descriptors').matchAll(/ -> (\/.*)$/gm)].map(([, path = '']) => path);
  const [id = '', ...groupIds] = facts.record('ids').trim().split(',');
  const [name, , , , , home = '/'] = facts.record('account').split(':');
  const dataFolders = ['dataDir', 'dataLogDir'].flatMap((key) => collected.get(key) ?? []);
  const isData = (path: string) =>
    dataFolders.some(
      (it) => path === it || path === `${it}/myid` || `${path}/`.startsWith(`${it}/version-2/`),
    );
  return {
    collected,
    words,
    command,
    environment,
    program,
    openFiles,
    user: { id, name: name || id, home },
    groupIds,
    isOutput(given) {
      const path = posix.normalize(given);
      return outputName.test(path) || isData(path) || (openFiles.includes(path) && !path.endsWith('.jar'));
    },
  };
}
