/** Asks the system which local processes own the client's ends of connections. */

import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { orElse, portOf, processIds, socketsAt, socketsOf } from './linux-sockets.ts';
import { programName } from './program-name.ts';

export interface ClientProcess {
  readonly pid: number;
  readonly program: string;
}

/** By the client's port. A connection that has ended, or that comes from a container or another user, has none. */
export type Owners = ReadonlyMap<number, ClientProcess>;

/** Returns the output of a program. It is empty if the program is missing or has found nothing. */
export type RunProgram = (file: string, args: readonly string[]) => Promise<string>;

const newestMax = 20;
const timeoutMs = 5_000;
const outputBytesMax = 16 * 1024 * 1024;

const runProgram: RunProgram = (file, args) =>
  new Promise((resolve) => {
    // lsof exits with 1 if it cannot read some process, and still prints the others.
    execFile(file, args, { timeout: timeoutMs, maxBuffer: outputBytesMax, windowsHide: true }, (_, output) =>
      resolve(output),
    );
  });

/** The processes in `likely` are searched first. */
export async function findOwners(addresses: readonly string[], likely: readonly number[]): Promise<Owners> {
  if (process.platform === 'linux') return linuxOwners(addresses, likely);
  return (process.platform === 'win32' ? windowsOwners : lsofOwners)(addresses, runProgram);
}

function linuxOwners(addresses: readonly string[], likely: readonly number[]): Owners {
  // Reading the table takes milliseconds, after which a short session may have closed its descriptor.
  const earlier = new Map(likely.map((pid) => [pid, socketsOf(pid)]));
  const sockets = new Map(socketsAt(addresses));
  const owners = new Map<number, ClientProcess>();
  const search = (pids: readonly number[]) => {
    for (const pid of pids) {
      if (sockets.size === 0) return;
      const owned = (earlier.get(pid) ?? socketsOf(pid)).filter((socket) => sockets.has(socket));
      const line = owned.length === 0 ? '' : orElse(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8'), '');
      const owner = { pid, program: programName(line.split('\0').filter((word) => word !== '')) };
      for (const socket of owned) {
        if (line !== '') owners.set(sockets.get(socket) ?? 0, owner);
        sockets.delete(socket);
      }
    }
  };
  search(likely);
  const pids = sockets.size === 0 ? [] : processIds();
  search(pids.slice(0, newestMax));
  // Only a connection that still exists is worth a search of all processes.
  if (sockets.size > 0 && [...socketsAt(addresses).keys()].some((socket) => sockets.has(socket)))
    search(pids.slice(newestMax));
  return owners;
}

export async function lsofOwners(
  addresses: readonly string[],
  run: RunProgram = runProgram,
): Promise<Owners> {
  const listed = await run('lsof', ['-nP', '-iTCP', '-sTCP:ESTABLISHED', '-Fpn']);
  const pids = listed
    .split(/^p/m)
    .flatMap((fields) =>
      [...fields.matchAll(/^n\S+:(\d+)->(?:127\.|\[::1\]|\[::(?:ffff:)?127\.)/gm)].map(
        ([, port]) => [Number(port), Number.parseInt(fields, 10)] as const,
      ),
    );
  return withPrograms(addresses, pids, async (pid) => {
    const [executable, line] = await Promise.all(
      ['comm=', 'args='].map(async (field) => (await run('ps', ['-ww', '-o', field, '-p', `${pid}`])).trim()),
    );
    // macOS gives the whole path of the executable, which can contain spaces.
    const words = line?.startsWith(`${executable} `)
      ? [executable ?? '', ...line.slice(`${executable} `.length).split(' ')]
      : (line?.split(' ') ?? []);
    return words.map((word, index) => (index === 0 ? word.replace(/Python$/, 'python') : word));
  });
}

export async function windowsOwners(addresses: readonly string[], run: RunProgram): Promise<Owners> {
  // The name of the state depends on the language of Windows.
  const rows = (await run('netstat', ['-ano'])).matchAll(
    /^ *TCP +\S+:(\d+) +(?:127\.|\[::1\])\S* .* (\d+)\s*$/gm,
  );
  const pids = [...rows].map(([, port, pid]) => [Number(port), Number(pid)] as const);
  return withPrograms(addresses, pids, async (pid) => {
    const task = await run('tasklist', ['/fo', 'csv', '/nh', '/fi', `pid eq ${pid}`]);
    return /^"([^"]+)"/m.exec(task)?.slice(1) ?? [];
  });
}

async function withPrograms(
  addresses: readonly string[],
  pids: readonly (readonly [port: number, pid: number])[],
  commandOf: (pid: number) => Promise<readonly string[]>,
): Promise<Owners> {
  const ports = new Set(addresses.map(portOf));
  const programs = new Map<number, string>();
  const owners = new Map<number, ClientProcess>();
  for (const [port, pid] of pids) {
    if (!ports.has(port) || pid === 0) continue;
    const program = programs.get(pid) ?? programName(await commandOf(pid));
    programs.set(pid, program);
    if (program !== '') owners.set(port, { pid, program });
  }
  return owners;
}
