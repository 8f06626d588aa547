/** Dependencies of fault injection. */

import type { DrillOptions } from '../../supervisor/supervisor-options.ts';
import type { JobRunner } from '../jobs/job-runner.ts';
import type { ChangeEnvironment } from '../membership/environment.ts';
import type { MembershipService } from '../membership/membership-service.ts';
import type { LoadFaults } from './load-faults.ts';
import type { RemovedMemberProcesses } from './removed-member-processes.ts';

export interface FaultContext extends ChangeEnvironment {
  readonly changes: MembershipService;
  readonly offline: JobRunner;
  /** Set during a drill, when injected faults must be hidden. */
  readonly drill: DrillOptions | null;
  readonly removedMembers: RemovedMemberProcesses;
  readonly loads: LoadFaults;
}
