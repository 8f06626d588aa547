/** Names the servers of a local ZooKeeper ensemble as the sources of an incident. */
import type { EnsembleView } from '../ensemble/ensemble.ts';

/**
 * The `local://` sources of the members. There are none on an embedded engine, and on Windows, which has no POSIX
 * shell for the collection.
 */
export function localSources({ engine, members }: Pick<EnsembleView, 'engine' | 'members'>): string[] {
  return members.flatMap(({ logFile }) => {
    const directory = /^(\/.+)\/log\/[^/]+$/.exec(logFile)?.[1];
    return engine === 'zookeeper' && directory !== undefined ? `local://${directory}/conf/zoo.cfg` : [];
  });
}
