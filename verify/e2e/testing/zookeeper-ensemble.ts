/** Starts Apache ZooKeeper ensembles under the supervisor. `ZOOKEEPER_HOME` selects the release. */
import type { Supervisor } from '#app/supervisor.ts';
import { hostContext, stateFolder } from '#control/console-server/state-folder.ts';
import { findInstallation } from '#control/drivers/zookeeper/installation.ts';
import type { SupervisorOptions } from '#control/supervisor/supervisor-options.ts';
import type { TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';

const installation = await findInstallation({ stateFolder: stateFolder(hostContext()) });

/** For `describe.skipIf`. */
export const isZooKeeperMissing = !installation.ok;

export function startZooKeeperEnsemble(
  ensembles: TestEnsembles,
  options: Partial<SupervisorOptions> = {},
): Promise<Supervisor> {
  return ensembles.startHealthy({ engine: 'zookeeper', ...options });
}
