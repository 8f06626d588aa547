/** Dependencies of recovery operations. */
import type { PermittedRollback } from '#api/workload/workload.ts';
import type { JobRunner } from '#control/jobs/job-runner.ts';
import type { ChangeEnvironment } from '#control/supervisor/environment.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';
import type { DrillOptions } from '#control/supervisor/supervisor-options.ts';
import type { LossRecord } from '../client-history/histories.ts';
import type { MembershipService } from '../membership/membership-service.ts';

export interface RecoveryEnvironment extends ChangeEnvironment {
  readonly changes: MembershipService;
  readonly offline: JobRunner;
  /** Null outside drills. */
  readonly drill: DrillOptions | null;
  readonly event: (event: NewEvent) => void;
  readonly losses: LossRecord;
  /** Reports that a recovery rolled the ensemble back. */
  readonly onRollback: (rollback: PermittedRollback) => void;
}
