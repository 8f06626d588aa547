/** What the run of a drill is started with. */
import type { DrillReport } from '../../api/drill-report.ts';
import type { InstanceOptions } from '../../app/instance.ts';
import type { RunRecord } from '../../drill/judge/run-record.ts';
import type { RunPlan } from '../../drill/run/plan.ts';
import type { Sleeps } from '../../drill/sleep.ts';
import type { ConsoleDrills } from '../../server/ports.ts';

/** What every instance of this process has in common: its programs, and where it is listed. */
export type InstanceContext = Pick<
  InstanceOptions,
  | 'spawn'
  | 'memberModule'
  | 'assetsFolder'
  | 'preferencesFile'
  | 'instancesFolder'
  | 'connections'
  | 'onDefect'
>;

export interface RunningDrillOptions {
  readonly plan: RunPlan;
  readonly instanceContext: InstanceContext;
  /** Where its folder is made. */
  readonly runsFolder: string;
  /** What the console of its ensemble knows of drills. */
  readonly drills: ConsoleDrills;
  /** The ensemble's folder stays when the run is over. */
  readonly keep: boolean;
  /** What the reference needed on this machine. */
  readonly measured: RunRecord['measured'];
  /** Makes the report, and keeps it with the recording. */
  readonly judge: (record: RunRecord, recording: Uint8Array, sleeps: Sleeps) => DrillReport;
  /** Between the judgement and the end of its ensemble's console. */
  readonly farewell: () => Promise<void>;
}
