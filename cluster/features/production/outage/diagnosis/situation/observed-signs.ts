/** Adds what the saved connections have observed to the signs of each member. */
import { epochOf } from '#api/history/log-ranges.ts';
import { isServing } from '../../repair-plan/predicates.ts';
import type { ReachedZxid } from '../../repair-plan/reached-zxid.ts';
import type { Member } from '../../repair-plan/situation.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import { collectedAtMs } from '../servers/running-state.ts';
import { linesOf } from '../servers/server-list.ts';

export interface ConnectionFacts {
  readonly signs: readonly ReachedZxid[];
  /** The last loss that a person has accepted: the zxid before it, and the time at which it was found. */
  readonly accepted: { readonly zxid: number; readonly atMs: number } | null;
  /** The quorum addresses that the connection has read. Empty if they are unknown, or need no comparison. */
  readonly serverList: readonly string[];
  /** Files that a person has supplied can be older than an observation. */
  readonly areFilesSupplied: boolean;
}

/** A person can name the hosts or supply the files of another ensemble, and can edit the connection of an incident. */
export function isAboutServers(
  { serverList }: Pick<ConnectionFacts, 'serverList'>,
  servers: readonly Participant[],
): boolean {
  const listed = servers.flatMap(linesOf).map(({ hosts, ports }) => `${hosts[0]}:${ports[0]}`);
  return serverList.length === 0 || listed.length === 0 || serverList.some((it) => listed.includes(it));
}

/** The zxids that these servers have served to a connection, without those whose loss a person has accepted. */
export const servedZxids = (
  connections: readonly ConnectionFacts[],
  servers: readonly Participant[],
): readonly number[] =>
  connections
    .filter((it) => isAboutServers(it, servers))
    .flatMap(({ signs }) => signs.flatMap(({ zxid, isAccepted }) => (isAccepted ? [] : zxid)));

export function withObservedSigns(
  members: readonly Member[],
  { servers }: Ensemble,
  connections: readonly ConnectionFacts[],
): readonly Member[] {
  const own = connections.filter((it) => isAboutServers(it, servers));
  // A running server may have committed further transactions since its files were copied.
  const precedesFiles = ({ atMs }: ReachedZxid) =>
    !members.some(isServing) &&
    members.every(({ state }) => state !== 'unknown') &&
    !servers.some((server) => collectedAtMs(server) < (atMs ?? 0));
  const observed = own.flatMap(({ signs, areFilesSupplied }) =>
    signs.filter((it) => !areFilesSupplied || it.served?.isLost || precedesFiles(it)),
  );
  // A refused client repeats its attempt, so only its epoch shows to which loss it belongs.
  const isAccepted = ({ zxid, atMs }: ReachedZxid) =>
    own.some(
      ({ accepted }) =>
        accepted !== null &&
        (atMs === null ? epochOf(zxid) <= epochOf(accepted.zxid) : atMs <= accepted.atMs),
    );
  return members.map((member) => ({
    ...member,
    reached: [
      ...(member.reached ?? []).map((it) => (isAccepted(it) ? { ...it, isAccepted: true } : it)),
      ...observed,
    ],
  }));
}
