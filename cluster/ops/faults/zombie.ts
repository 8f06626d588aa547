/** The `zombie` fault (F23): runs a removed member on its old data and configuration, to exercise fencing. */
import { existsSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import type { ApiError } from '../../api/errors.ts';
import { errorText } from '../../base/i18n/error.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { noMemberFaults } from '../../fault/member-faults.ts';
import type { EnsembleRecord, Tombstone } from '../../supervisor/ensemble-file.ts';
import type { EnsembleStore } from '../../supervisor/ensemble-store.ts';
import { operationFailed } from '../../supervisor/failures.ts';
import { Member } from '../../supervisor/member.ts';
import { configurationOf } from '../../supervisor/member-facts.ts';
import { planPorts } from '../../supervisor/ports.ts';
import { ReportOrder } from '../../supervisor/report-order.ts';
import type { SpawnPort } from '../../supervisor/spawn-port.ts';
import type { DrillOptions } from '../../supervisor/supervisor-options.ts';
import type { FaultInHand } from './fault-in-hand.ts';

type Buried = Tombstone & { readonly archive: string };

/** The latest archived incarnation of each removed member, by member ID. */
export function buried(dataFolder: string, { removed }: EnsembleRecord): ReadonlyMap<number, Buried> {
  const found = new Map<number, Buried>();
  for (const { archive, ...tombstone } of removed) {
    if (archive !== null && existsSync(join(dataFolder, archive)))
      found.set(tombstone.member, { ...tombstone, archive });
  }
  return found;
}

export interface Graveyard {
  readonly ensembleStore: EnsembleStore;
  readonly spawn: SpawnPort;
  readonly memberModule: string;
  readonly drill: DrillOptions | null;
}

export class Zombies {
  readonly #graveyard: Graveyard;
  readonly #walking = new Map<string, Member>();

  constructor(graveyard: Graveyard) {
    this.#graveyard = graveyard;
  }

  /** Runs on a copy, so that the archive is not modified. */
  async raise(hand: FaultInHand, id: number): Promise<Result<null, ApiError>> {
    const { ensembleStore, spawn, memberModule, drill } = this.#graveyard;
    const graves = buried(ensembleStore.path, ensembleStore.record);
    const grave = graves.get(id);
    if (grave === undefined) return fail(nobodyBuried([...graves.keys()]));
    const owed = hand.owe({ kind: 'endZombie', member: id });
    if (!owed.ok) return owed;
    const folders = hand.foldersOf(id);
    const ports = await planPorts([grave.place?.clientPort ?? 0, grave.place?.peerPort ?? 0]);
    const [clientPort, peerPort] = ports ?? [];
    if (clientPort === undefined || peerPort === undefined)
      return fail(notRaised(id, faultsMessages.noFreePort));
    try {
      await cp(join(ensembleStore.path, grave.archive), folders.data, { recursive: true });
    } catch (failure) {
      return fail(notRaised(id, errorText(failure)));
    }
    const record = asItWas(ensembleStore.record, grave, { clientPort, peerPort });
    const member = new Member(id, folders, {
      reportOrder: new ReportOrder(),
      spawn,
      memberModule,
      configuration: () =>
        configurationOf(id, { dataFolder: hand.folder, record, faults: noMemberFaults, drill }),
      refusal: () => null,
      created: () => undefined,
      changed: () => undefined,
      event: () => undefined,
      reconfigure: async () => ({
        kind: 'refused',
        error: 'reconfigInProgress',
        reason: faultsMessages.zombieReconfigRejected,
      }),
    });
    this.#walking.set(nameOf(hand, id), member);
    const started = await member.start();
    const what = faultsMessages.zombieStarted({ clientPort });
    hand.did(started.ok ? what : faultsMessages.startFailed({ reason: started.error.what }), id);
    return ok(null);
  }

  /** A process exits on its own once it learns that its member was removed. */
  isWalking(fault: string, id: number): boolean {
    return this.#walking.get(nameOf({ id: fault }, id))?.isDown === false;
  }

  async close(): Promise<void> {
    await Promise.all([...this.#walking.values()].map((member) => member.close()));
  }

  async end(hand: FaultInHand, id: number): Promise<void> {
    await this.#walking.get(nameOf(hand, id))?.close();
    this.#walking.delete(nameOf(hand, id));
  }
}

function nameOf(hand: Pick<FaultInHand, 'id'>, id: number): string {
  return `${hand.id} ${id}`;
}

function asItWas(
  record: EnsembleRecord,
  { member: id, incarnation }: Tombstone,
  ports: { readonly clientPort: number; readonly peerPort: number },
): EnsembleRecord {
  const others = record.members.filter((member) => member.id !== id);
  const { settings } = record;
  return {
    ...record,
    members: [...others, { id, ...ports, adminPort: 0, incarnation, standing: 'voter' }],
    removed: [],
    settings: { ...settings, clients: { ...settings.clients, tlsPortBase: null } },
  };
}

/** `members` lists the members that do have an archive. */
export function nobodyBuried(members: readonly number[]): ApiError {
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

function notRaised(member: number, problem: DisplayText): ApiError {
  return operationFailed(member, {
    what: faultsMessages.zombieFailed({ member, problem }),
    meaning: faultsMessages.zombieFailedDetail,
    todo: faultsMessages.zombieFailedHint,
  });
}
