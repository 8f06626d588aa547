/** Adds what the saved connections have observed to the signs of each member. */
import { epochOf } from '#api/history/log-ranges.ts';
import { isServing } from '../../repair-plan/predicates.ts';
import type { ReachedZxid } from '../../repair-plan/reached-zxid.ts';
import type { Member } from '../../repair-plan/situation.ts';
import type { Ensemble } from '../servers/ensemble.ts';
import { collectedAtMs } from '../servers/running-state.ts';
import { linesOf } from '../servers/server-list.ts';

export interface ConnectionFacts {
  readonly signs: readonly ReachedZxid[];
  /** The last loss that a person has accepted: the zxid before it, and the time at which it was found. */
  readonly accepted: { readonly zxid: number; readonly atMs: number } | null;
  /**
   * The hosts in the ensemble's server list, if a person has supplied the files. Those may then belong to another
   * ensemble, or be older than an observation.
   */
  readonly listedHosts: readonly string[] | null;
}

export function withObservedSigns(
  members: readonly Member[],
  { servers }: Ensemble,
  connections: readonly ConnectionFacts[],
): readonly Member[] {
  const hosts = servers.flatMap(linesOf).flatMap((line) => line.hosts);
  const own = connections.filter(
    ({ listedHosts }) =>
      !listedHosts?.length || hosts.length === 0 || listedHosts.some((host) => hosts.includes(host)),
  );
  // A server that was running has gone on since its files were copied.
  const precedesFiles = ({ atMs }: ReachedZxid) =>
    !members.some(isServing) &&
    members.every(({ state }) => state !== 'unknown') &&
    !servers.some((server) => collectedAtMs(server) < (atMs ?? 0));
  const observed = own.flatMap(({ signs, listedHosts }) =>
    signs.filter((it) => listedHosts === null || it.served?.isLost || precedesFiles(it)),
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
