/** The fault `startRemovedMember`: runs a removed member on its old data and configuration, to exercise fencing. */

import { existsSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import type { ApiError } from '#api/errors.ts';
import { noMemberFaults } from '#api/faults/definition/member-faults.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { embeddedLauncher } from '#control/supervisor/embedded-driver.ts';
import type { EnsembleRecord, Tombstone } from '#control/supervisor/ensemble-file.ts';
import type { EnsembleStore } from '#control/supervisor/ensemble-store.ts';
import { Member } from '#control/supervisor/member.ts';
import { configurationOf } from '#control/supervisor/member-configuration.ts';
import { planPorts } from '#control/supervisor/ports.ts';
import { ReportOrder } from '#control/supervisor/report-order.ts';
import type { SpawnPort } from '#control/supervisor/spawn-port.ts';
import type { DrillOptions } from '#control/supervisor/supervisor-options.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { faultsErrors, faultsMessages } from '#i18n/messages/faults.en.ts';
import type { FaultHandle } from './fault-handle.ts';

type ArchivedMember = Tombstone & { readonly archive: string };

/** The latest archived incarnation of each removed member, by member ID. */
export function archivedMembers(
  dataFolder: string,
  { removed }: EnsembleRecord,
): ReadonlyMap<number, ArchivedMember> {
  const byId = new Map<number, ArchivedMember>();
  for (const { archive, ...tombstone } of removed) {
    if (archive !== null && existsSync(join(dataFolder, archive)))
      byId.set(tombstone.member, { ...tombstone, archive });
  }
  return byId;
}

export interface RemovedMemberOptions {
  readonly ensembleStore: EnsembleStore;
  readonly spawn: SpawnPort;
  readonly memberModule: string;
  readonly drill: DrillOptions | null;
}

export class RemovedMemberProcesses {
  readonly #options: RemovedMemberOptions;
  readonly #processes = new Map<string, Member>();

  constructor(options: RemovedMemberOptions) {
    this.#options = options;
  }

  /** Runs on a copy, so that the archive is not modified. */
  async start(handle: FaultHandle, id: number): Promise<Result<null, ApiError>> {
    const { ensembleStore, drill } = this.#options;
    const archives = archivedMembers(ensembleStore.path, ensembleStore.record);
    const archived = archives.get(id);
    if (archived === undefined) return fail(noArchive([...archives.keys()]));
    const recorded = handle.addUndoStep({ kind: 'stopRemovedMember', member: id });
    if (!recorded.ok) return recorded;
    const folders = handle.foldersOf(id);
    const ports = await planPorts([archived.endpoints?.clientPort ?? 0, archived.endpoints?.peerPort ?? 0]);
    const [clientPort, peerPort] = ports ?? [];
    if (clientPort === undefined || peerPort === undefined)
      return fail(startFailed(id, faultsMessages.noFreePort));
    try {
      await cp(join(ensembleStore.path, archived.archive), folders.data, { recursive: true });
    } catch (failure) {
      return fail(startFailed(id, errorText(failure)));
    }
    const record = recordBeforeRemoval(ensembleStore.record, archived, { clientPort, peerPort });
    const member = new Member(id, folders, {
      reportOrder: new ReportOrder(),
      launcher: embeddedLauncher(this.#options),
      configuration: () =>
        configurationOf(id, { dataFolder: handle.folder, record, faults: noMemberFaults, drill }),
      refusal: () => null,
      created: () => undefined,
      changed: () => undefined,
      event: () => undefined,
      steps: () => undefined,
      traffic: () => undefined,
      reconfigure: async () => ({
        kind: 'refused',
        error: 'reconfigInProgress',
        reason: faultsMessages.removedMemberReconfigRejected,
      }),
    });
    this.#processes.set(keyOf(handle, id), member);
    const started = await member.start();
    const what = faultsMessages.removedMemberStarted({ clientPort });
    handle.log(started.ok ? what : faultsMessages.startFailed({ reason: started.error.what }), id);
    return ok(null);
  }

  /** A process exits on its own once it learns that its member was removed. */
  isRunning(fault: string, id: number): boolean {
    return this.#processes.get(keyOf({ id: fault }, id))?.isDown === false;
  }

  async close(): Promise<void> {
    await Promise.all([...this.#processes.values()].map((member) => member.close()));
  }

  async stop(handle: FaultHandle, id: number): Promise<void> {
    await this.#processes.get(keyOf(handle, id))?.close();
    this.#processes.delete(keyOf(handle, id));
  }
}

function keyOf(handle: Pick<FaultHandle, 'id'>, id: number): string {
  return `${handle.id} ${id}`;
}

function recordBeforeRemoval(
  record: EnsembleRecord,
  { member: id, incarnation }: Tombstone,
  ports: { readonly clientPort: number; readonly peerPort: number },
): EnsembleRecord {
  const others = record.members.filter((member) => member.id !== id);
  const { settings } = record;
  return {
    ...record,
    members: [...others, { id, ...ports, adminPort: 0, incarnation, membership: 'voter' }],
    removed: [],
    settings: { ...settings, clients: { ...settings.clients, tlsPortBase: null } },
  };
}

/** `members` lists the members that do have an archive. */
export function noArchive(members: readonly number[]): ApiError {
  return {
    code: 'refused',
    what:
      members.length === 0
        ? faultsMessages.noArchives
        : faultsMessages.availableArchives({ members: members.join(', ') }),
    meaning: faultsMessages.noArchiveDetail,
    todo: faultsMessages.noArchiveHint,
    facts: { reason: 'nobodyBuried' },
  };
}

function startFailed(member: number, problem: DisplayText): ApiError {
  return faultsErrors.removedMemberFailed({ member, problem }, { member });
}
