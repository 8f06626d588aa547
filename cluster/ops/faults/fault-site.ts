/** Dependencies of fault injection. */

import type { DrillOptions } from '../../supervisor/supervisor-options.ts';
import type { JobRunner } from '../jobs/offline-work.ts';
import type { MembershipService } from '../membership/changes.ts';
import type { ChangeEnvironment } from '../membership/environment.ts';
import type { LoadFaults } from './harmful-loads.ts';
import type { RemovedMemberProcesses } from './zombie.ts';

export interface FaultContext extends ChangeEnvironment {
  readonly changes: MembershipService;
  readonly offline: JobRunner;
  /** Set during a drill, when injected faults must be hidden. */
  readonly drill: DrillOptions | null;
  readonly removedMembers: RemovedMemberProcesses;
  readonly loads: LoadFaults;
}
