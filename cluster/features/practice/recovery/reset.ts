/** Archives the ensemble of a data folder and records a new, empty one in its place. */

import { cpSync, existsSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fail, ok, type Result } from '#base/result.ts';
import { portsFileOf } from '#control/drivers/zookeeper/server-ports.ts';
import { archivePath, historyFolder, saveRecord } from '#control/supervisor/data-folder.ts';
import type { EnsembleRecord } from '#control/supervisor/ensemble-file.ts';
import type { StartError } from '#control/supervisor/failures.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import { newRecord } from '#control/supervisor/plan.ts';
import { planPorts } from '#control/supervisor/ports.ts';
import { syncFolder } from '#engine/runtime/durable-file.ts';
import { errorText } from '#i18n/error.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { rebuildFolders } from './install-rebuild.ts';

/** The next start replaces a port that is not free. */
const unassignedPeerPort = 28_880;

/**
 * No member may be running. The new record is in the state `creating`, and keeps the engine, the settings and the
 * ports. It is saved last, so an interrupted reset can be repeated. `archive` is relative to the data folder.
 */
export async function resetFolder(
  path: string,
  before: EnsembleRecord,
  save = (record: EnsembleRecord) => saveRecord(path, record),
): Promise<Result<{ readonly archive: string }, StartError>> {
  const record = await successorOf(before);
  if (record === null) return fail(supervisorErrors.noPorts({ base: before.clientPortBase }));
  let archive = archivePath('ensemble', Date.now());
  for (let count = 2; existsSync(join(path, archive)); count += 1)
    archive = archivePath(`ensemble-${count}`, Date.now());
  try {
    const target = join(path, archive);
    makeFolder(target);
    if (existsSync(join(path, 'ensemble.json')))
      cpSync(join(path, 'ensemble.json'), join(target, 'ensemble.json'));
    const folders = {
      members: join(path, 'members'),
      faults: join(path, 'faults'),
      rebuild: rebuildFolders(path).ready,
    };
    for (const [name, folder] of Object.entries(folders))
      if (existsSync(folder)) renameSync(folder, join(target, name));
    syncFolder(target);
    rmSync(historyFolder(path), { recursive: true, force: true });
  } catch (failure) {
    return fail(supervisorErrors.folderUnusable({ folder: path, problem: errorText(failure) }));
  }
  const saved = save(record);
  return saved.ok ? ok({ archive }) : saved;
}

/** Null if no port is free for a member that had been removed. */
async function successorOf(before: EnsembleRecord): Promise<EnsembleRecord | null> {
  const { name, engine, timing, settings, clientPortBase: base, autopilot, members, removed } = before;
  const hasChanged = removed.some(({ why }) => why === 'removed') || members.length % 2 === 0;
  // Adding and removing members are ways to break the ensemble, so the new one has a usual size again.
  const size = hasChanged && engine !== 'zookeeper' ? (members.length < 5 ? 3 : 5) : members.length;
  const record = {
    ...newRecord({ name, engine, members: size }),
    timing,
    settings,
    autopilot,
    clientPortBase: base,
  };
  const taken = new Set(
    members.flatMap(({ clientPort, peerPort, adminPort }) => [clientPort, peerPort, adminPort]),
  );
  for (const member of record.members) {
    const old = members.find(({ id }) => id === member.id);
    const ports = old
      ? [old.clientPort, old.peerPort, old.adminPort]
      : await planPorts([base === 0 ? 0 : base + member.id - 1, 0, 0], taken);
    if (ports === null) return null;
    for (const port of ports) taken.add(port);
    [member.clientPort = 1, member.peerPort = 1, member.adminPort = 0] = ports;
  }
  return record;
}

/** Stands for an unreadable `ensemble.json`. The engine and the size follow from the other files. */
export function substituteRecord(path: string): EnsembleRecord {
  const engine = existsSync(portsFileOf(path)) ? 'zookeeper' : undefined;
  const record = newRecord({ name: null, engine, members: existsSync(join(path, 'members', '5')) ? 5 : 3 });
  const members = record.members.map((member) => ({
    ...member,
    clientPort: record.clientPortBase + member.id - 1,
    peerPort: unassignedPeerPort + member.id,
  }));
  return { ...record, members };
}
