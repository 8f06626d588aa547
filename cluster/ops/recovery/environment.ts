/** Dependencies of recovery operations. */
import type { PermittedRollback } from '../../api/workload.ts';
import type { DrillOptions } from '../../supervisor/supervisor-options.ts';
import type { NewEvent } from '../../supervisor/timeline.ts';
import type { JobRunner } from '../jobs/job-runner.ts';
import type { ChangeEnvironment } from '../membership/environment.ts';
import type { MembershipService } from '../membership/membership-service.ts';

export interface RecoveryEnvironment extends ChangeEnvironment {
  readonly changes: MembershipService;
  readonly offline: JobRunner;
  /** Null outside drills. */
  readonly drill: DrillOptions | null;
  readonly event: (event: NewEvent) => void;
  /** Reports that a recovery rolled the ensemble back. */
  readonly onRollback: (cut: PermittedRollback) => void;
}
