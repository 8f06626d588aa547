/** Dependencies of recovery operations. */
import type { PermittedCut } from '../../api/workload.ts';
import type { DrillOptions } from '../../supervisor/supervisor-options.ts';
import type { NewEvent } from '../../supervisor/timeline.ts';
import type { OfflineWork } from '../jobs/offline-work.ts';
import type { Changes } from '../membership/changes.ts';
import type { ChangeEnvironment } from '../membership/environment.ts';

export interface RecoveryEnvironment extends ChangeEnvironment {
  readonly changes: Changes;
  readonly offline: OfflineWork;
  /** Null outside drills. */
  readonly drill: DrillOptions | null;
  readonly event: (event: NewEvent) => void;
  /** Reports that a recovery rolled the ensemble back. */
  readonly forgot: (cut: PermittedCut) => void;
}
