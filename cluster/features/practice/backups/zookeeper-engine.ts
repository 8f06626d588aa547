/** Backup and restore on the ZooKeeper engine, where a full restore replaces the files of stopped servers. */

import { lastTransaction } from '#api/history/log-ranges.ts';
import { ok } from '#base/result.ts';
import { queryMember } from '#control/supervisor/query-member.ts';
import { configuredDirectories } from '#zookeeper-files/input/configured-directories.ts';
import { lastSeenZxid, rankMembers } from './committed-log.ts';
import { backupJobs, jobTimeoutMs } from './jobs.ts';
import { highestEpochSeen, locateServers, replaceServerFiles } from './server-replacement.ts';
import type { TreeEngine } from './tree-engine.ts';

export const zooKeeperEngine: TreeEngine = {
  /** Asks every server, because a follower can acknowledge a write before the leader has applied it. */
  async current(environment) {
    const { members, leader } = environment.view();
    const ids = rankMembers(members, leader);
    const { path } = environment.ensembleStore;
    const seenZxid = lastSeenZxid(environment);
    const responses = await Promise.all(
      ids.map((id) => queryMember(environment, id, { kind: 'appliedZxid' })),
    );
    const applied = responses.flatMap((response) => (response.ok ? [response.value.result.zxid] : []));
    return {
      kind: 'own',
      engine: 'zookeeper',
      upTo: null,
      from: null,
      servers: ids.map((id) => configuredDirectories(path, id)),
      settled: applied.length === 0 ? null : Math.max(...applied),
      seenZxid: lastTransaction([...applied, seenZxid]),
    };
  },

  async replace(environment, { source, zxid: sourceZxid, takeSafetyBackup, onRollback }) {
    const { ensembleStore, offline, view } = environment;
    const servers = await locateServers(ensembleStore);
    if (!servers.ok) return servers;
    const fromMs = Date.now();
    return replaceServerFiles(environment, { kind: 'restore', servers: servers.value }, async () => {
      // Clients kept writing after the first safety backup. If this one fails, the archive has their writes.
      const last = await takeSafetyBackup(null);
      const epochSeen = Math.max(view().term, highestEpochSeen(ensembleStore));
      const input = { source, servers: servers.value, epochSeen };
      const done = await offline.run(backupJobs.installTree, input, { timeoutMs: jobTimeoutMs });
      if (!done.ok) return done;
      onRollback({ zxid: sourceZxid, fromMs, toMs: Date.now() }, Number(done.value.zxid));
      return ok({ ...done.value, before: last.ok ? last.value : null });
    });
  },
};
