/** Backup and restore on the Raft engine, where a full restore is one transaction. */

import { fail, ok } from '#base/result.ts';
import { ownerCredential } from '#engine/member/protocol/owner-key.ts';
import { backupErrors } from '#i18n/messages/backup.en.ts';
import { advanceTermPast } from './advance-term.ts';
import { formatClusterId } from './backup-store.ts';
import { findCommittedLog, servingMembers } from './committed-log.ts';
import { backupJobs, jobTimeoutMs } from './jobs.ts';
import type { TreeEngine } from './tree-engine.ts';

/** Error codes after which the tree may or may not have been replaced. */
const indeterminateCodes = new Set<string>(['outcomeUnknown', 'deadline']);

export const raftEngine: TreeEngine = {
  async current(environment) {
    const { ensembleStore, backupStore } = environment;
    return {
      kind: 'own',
      engine: 'raft',
      upTo: null,
      from: null,
      ...(await findCommittedLog(environment)),
      cluster: formatClusterId(ensembleStore.record),
      backups: [...backupStore.files],
    };
  },

  async replace(environment, { source, zxid: sourceZxid, takeSafetyBackup, onRollback }) {
    const { offline, view, ensembleStore } = environment;
    const fromMs = Date.now();
    const advanced = await advanceTermPast(environment, Number(sourceZxid));
    if (!advanced.ok) return advanced;
    const serving = servingMembers(view());
    if (serving.length === 0) return fail(backupErrors.noServingMember());
    const ports = serving.flatMap(({ report }) => report?.adminPort ?? []);
    const credential = ownerCredential(ensembleStore.record.secret);
    const replaced = await offline.run(
      backupJobs.replaceTree,
      { source, ports, credential },
      { timeoutMs: jobTimeoutMs },
    );
    if (replaced.ok || indeterminateCodes.has(replaced.error.code))
      onRollback(
        { zxid: sourceZxid, fromMs, toMs: Date.now() },
        replaced.ok ? Number(replaced.value.zxid) : null,
      );
    if (!replaced.ok) return replaced;
    const { zxid } = replaced.value;
    // Clients kept writing after the first safety backup, so save the state just before the restore too.
    const last = await takeSafetyBackup(String(Number(zxid) - 1));
    return ok({ zxid, before: last.ok ? last.value : null });
  },
};
