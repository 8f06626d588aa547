/**
 * How the CLI finds what is running: one file per instance (a process can run several), with its address and token, readable by
 * its user only (0600 in a 0700 folder; on Windows the user's own folder keeps others out). A file
 * whose process is gone is removed by whoever comes across it.
 */
import { createHash } from 'node:crypto';
import { chmodSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { fail, ok, type Result } from '../base/result.ts';
import type { Stop } from '../base/scope.ts';
import { makeFolder } from '../supervisor/make-folder.ts';

export const instance = z.object({
  format: z.literal(1),
  pid: z.number().int().positive(),
  dataFolder: z.string(),
  /** `http://127.0.0.1:PORT/`, without the token. */
  url: z.string(),
  token: z.string(),
  /** ZooKeeper connection string. */
  connect: z.string(),
  startedAtMs: z.number(),
  /** The run of the drill that it exists for; null: it is an ensemble of its own. */
  drill: z.string().nullable().default(null),
  /** The connection that it is the console of; null: the ensemble is run here. */
  connection: z.string().nullable().default(null),
});
export type Instance = z.infer<typeof instance>;

/** Makes an instance known; the returned stop withdraws it. */
export function publishInstance(folder: string, content: Instance): Stop {
  makeFolder(folder);
  chmodSync(folder, 0o700);
  const path = fileOf(folder, content);
  const draft = `${path}.draft`;
  writeFileSync(draft, `${JSON.stringify(content)}\n`, { mode: 0o600 });
  renameSync(draft, path);
  return () => rmSync(path, { force: true });
}

/** Forgets an instance that does not answer: its process number belongs to something else now. */
export function withdrawInstance(folder: string, gone: Instance): void {
  rmSync(fileOf(folder, gone), { force: true });
}

/** The running instances, oldest first. Files of processes that are gone are removed. */
export function readInstances(folder: string): readonly Instance[] {
  const found: Instance[] = [];
  for (const name of namesIn(folder)) {
    const path = join(folder, name);
    const content = readInstance(path);
    if (content !== null && isAlive(content.pid)) found.push(content);
    else rmSync(path, { force: true });
  }
  return found.sort((one, other) => one.startedAtMs - other.startedAtMs);
}

export type ChooseFailure =
  | { readonly kind: 'none'; readonly dataFolder: string | null }
  | { readonly kind: 'several'; readonly instances: readonly Instance[] };

export interface WantedInstance {
  /** Null: the only one there is. */
  readonly dataFolder: string | null;
  /** One of a drill, or an ordinary one; the other kind is meant when there is none of this. */
  readonly ofDrill: boolean;
}

export function chooseInstance(
  instances: readonly Instance[],
  { dataFolder, ofDrill }: WantedInstance,
): Result<Instance, ChooseFailure> {
  const own = instances.filter(({ connection }) => connection === null);
  const usual = own.filter(({ drill }) => (drill !== null) === ofDrill);
  const unnamed = usual.length === 0 ? own : usual;
  const fitting = dataFolder === null ? unnamed : own.filter((one) => one.dataFolder === dataFolder);
  const [first, second] = fitting;
  if (first === undefined) return fail({ kind: 'none', dataFolder });
  return second === undefined ? ok(first) : fail({ kind: 'several', instances: fitting });
}

/** A connection that is opened anew has two consoles for a moment: their addresses tell them apart. */
function fileOf(folder: string, { pid, dataFolder, url }: Instance): string {
  const which = createHash('sha256').update(`${url} ${dataFolder}`).digest('hex').slice(0, 8);
  return join(folder, `${pid}-${which}.json`);
}

/** Only files that this module writes: a foreign one in the folder is left alone. */
function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder).filter((name) => /^[0-9]+(?:-[0-9a-f]+)?\.json$/.test(name));
  } catch (failure) {
    const { code } = failure as NodeJS.ErrnoException;
    // Not there, or below what is a file: no instance ever ran from here. One that starts is told why not.
    if (code === 'ENOENT' || code === 'ENOTDIR') return [];
    throw failure;
  }
}

function readInstance(path: string): Instance | null {
  try {
    return instance.safeParse(JSON.parse(readFileSync(path, 'utf8'))).data ?? null;
  } catch {
    // Withdrawn this moment, or not written by this version: not an instance to talk to.
    return null;
  }
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (failure) {
    // EPERM: it lives, under another user.
    return (failure as NodeJS.ErrnoException).code === 'EPERM';
  }
}
