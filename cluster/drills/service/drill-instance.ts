/** Starts the dedicated ensemble and console of a drill run. */

import type { EngineName } from '#api/engine/engines.ts';
import type { ApiError } from '#api/errors.ts';
import { isApplication } from '#api/workload/applications.ts';
import { findDriver } from '#app/drivers.ts';
import { type InstanceFailure, type RunningInstance, startInstance } from '#app/instance.ts';
import { fail, type Result } from '#base/result.ts';
import type { CommandInterceptor } from '#control/console-server/ports.ts';
import type { Drill } from '#drills/drill-file.ts';
import { hasAcls } from '#drills/drill-tree.ts';
import { findRuntime } from '#features/shared/workload/applications/runtime.ts';
import type { InstanceContext, RunningDrillOptions } from './drill-options.ts';

interface RunEnvironment {
  readonly dataFolder: string;
  readonly interceptor: CommandInterceptor;
  readonly onTyped: (member: number, command: string) => void;
  readonly onOutput: (member: number, line: string) => void;
}

/** Why the engine cannot run on this machine, such as a missing Java; null if it can. */
export async function missingSoftwareError(
  engine: EngineName,
  context: InstanceContext,
): Promise<ApiError | null> {
  const driver = await findDriver(engine, { ...context, drill: null });
  return driver.ok ? null : { ...driver.error, code: 'refused' };
}

/** Why the drill's Kafka or HDFS workload cannot run; null if it can, or if the drill has none. */
export async function missingApplicationError({ workload: { profile } }: Drill): Promise<ApiError | null> {
  const runtime = isApplication(profile) ? await findRuntime(profile) : null;
  return runtime?.ok === false ? runtime.error : null;
}

export async function startDrillInstance(
  { instanceContext, plan, drills, treeFile }: RunningDrillOptions,
  { dataFolder, interceptor, onTyped, onOutput }: RunEnvironment,
): Promise<Result<RunningInstance, InstanceFailure>> {
  const { drill, run, unassisted = false, surprise = false } = plan.request;
  const missing = await missingApplicationError(drill);
  if (missing !== null) return fail(missing);
  return startInstance({
    ...instanceContext,
    dataFolder,
    name: surprise ? 'surprise' : drill.id,
    engine: drill.engines[0],
    members: drill.ensemble.size,
    isCopy: treeFile !== null || drill.tree.some(hasAcls),
    clientPortBase: 0,
    timing: null,
    settings: drill.ensemble.settings,
    drill: { safeguards: drill.ensemble.safeguards, withholdsCauses: unassisted || surprise },
    run: { name: run, interceptor, unassisted, onTyped, onOutput },
    drills,
    consolePort: 0,
  });
}
