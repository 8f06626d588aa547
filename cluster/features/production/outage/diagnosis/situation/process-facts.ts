/** What a collection has observed on the hosts beside the data: the state of each process, and unfinished repairs. */
import type { UnfinishedRepair } from '../../repair-plan/situation.ts';
import { parseMarker } from '../../repair-plan/unfinished-repairs.ts';
import type { RankedFinding } from '../rules/cause-rule.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import { statusOf } from '../servers/queries.ts';
import { collected, collectedWords } from '../servers/running-state.ts';

/**
 * Whether the process takes no part in the ensemble, although its log ends while it was serving. A process that was
 * stopped by a signal is certain not to. One that only gave no answer may be in a short pause, so a peer must also have
 * given it up.
 */
export function isFrozen(server: Participant | undefined, findings: readonly RankedFinding[]): boolean {
  if (server === undefined || statusOf(server) !== undefined) return false;
  const silence = collected(server, 'silence');
  const wasDropped = findings.some(({ cause }) => cause === 'serverDown');
  return silence === 'suspended' || (silence === 'timeout' && wasDropped);
}

/**
 * Whether the server does not listen on its election port. The result is false if the sockets of its process are
 * unknown.
 */
export function lacksElectionListener(server: Participant | undefined): boolean {
  if (server === undefined) return false;
  const ownPorts = collectedWords(server, 'ownPorts');
  const electionPort = server.settings.get(`server.${server.id}`)?.server?.ports[1];
  return ownPorts.length > 0 && electionPort !== undefined && !ownPorts.includes(String(electionPort));
}

/** Several servers record the same repair. Its latest line counts. */
export function unfinishedRepairsOf({ servers }: Ensemble): readonly UnfinishedRepair[] {
  const all = servers
    .flatMap((server) => parseMarker(collected(server, 'unfinishedRepairs') ?? ''))
    .sort((a, b) => a.time.localeCompare(b.time));
  return [...new Map(all.map((repair) => [repair.id, repair])).values()];
}
