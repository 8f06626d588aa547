/** Judges whether the files of each member hold its data, and whether the membership is the intended one. */
import { existsSync, readFileSync } from 'node:fs';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { ScannedMember } from '#api/recovery/recovery.ts';
import { hex } from '#base/ids.ts';
import { parseServerSetting } from '#base/server-setting.ts';
import { fieldOf } from '#drills/actions/action-context.ts';
import type { Drill } from '#drills/drill-file.ts';
import { votersOf } from '#drills/members.ts';
import { solutionsOf } from '#drills/solutions.ts';
import type { DisplayText } from '#i18n/message.ts';
import { endStateMessages as messages } from '#i18n/messages/end-state.en.ts';
import { zookeeperDataMessages } from '#i18n/messages/zookeeper-data.en.ts';

type Configuration = ReadonlyMap<string, string>;

/** Why the member's files would not give it the transactions up to `appliedZxid`; null if they would. */
export function findDataProblem(
  { directory }: Pick<ScannedMember, 'directory'>,
  appliedZxid: string,
): DisplayText | null {
  const ifBehind = (zxid: string) =>
    BigInt(zxid) < BigInt(appliedZxid)
      ? messages.filesEndEarly({ zxid: hex(Number(zxid)), applied: hex(Number(appliedZxid)) })
      : null;
  switch (directory.kind) {
    case 'absent':
    case 'empty':
      return messages.noDataFiles;
    case 'unreadable':
      return directory.error.what;
    case 'foreign':
      return messages.foreignDirectory;
    case 'readable': {
      // The member repairs other damage from its own files, such as a snapshot from an older one.
      const damage = directory.damage.find(({ cure }) => cure === 'peers');
      if (damage !== undefined) return damage.what;
      return directory.state === null ? directory.problem : ifBehind(directory.state.zxid);
    }
    case 'server':
      return ifBehind(directory.start?.zxid ?? '0');
  }
}

/**
 * Whether the only flaw in the files of a ZooKeeper server is that the server itself logged transactions out of order.
 * A follower that fails to synchronize (ZOOKEEPER-4394) logs some transactions again, and warns of each such record.
 * A log that the operator has copied causes no such warning.
 */
export function hasLoggedOutOfOrder(
  { directory }: Pick<ScannedMember, 'directory'>,
  processLog: string,
): boolean {
  if (directory.kind !== 'server' || directory.damage.length === 0) return false;
  if (directory.damage.some(({ what }) => String(what) !== String(zookeeperDataMessages.logRewinds)))
    return false;
  return existsSync(processLog) && /Current zxid \d+ is <= \d+/.test(readFileSync(processLog, 'latin1'));
}

/**
 * Whether the drill's own fault has exhausted the heap of a server. That server may have applied a transaction only in
 * part, and saved that tree.
 */
export function hasRunOutOfMemory({ diagnosis }: Drill, processLog: string): boolean {
  if (diagnosis.answer.cause !== 'outOfMemory') return false;
  return existsSync(processLog) && readFileSync(processLog, 'latin1').includes('java.lang.OutOfMemoryError');
}

/** A drill that adds or removes a member states the intended membership in its success conditions. */
export function findMembershipHarm(
  drill: Drill,
  before: EnsembleView,
  after: EnsembleView,
): DisplayText | null {
  const changesMembership = [...drill.method, ...solutionsOf(drill).flat()].some(
    (step) => 'command' in step && ['add', 'remove'].includes(String(fieldOf(step.with['change'], 'kind'))),
  );
  const [intended, voters] = [votersOf(before).length, votersOf(after).length];
  const isUnchanged = voters === intended && after.members.length === before.members.length;
  return changesMembership || isUnchanged
    ? null
    : messages.membershipChanged({ intended, voters, members: after.members.length });
}

/**
 * Whether the next start of a ZooKeeper server would read other servers than it had when the ensemble was created.
 * Other ports are accepted if the server already runs with them, and host names are left to the restart.
 */
export function hasChangedServerList(
  configurations: Readonly<Record<'original' | 'running' | 'next', Configuration>>,
): boolean {
  const { original, running, next } = configurations;
  const isSame = (other: Configuration, describe: typeof rolesIn) => describe(other) === describe(next);
  return !isSame(original, rolesIn) || !(isSame(original, portsIn) || isSame(running, portsIn));
}

const serversIn = (configuration: Configuration) =>
  [...configuration]
    .flatMap(([name, value]) => parseServerSetting(name, value) ?? [])
    .sort((a, b) => a.id - b.id);

const rolesIn = (configuration: Configuration): string =>
  JSON.stringify(serversIn(configuration).map(({ id, isObserver }) => [id, isObserver]));

const portsIn = (configuration: Configuration): string =>
  JSON.stringify([configuration.get('clientPort'), serversIn(configuration).map(({ ports }) => ports)]);
