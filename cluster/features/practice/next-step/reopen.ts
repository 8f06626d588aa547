/** Starts those members of a reopened ensemble that the table of next steps would start. */

import { isEnsembleServing } from '#api/findings/findings.ts';
import { type ChangeEnvironment, nextChangeOrPoll } from '#control/supervisor/environment.ts';
import { type DirectorySource, judgeDirectories } from './inspection.ts';
import { mayStartOn, patienceMs } from './rules.ts';

/** ZooKeeper starts on any directory. An embedded member checks its own, and exits with the reason if it is unusable. */
export function needsInspection({ ensembleStore }: ChangeEnvironment): boolean {
  return ensembleStore.engine === 'zookeeper';
}

/** Starts the servers that form a quorum. `afterElection` starts those that need a leader, once there is one. */
export async function startInspected(
  source: ChangeEnvironment & DirectorySource,
): Promise<{ readonly afterElection: () => Promise<void> }> {
  const inspected = await judgeDirectories(source, source.view());
  // If the directories cannot be read, no server starts, and the next step gives the error.
  const { directories, hasQuorum } = inspected.ok ? inspected.value : { directories: [], hasQuorum: false };
  const startAllowed = () => {
    const isServing = isEnsembleServing(source.view());
    for (const [id, directory] of directories) {
      const member = source.memberProcesses.get(id);
      if (member?.launches === 0 && mayStartOn(directory, { isServing, hasQuorum })) void member.start();
    }
  };
  startAllowed();
  return {
    async afterElection() {
      for (
        const untilMs = performance.now() + patienceMs;
        hasQuorum && performance.now() < untilMs && !source.isClosing();
        await nextChangeOrPoll(source)
      )
        if (isEnsembleServing(source.view())) return startAllowed();
    },
  };
}
