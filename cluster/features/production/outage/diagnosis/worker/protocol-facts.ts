/** Gathers what the settings, the text logs and earlier observations say about the transactions in the data files. */
import type { IndexRange } from '#api/history/log.ts';
import { epochZxids } from '#api/history/log-ranges.ts';
import type { Participant } from '#features/production/outage/diagnosis/servers/ensemble.ts';
import { hasResponded, statusOf } from '#features/production/outage/diagnosis/servers/queries.ts';
import { collected, skipsFsync } from '#features/production/outage/diagnosis/servers/running-state.ts';
import { signOf } from '#features/production/outage/diagnosis/servers/signs.ts';
import { servedZxids } from '#features/production/outage/diagnosis/situation/observed-signs.ts';
import type { DecisionOptions } from '#features/production/outage/diagnosis/situation/plan-context.ts';
import {
  leaderTimeoutOf,
  type ProtocolFacts,
  type ServerFacts,
} from '#features/shared/copies/server-facts.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';
import type { FoundCopy } from './data-folders.ts';
import type { EarlierEvidence } from './earlier-evidence.ts';

/** The start of an epoch is not a transaction, and an observer votes with the lowest 64-bit number. */
const isTransaction = (zxid: number) => Number.isSafeInteger(zxid) && zxid % epochZxids !== 0;

/** A server announces a log before it writes to it, so only a file that is gone, but not purged, shows a loss. */
const isLogGone = (zxid: number, { logs }: Copy) =>
  logs.some((it) => it.zxid < zxid) && !logs.some((it) => it.zxid === zxid);

/** The first vote of a process has the last zxid in its files. Only a leader may truncate a log. */
function readTextLog({ observations }: Participant, copy: Copy): Pick<ServerFacts, 'logged' | 'lost'> {
  const logged: number[] = [];
  const lost: IndexRange[] = [];
  let highest = 0;
  let hasVoted = true;
  for (const observation of observations) {
    const { createdLog = '', snapshotZxid, proposedZxid } = observation.values;
    const { sign, keyword = '' } = signOf(observation) ?? {};
    if (sign === 'start') hasVoted = false;
    if (sign === 'synchronizing' && !keyword.includes('diff')) highest = 0;
    if (proposedZxid !== undefined && !hasVoted) {
      if (Number(proposedZxid) < highest) lost.push({ from: Number(proposedZxid) + 1, to: highest });
      [hasVoted, highest] = [true, 0];
    }
    const created = Number.parseInt(createdLog, 16);
    const zxid = isLogGone(created, copy) ? created : Number(snapshotZxid ?? proposedZxid);
    if (!isTransaction(zxid)) continue;
    logged.push(zxid);
    highest = Math.max(highest, zxid);
  }
  return { logged, lost };
}

function serverFacts(server: Participant, copy: Copy, { collectedZxids }: DecisionOptions): ServerFacts {
  const setting = (name: string) => server.settings.get(name)?.value;
  const { logged, lost } = readTextLog(server, copy);
  const before = collectedZxids?.get(collected(server, 'name') ?? '')?.zxid;
  return {
    id: copy.myid,
    leaderTimeoutMs: leaderTimeoutOf(setting),
    skipsFsync: skipsFsync(server),
    logged: before === undefined ? logged : [...logged, before],
    lost,
  };
}

export function protocolFactsOf(
  current: readonly FoundCopy[],
  earlier: EarlierEvidence,
  options: DecisionOptions,
): ProtocolFacts {
  const servers = current.flatMap(({ server }) => server ?? []);
  const served = [...earlier.served, ...servers.filter(hasResponded).map(statusOf)];
  // A server refuses a client that has seen a later zxid than its own.
  const refused = servers.flatMap(({ observations }) =>
    observations.flatMap(({ values }) => values['seenZxid'] ?? []),
  );
  return {
    seen: [
      ...served.flatMap((it) => it?.zxid ?? []),
      ...new Set(refused.map(Number)),
      ...servedZxids(options.observed ?? [], servers),
    ],
    doubted: options.doubted ?? [],
    servers: current.flatMap(({ server, copy }) => (server ? serverFacts(server, copy, options) : [])),
  };
}
