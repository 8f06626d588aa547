/** Options for starting a drill run. */
import type { DrillReport } from '#api/drills/drill-report.ts';
import type { InstanceOptions } from '#app/instance.ts';
import type { ConsoleDrills } from '#control/console-server/ports.ts';
import type { RunPlan } from '#drills/run/plan.ts';
import type { RunRecord } from '#drills/scoring/run-record.ts';
import type { Sleeps } from '#drills/sleep.ts';

/** Options shared by all instances in this process. */
export type InstanceContext = Pick<
  InstanceOptions,
  | 'spawn'
  | 'memberModule'
  | 'zookeeper'
  | 'assetsFolder'
  | 'preferencesFile'
  | 'instancesFolder'
  | 'connections'
  | 'diagnosis'
  | 'terminal'
  | 'onDefect'
>;

export interface RunningDrillOptions {
  readonly plan: RunPlan;
  readonly instanceContext: InstanceContext;
  readonly runsFolder: string;
  /** The drill service for the run's own console. */
  readonly drills: ConsoleDrills;
  /** An export file to import before the workload starts. */
  readonly treeFile: string | null;
  /** Keep the data folder after the run. */
  readonly keep: boolean;
  /** Times of earlier reference runs on this machine. */
  readonly measured: RunRecord['measured'];
  /** Builds the report and stores it with the recording. */
  readonly saveReport: (record: RunRecord, recording: Uint8Array, sleeps: Sleeps) => DrillReport;
  /** The folder of the stored report that receives the members' files. */
  readonly treeFolder: string;
  /** Awaited after the report is stored and before the run's console closes. */
  readonly beforeClose: () => Promise<void>;
}
