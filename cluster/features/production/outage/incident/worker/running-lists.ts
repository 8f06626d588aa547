/** After an edit, only the process knows the server list in use. By default it refuses `conf`, so a client reads it. */

import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Examination } from '#features/production/outage/diagnosis/analysis/analyze.ts';
import type { Participant } from '#features/production/outage/diagnosis/servers/ensemble.ts';
import {
  hasResponded,
  recoveredAt,
  statusOf,
} from '#features/production/outage/diagnosis/servers/queries.ts';
import {
  collected,
  isConfigurationEdited,
  runningList,
} from '#features/production/outage/diagnosis/servers/running-state.ts';
import {
  isListWrittenByServer,
  parseLines,
  rolesIn,
  usesReconfig,
} from '#features/production/outage/diagnosis/servers/server-list.ts';
import type { Host } from '#features/production/outage/hosts/host.ts';
import type { RecoveryEnvironment } from '#features/production/outage/incident/recovery-environment.ts';
import { mayOpenSession } from '#features/production/outage/repair-plan/shortfall.ts';
import type { Credentials } from '#features/production/outage/runner/member-client.ts';
import { readServedList } from '#features/production/outage/runner/read-served-list.ts';
import { hostOf } from '#features/production/outage/runner/step-runner.ts';
import type { DisplayText } from '#i18n/message.ts';

type Examine = RecoveryEnvironment['examine'];

interface ListRequest extends Credentials {
  readonly folder: string;
  readonly signal: AbortSignal;
  readonly operator: { report(text: DisplayText): void };
}

/** The lines of `/zookeeper/config`, or none if the server does not return that znode. */
export interface ReadList {
  readonly server: Participant;
  readonly lines: readonly string[];
}

/** The start of a process is known to the second, and its log begins a little later. */
const toleranceSeconds = 2;

const startOf = (server: Participant) => Number(collected(server, 'startedAt'));

/**
 * The time of the leader's election, in seconds. The time between two lines of one log does not depend on the host's
 * time zone.
 */
function electedAt(leader: Participant): number {
  const run = leader.observations.at(-1)?.entry.run;
  const firstAtMs = leader.observations.find(({ entry }) => entry.run === run)?.entry.at ?? Number.NaN;
  const waitedMs = (recoveredAt(leader) ?? Number.NaN) - firstAtMs;
  return startOf(leader) + (waitedMs > 0 ? waitedMs / 1000 : 0);
}

/**
 * Without dynamic reconfiguration, only a server that follows writes its list into that znode. If all servers were
 * stopped, edited and started, the leader still returns the old list from its snapshot. A follower that took part in
 * its election with another list shows that this may be the case. One that was restarted later does not.
 */
export function mayBeListOfSnapshot({ server, lines }: ReadList, all: readonly ReadList[]): boolean {
  if (statusOf(server)?.mode !== 'leader' || usesReconfig(server)) return false;
  const hasOtherList = (other: ReadList) =>
    other.lines.length > 0 && rolesIn(parseLines(other.lines)) !== rolesIn(parseLines(lines));
  return all.some(
    (other) => hasOtherList(other) && startOf(other.server) <= electedAt(server) + toleranceSeconds,
  );
}

/**
 * A template has written five servers into the files of three that run. Only their processes show that the other two
 * are retired, so a plan that starts a server or edits a list is made again with the lists in use.
 */
export function withRunningLists(
  examine: Examine,
  hosts: readonly Host[],
  request: Omit<ListRequest, 'folder'>,
): Examine {
  const isListInDoubt = (server: Participant) =>
    hasResponded(server) &&
    isConfigurationEdited(server) &&
    !isListWrittenByServer(server) &&
    !runningList(server);
  return async (folder, choices) => {
    const first = await examine(folder, choices);
    if (!first.ok || first.value.repair === null || !first.value.ensemble.servers.some(isListInDoubt))
      return first;
    const hasNew = await addRunningLists(first.value, hosts, { ...request, folder });
    return hasNew ? examine(folder, choices) : first;
  };
}

/** Returns whether the evidence has gained a list. Without one, the verdict says that the list is unknown. */
export async function addRunningLists(
  { ensemble, context }: Examination,
  hosts: readonly Host[],
  request: ListRequest,
): Promise<boolean> {
  if (!mayOpenSession(context.members)) return false;
  const reads = context.members.map(async (member) => {
    const { site } = member;
    const host = hostOf(member, hosts);
    const server = ensemble.servers.find((it) => collected(it, 'name') === site.name);
    if (!host || !server || !hasResponded(server)) return [];
    // A release whose `conf` has no list does not have the znode either.
    if (runningList(server) || collected(server, 'runningSettings')) return [];
    const read = await readServedList({ ...request, host, site });
    if (!read.ok) request.operator.report(read.error.what);
    return read.ok ? [{ server, name: site.name, lines: read.value ?? [] }] : [];
  });
  const all = (await Promise.all(reads)).flat();
  const reliable = all.filter((read) => !mayBeListOfSnapshot(read, all));
  for (const { name, lines } of reliable)
    appendFileSync(join(request.folder, name, 'result.txt'), `runningServers=${lines.join('\t')}\n`);
  return reliable.length > 0;
}
