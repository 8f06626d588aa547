/** Selects the `jute.maxbuffer` with which the sizes in a tree are compared. */
import type { UsageLimit } from '../../../api/tree/tree-usage.ts';
import { clientFrameBytesMax } from '../../../base/limits.ts';
import type { EnsembleRecord } from '../../../control/supervisor/ensemble-file.ts';
import { knownServer, recordBytesMax } from '../../practice/recovery/known-server.ts';

/** No request reports the setting of a remote server, and no data file records it. */
export function requestedLimit(bytes: number | null): UsageLimit {
  return bytes === null ? limitOf(clientFrameBytesMax, 'default') : limitOf(bytes, 'request');
}

/** If the servers differ, the lowest setting applies. */
export function ensembleLimit(dataFolder: string, record: EnsembleRecord): UsageLimit {
  if (record.engine !== 'zookeeper') return limitOf(record.settings.clients.packetBytesMax, 'ensemble');
  const servers = record.members.map((member) => knownServer(dataFolder, member));
  return {
    bytes: Math.min(...servers.map(({ maxBuffer }) => maxBuffer)),
    transactionBytes: Math.min(...servers.map(({ settings }) => settings.recordBytesMax)),
    source: 'ensemble',
  };
}

function limitOf(bytes: number, source: UsageLimit['source']): UsageLimit {
  return { bytes, transactionBytes: recordBytesMax(bytes), source };
}
