/** Checks that a server's files give the tree that it serves, and that all copies give one tree. */
import { epochOf, epochZxids, lastTransaction } from '#api/history/log-ranges.ts';
import { escapeControls, shellQuote } from '#base/command-text.ts';
import { hex } from '#base/ids.ts';
import { rootPath } from '#base/path.ts';
import { compareTrees } from '#engine/store/merge/compare-trees.ts';
import type { Participant } from '#features/production/outage/diagnosis/servers/ensemble.ts';
import { statusOf, versionOf } from '#features/production/outage/diagnosis/servers/queries.ts';
import { collected, runsAtLeast } from '#features/production/outage/diagnosis/servers/running-state.ts';
import type { ServerData } from '#features/production/outage/diagnosis/servers/server-data.ts';
import type { Comparison } from '#features/shared/copies/compare-copies.ts';
import { differingPaths, usableBases } from '#features/shared/copies/rebuild-tree.ts';
import { type Replay, replayHistory } from '#features/shared/copies/replay-history.ts';
import type { DisplayText } from '#i18n/message.ts';
import { collectionMessages as messages } from '#i18n/messages/collection.en.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';

/** Reports a leader that is ahead of its files and lacks more znodes than it has later transactions. */
function unexplainedCount(
  { lastZxid, znodes: stored }: ServerData,
  server: Participant,
): DisplayText | undefined {
  const { zxid, znodes: served, mode } = statusOf(server) ?? {};
  if (!zxid || served === undefined || (mode !== 'leader' && mode !== 'standalone')) return undefined;
  const isPast = lastTransaction([Number(collected(server, 'zxidBefore') ?? zxid)]) > lastZxid;
  const further = epochOf(zxid) > epochOf(lastZxid) ? zxid % epochZxids : zxid - lastZxid;
  return isPast && served + further < stored
    ? messages.notServed({ served, zxid: hex(zxid), stored })
    : undefined;
}

/** Why the files of this server say nothing about the tree that it serves. */
function unservedFiles(data: ServerData, server: Participant): DisplayText | undefined {
  const unexplained = unexplainedCount(data, server);
  const isOldRelease = versionOf(server) !== undefined && !runsAtLeast(server, '3.6');
  const renamed = data.listing.names.filter((name) => !/^\w+\.[\da-f]+(?:\.gz|\.snappy)?$/.test(name));
  // A renamed copy of a file that is still present changes nothing.
  const unloaded = renamed.filter((name) => !data.listing.names.includes(regularName(name)));
  if (unloaded.length > 0 && (isOldRelease || data.shortfall || unexplained))
    return messages.notLoaded({
      command: unloaded.map((name) => setAsideCommand(name, server)).join(' && '),
    });
  return unexplained;
}

const regularName = (name: string) => /^\w+\.[\da-f]+(?:\.gz|\.snappy)?/.exec(name)?.[0] ?? name;

/** A recovery judges the new folder like any other copy that was left in the data folder. */
function setAsideCommand(name: string, server: Participant): string {
  const setting = name.startsWith('log.') ? 'dataLogDir' : 'dataDir';
  const folder = collected(server, setting) ?? setting;
  const [from, aside] = [`${folder}/version-2/${name}`, `${folder}/aside`].map(shellQuote);
  return escapeControls(`mkdir -p ${aside} && mv -n ${from} ${aside}/${regularName(name)}`);
}

interface Divergence {
  /** The first few. */
  readonly paths: readonly string[];
  /** Most copies agree on another tree, and that tree has the later transaction wherever the two differ. */
  readonly isOutdated: boolean;
}

function isOlder(own: Replay, other: Replay): boolean {
  const whole = ({ imported: { tree } }: Replay) => ({ tree, path: rootPath });
  for (const { what, before, after } of compareTrees(whole(own), whole(other)))
    if (what !== 'unchanged' && what !== 'skipped' && !(before && after && before.mzxid < after.mzxid))
      return false;
  return true;
}

/**
 * Without the digests of release 3.6, nothing but a comparison shows that a snapshot lacks updates. The newest snapshot
 * of each serving server is replayed to the same zxid. The result has the copies that differ from the most common tree.
 */
export async function divergentCopies(
  { scan, histories, main, target, tree }: Comparison,
  serving: readonly Copy[],
): Promise<ReadonlyMap<Copy, Divergence>> {
  const usable = usableBases(main, target);
  const bases = serving.flatMap((copy) => usable.find((base) => base?.copy === copy) ?? []);
  const hasDigest = tree.digest === 'matches' || tree.digest === 'differs';
  const hasOtherHistory = histories.slice(1).some(({ enteredBy }) => !enteredBy);
  if (hasDigest || bases.length < 2 || hasOtherHistory || tree.gaps.length > 0) return new Map();
  const groups: { readonly replay: Replay; readonly copies: Copy[] }[] = [];
  for (const base of bases) {
    const replay = await replayHistory(scan, main, base, target);
    const group = groups.find((it) => differingPaths(it.replay, replay).length === 0);
    if (group === undefined) groups.push({ replay, copies: [base.copy] });
    else group.copies.push(base.copy);
  }
  const [common, ...others] = groups.toSorted((a, b) => b.copies.length - a.copies.length);
  if (common === undefined) return new Map();
  const isMajority = 2 * common.copies.length > bases.length;
  return new Map(
    others.flatMap(({ replay, copies }) => {
      const paths = differingPaths(replay, common.replay);
      const isOutdated = isMajority && isOlder(replay, common.replay);
      return copies.map((copy) => [copy, { paths, isOutdated }] as const);
    }),
  );
}

/** Files that contradict the running servers count as unknown, unless they are shown to be outdated. */
export function checkedAgainstServers(
  data: ServerData,
  server: Participant,
  divergence: Divergence | undefined,
): ServerData {
  if (!data.isLoadable || data.state.kind === 'unknown') return data;
  const paths = escapeControls(divergence?.paths.join(', ') ?? '');
  if (divergence?.isOutdated) {
    const wrongTree = { isGap: false, text: `its tree has older values than the other servers: ${paths}` };
    return { ...data, isLoadable: false, wrongTree };
  }
  const reason = unservedFiles(data, server) ?? (divergence && messages.otherTree({ paths }));
  return reason === undefined ? data : { ...data, state: { kind: 'unknown', reasons: [reason] } };
}
