/** Generates and applies the failures after which a person decides: lost disks, restores, membership changes and a full disk. */

import { closeSync, openSync, rmSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import type { EngineName } from '#api/engine/engines.ts';
import type { MemberView } from '#api/ensemble/ensemble.ts';
import { faultRequest } from '#api/faults/faults.ts';
import { type RestorePlan, restoreRequest } from '#api/recovery/backups.ts';
import { unreachable } from '#base/assert.ts';
import { majorityOf } from '#base/majority.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import { isSystemError } from '#control/jobs/file-errors.ts';
import { deliverSignal } from '#control/supervisor/process-identity.ts';
import type { Books } from './books.ts';
import type { Witnesses } from './witnesses.ts';

export type Disaster =
  | {
      readonly kind: 'loseDisks';
      readonly count: 'majority' | 'all';
      /** How the other members fall behind. */
      readonly lag: 'stop' | 'kill' | null;
      /** A further backup is taken after they have. */
      readonly hasNewerBackup: boolean;
      /** The directories are removed in a shell, instead of by a fault. */
      readonly isByHand: boolean;
      /** The position of the choice that the operator takes, if there are that many. */
      readonly choice: number;
    }
  | {
      readonly kind: 'restore';
      readonly path: string;
      readonly existing: 'replace' | 'overwrite';
      readonly backup: 'first' | 'last';
    }
  | { readonly kind: 'change'; readonly change: 'add' | 'remove' | 'replace'; readonly isLeader: boolean }
  | { readonly kind: 'fullDisk' };

export function drawDisasters(random: SeededRandom, engine: EngineName): readonly Disaster[] {
  const loseDisks = (): Disaster => ({
    kind: 'loseDisks',
    count: random.pick(['majority', 'majority', 'majority', 'all']),
    lag: random.pick(['stop', 'kill', 'kill', null]),
    hasNewerBackup: random.chance(0.25),
    isByHand: random.chance(0.3),
    choice: random.pick([0, 0, 1]),
  });
  const restore = (): Disaster => ({
    kind: 'restore',
    ...random.pick([
      { path: '/', existing: 'replace' },
      { path: '/', existing: 'replace' },
      { path: '/books', existing: 'replace' },
      { path: '/books', existing: 'overwrite' },
    ] as const),
    backup: random.pick(['first', 'last']),
  });
  const change = (): Disaster => ({
    kind: 'change',
    change: random.pick(['add', 'remove', 'replace']),
    isLeader: random.chance(0.5),
  });
  // Muster does not change the membership of ZooKeeper.
  const kinds = [loseDisks, loseDisks, restore, ...(engine === 'zookeeper' ? [] : [change])];
  if (random.chance(0.15)) return [{ kind: 'fullDisk' }];
  return Array.from({ length: random.pick([1, 1, 2]) }, () => random.pick(kinds)());
}

export interface Site {
  readonly send: <Name extends CommandName>(
    name: Name,
    input: CommandInput<Name>,
  ) => Promise<CommandOutput<Name>>;
  readonly books: Books;
  readonly withoutBooking: Witnesses['withoutBooking'];
  /** A file on the volume of the data folder. */
  readonly filler: string;
}

/** The clients write during this time. */
const writingMs = 2_000;

export async function applyDisaster(disaster: Disaster, site: Site): Promise<void> {
  const { members, leader } = await site.send('ensemble.read', {});
  const ordered = members.toSorted((a, b) => Number(a.id === leader) - Number(b.id === leader));
  await sleep(writingMs);
  switch (disaster.kind) {
    case 'loseDisks':
      return loseDisks(disaster, ordered, site);
    case 'restore':
      return restore(disaster, site);
    case 'change': {
      const member = ordered.at(disaster.isLeader ? -1 : 0)?.id ?? 0;
      const { change: kind } = disaster;
      await site.send('change.start', {
        change: kind === 'add' ? { kind, promote: true } : { kind, member },
      });
      return;
    }
    case 'fullDisk':
      fill(site.filler);
      // The members still have room in their last pages.
      await sleep(5 * writingMs);
      return;
    default:
      return unreachable(disaster);
  }
}

/** The leader is the last of the members. */
export async function loseDisks(
  { count, lag, hasNewerBackup, isByHand }: Extract<Disaster, { kind: 'loseDisks' }>,
  members: readonly MemberView[],
  { send }: Pick<Site, 'send'>,
): Promise<void> {
  const inject = (fault: object, targets: readonly MemberView[]) =>
    send('fault.inject', faultRequest.parse({ fault, target: targets.map(({ id }) => id).join() }));
  const minority = members.slice(0, -majorityOf(members.length));
  const lost = count === 'all' ? members : members.slice(minority.length);
  if (lag !== null && minority.length > 0) await inject({ kind: lag }, minority);
  if (hasNewerBackup) await sleep(writingMs).then(() => send('backup.take', { to: null }));
  await sleep(writingMs);
  if (!isByHand) {
    await inject({ kind: 'deleteFiles', stateAfter: 'down' }, lost);
    return;
  }
  const { members: present, engine } = await send('ensemble.read', {});
  for (const { id, process } of present)
    if (lost.some((it) => it.id === id) && 'pid' in process) deliverSignal(process.pid, 'SIGKILL');
  await sleep(200);
  // A ZooKeeper server cannot start without its `myid`, which an operator would write again.
  for (const { dataFolder } of lost)
    rmSync(engine === 'zookeeper' ? join(dataFolder, 'version-2') : dataFolder, {
      recursive: true,
      force: true,
      maxRetries: 3,
    });
}

/** The last backup can be the one that an earlier restore has taken, which brings lost writes back. */
async function restore(
  { path, existing, backup }: Extract<Disaster, { kind: 'restore' }>,
  { send, books, withoutBooking }: Site,
) {
  const { backups } = await send('backup.list', {});
  const request = restoreRequest.parse({
    backup: backups.at(backup === 'first' ? 0 : -1)?.name,
    path,
    existing,
  });
  // The plan of a partial restore is valid only while no client changes its znodes.
  const run = async (attemptsLeft = 3): Promise<readonly [RestorePlan, CommandOutput<'backup.restore'>]> => {
    const plan = await send('backup.plan', request);
    try {
      return [plan, await send('backup.restore', { ...request, confirm: plan.id })];
    } catch (failure) {
      // A full restore is refused if it would lose far more than its preview, and an operator then confirms again.
      if (path !== '/' || attemptsLeft === 1 || !String(failure).includes('the current plan')) throw failure;
      return run(attemptsLeft - 1);
    }
  };
  const [plan, restored] = await (path === '/' ? run() : withoutBooking(run));
  const { connect } = await send('ensemble.read', {});
  await books.compare(connect, {
    'before the restore': plan.lostWrites,
    'after the restore': restored.lostWrites,
  });
}

function fill(file: string): void {
  const descriptor = openSync(file, 'w');
  try {
    for (const block = Buffer.alloc(1 << 20); ; ) writeSync(descriptor, block);
  } catch (failure) {
    if (!isSystemError(failure) || failure.code !== 'ENOSPC') throw failure;
  } finally {
    closeSync(descriptor);
  }
}
