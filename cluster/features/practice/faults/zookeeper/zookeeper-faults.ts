/** File damage, misconfiguration and heal probes for ZooKeeper servers. */

import { resolve } from 'node:path';
import type { HealProbe } from '#api/faults/faults.ts';
import { ServerDirectory } from '#control/drivers/zookeeper/server-directory.ts';
import type { Member } from '#control/supervisor/member.ts';
import { zookeeperFaultsMessages } from '#i18n/messages/zookeeper-faults.en.ts';
import type { EngineFaults, FileFault } from '../fault-context.ts';
import { planTimeoutMs } from '../file-edits.ts';
import { faultJobs } from '../jobs.ts';
import { databaseFolder, listWrites } from './data-files.ts';
import { misconfigureServer } from './misconfigure-server.ts';

export const zooKeeperFaults: EngineFaults = {
  planDamage: ({ offline, view }, input) =>
    offline.run(
      faultJobs.planZooKeeperDamage,
      { ...input, version: view().engineVersion ?? '' },
      { timeoutMs: planTimeoutMs },
    ),
  listWrites,
  usesDataDirectory({ ensembleStore }, id, fault) {
    const directory = new ServerDirectory(ensembleStore.path, id);
    const { snapshots, logs } = directory.dataFolders(directory.readNextConfiguration());
    const edited = resolve(directory.folders.data, databaseFolder);
    return snapshots === edited && (logs === edited || !changesLogs(fault));
  },
  misconfigure: misconfigureServer,
  probeMember: async (member) => [servingProbe(member)],
  // Covers a failed attempt to synchronize (initLimit) and the following election.
  verifyTimeoutMs: 30_000,
};

function changesLogs(fault: FileFault): boolean {
  if (fault.kind === 'flipBits') return ['log', 'anywhere', 'recordLength'].includes(fault.part);
  return fault.kind === 'tornWrite' || fault.files !== 'snapshots';
}

/** A server serves requests only after it has joined a quorum and synchronized with the leader. */
function servingProbe({ id, report }: Member): HealProbe {
  const isServing = report?.report.serving === true;
  return {
    what: zookeeperFaultsMessages.servingProbe({ id }),
    ok: isServing,
    found: isServing ? zookeeperFaultsMessages.serving : zookeeperFaultsMessages.notServing({ id }),
  };
}
