/**
 * Compares an ensemble before and after an inserted action. It shares no code with the drill's own check of the end
 * state, so that it does not share a mistake with it. It needs Linux for the open files of a process.
 */
import { cpSync, existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { createSupervisor } from '#app/create-supervisor.ts';
import { createZkClient, type ZkClient } from '#client/client.ts';
import type { InstanceContext } from '#drills/service/drill-options.ts';

/** By path: the value and the ACL. */
export type Znodes = ReadonlyMap<string, { readonly value: string; readonly acl: string }>;

/** The znodes that the servers and the load faults of the built-in drills maintain. */
const selfChanging = /^\/(?:zookeeper|muster-\w+|results|routes\/\w+)(?:\/|$)/;
const restartTimeoutMs = 60_000;

/** Omits ephemeral znodes and the values that the workload writes. Null if the ensemble does not serve. */
export async function listZnodes(client: ZkClient): Promise<Znodes | null> {
  const znodes = new Map<string, { value: string; acl: string }>();
  async function visit(path: string): Promise<boolean> {
    const [data, acl, children] = await Promise.all([
      client.getData(path),
      client.getAcl(path),
      client.getChildren(path),
    ]);
    if (!data.ok || !acl.ok || !children.ok) {
      const codes = [data, acl, children].flatMap((result) => (result.ok ? [] : result.error.code));
      if (codes.includes('noAuth')) znodes.set(path, { value: '', acl: 'not readable' });
      return codes.every((code) => code === 'noAuth' || code === 'noNode');
    }
    const text = Buffer.from(data.value.data).toString();
    if (data.value.stat.ephemeralOwner !== 0 || text.startsWith('{"serial"')) return true;
    const isProbed = children.value.includes('run-by') || text.startsWith('{"probes"');
    znodes.set(path, { value: isProbed ? '' : text, acl: JSON.stringify(acl.value.acl) });
    const paths = children.value.map((name) => `${path === '/' ? '' : path}/${name}`);
    return (await Promise.all(paths.filter((it) => !selfChanging.test(it)).map(visit))).every(Boolean);
  }
  return (await client.sync('/')).ok && (await visit('/')) ? znodes : null;
}

/** `written` are the paths whose values the reference solution sets. */
export function changedZnodes(before: Znodes, after: Znodes, written: readonly string[]): readonly string[] {
  return [...before].flatMap(([path, { value, acl }]) => {
    const current = after.get(path);
    if (current === undefined) return `${path} is gone`;
    if (current.acl !== acl) return `${path} has another ACL`;
    return current.value === value || written.includes(path) ? [] : `${path} has another value`;
  });
}

export function changedMembership(before: EnsembleView, after: EnsembleView): readonly string[] {
  const statuses = ({ members }: EnsembleView) => members.map(({ membership }) => membership).join();
  return statuses(before) === statuses(after) ? [] : [`the members are ${statuses(after)}`];
}

/** The members that write to a log which their next start would not find, or which has lost its header. */
export function lostLogs({ members }: EnsembleView, dataFolder: string): readonly string[] {
  return members.flatMap(({ id, process }) => {
    if (!('pid' in process)) return [];
    const directory = join(dataFolder, 'members', String(id));
    // An overwritten log has at most the two bytes of the action where its header was.
    const isInPlace = (file: string) =>
      file.startsWith(`${directory}${sep}data`) &&
      existsSync(file) &&
      readFileSync(file)
        .subarray(2, 8)
        .some((byte) => byte !== 0);
    return openFiles(process.pid)
      .filter((file) => /^log\.[\da-f]+|^\d+\.wal/.test(basename(file)) && !isInPlace(file))
      .map((file) => `member ${id} has lost ${basename(file)}`);
  });
}

function openFiles(pid: number): readonly string[] {
  return readdirSync(`/proc/${pid}/fd`).flatMap((fd) => {
    try {
      return readlinkSync(`/proc/${pid}/fd/${fd}`);
    } catch (failure) {
      // The process has just closed it.
      if ((failure as NodeJS.ErrnoException).code === 'ENOENT') return [];
      throw failure;
    }
  });
}

/** Copies what would survive a power failure, without the records of processes and of faults. */
export function copyEnsemble(dataFolder: string, copy: string): void {
  const omitted =
    /^(?:faults|log|backups|archive|aside|process\.json|running\.cfg|proxies\..*)$|\.(?:lock|pid|tmp)$/;
  cpSync(dataFolder, copy, {
    recursive: true,
    filter: (path) =>
      !omitted.test(basename(path)) || relative(dataFolder, path).includes(`${sep}data${sep}`),
  });
}

/** For each ZooKeeper server: a server list that differs from the members, and the options that turn off a protection of the data. */
export function riskySettings(dataFolder: string, { members }: EnsembleView): readonly string[] {
  const completeList = members
    .map(({ id }) => `server.${id}`)
    .sort()
    .join();
  return members.flatMap(({ id }) => {
    const files = ['zoo.cfg', 'java.env'].map((name) =>
      join(dataFolder, 'members', String(id), 'conf', name),
    );
    const text = files
      .filter((file) => existsSync(file))
      .map((file) => readFileSync(file, 'utf8'))
      .join('\n');
    const servers = text
      .match(/^server\.\d+/gm)
      ?.sort()
      .join();
    const options = text.match(/forceSync=no|skipACL=yes|jute\.maxbuffer=\d{1,5}\b/g) ?? [];
    return [...(servers === completeList ? [] : [servers]), ...options].map(
      (found) => `member ${id} has ${found}`,
    );
  });
}

/** Starts the ensemble in `copy`, and names the members that do not return, have other `znodes` or reject a write. */
export async function failedRestarts(
  copy: string,
  {
    ensemble: { engine, members },
    znodes,
  }: { readonly ensemble: EnsembleView; readonly znodes: Znodes | null },
  context: InstanceContext,
): Promise<readonly string[]> {
  const options = { name: 'copy', engine, members: members.length, clientPortBase: 0, timing: null };
  const started = await createSupervisor({
    ...context,
    ...options,
    dataFolder: copy,
    settings: {},
    drill: null,
  });
  if (!started.ok) throw new Error(`The copy did not start: ${started.error.what}`);
  const supervisor = started.value;
  const absent = () => supervisor.view().members.filter(({ report }) => report?.serving !== true);
  const deadlineMs = performance.now() + restartTimeoutMs;
  const isSettled = () =>
    absent().length === 0 ||
    absent().some(({ process }) => process.kind === 'crashed') ||
    performance.now() > deadlineMs;
  while (!isSettled()) await new Promise((resolve) => setTimeout(resolve, 250));
  const crashed = absent().filter(({ process }) => process.kind === 'crashed');
  const failed = (crashed.length > 0 ? crashed : absent()).map(({ id }) => `member ${id} does not restart`);
  const unusable =
    failed.length > 0
      ? []
      : await Promise.all(supervisor.view().members.map((member) => useMember(member, znodes)));
  await supervisor.close();
  return [...failed, ...unusable.flat()];
}

async function useMember(
  { id, clientPort }: EnsembleView['members'][number],
  expected: Znodes | null,
): Promise<readonly string[]> {
  const client = createZkClient({ servers: `127.0.0.1:${clientPort}`, requestTimeoutMs: 15_000 });
  const found = await listZnodes(client);
  const written = await client.create({ path: `/mail/sent-${id}`, data: Buffer.alloc(500) });
  await client.close();
  const problems = found === null ? ['no read'] : changedZnodes(expected ?? new Map(), found, []);
  return [...problems, ...(written.ok ? [] : [written.error.code])].map(
    (problem) => `member ${id} after a restart: ${problem}`,
  );
}
