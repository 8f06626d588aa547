/** Dependencies of fault injection. */

import type { ApiError } from '#api/errors.ts';
import type { FaultOf, HealProbe } from '#api/faults/faults.ts';
import type { Result } from '#base/result.ts';
import type { JobRunner } from '#control/jobs/job-runner.ts';
import type { JobOutput } from '#control/jobs/jobs.ts';
import type { ChangeEnvironment } from '#control/supervisor/environment.ts';
import type { Member } from '#control/supervisor/member.ts';
import type { DrillOptions } from '#control/supervisor/supervisor-options.ts';
import type { SessionHistory } from '../client-history/session-history.ts';
import type { MembershipService } from '../membership/membership-service.ts';
import type { FaultHandle } from './fault-handle.ts';
import type { ListWrites } from './file-edits.ts';
import type { faultJobs } from './jobs.ts';
import type { LoadFaults } from './load-faults.ts';
import type { RemovedMemberProcesses } from './removed-member-processes.ts';

export type FileFault = FaultOf<'tornWrite' | 'flipBits' | 'deleteFiles'>;

/** The parts of fault injection that differ between engines. Each kind in `api/faults/kinds` says where it is available. */
export interface EngineFaults {
  /** Chooses the edits of a file fault without applying them. */
  planDamage(
    context: FaultContext,
    input: { readonly folder: string; readonly fault: FileFault; readonly seed: string },
  ): Promise<Result<JobOutput<typeof faultJobs.planDamage>, ApiError>>;
  readonly listWrites: ListWrites;
  /** False if the member is configured to keep the fault's files outside the data directory. */
  usesDataDirectory?(context: FaultContext, id: number, fault: FileFault): boolean;
  /** Restarts a running member with a configuration error. A stopped member gets it at its next start. */
  misconfigure(
    context: FaultContext,
    handle: FaultHandle,
    input: { readonly member: Member; readonly fault: FaultOf<'misconfigure'> },
  ): Promise<Result<null, ApiError>>;
  /** The engine's own checks of a running member after healing. */
  probeMember(member: Member): Promise<readonly HealProbe[]>;
  /** How long the members may take to pass all checks after healing. */
  readonly verifyTimeoutMs: number;
}

export interface FaultContext extends ChangeEnvironment {
  readonly engine: EngineFaults;
  readonly changes: MembershipService;
  readonly offline: JobRunner;
  /** Set during a drill, when injected faults must be hidden. */
  readonly drill: DrillOptions | null;
  readonly removedMembers: RemovedMemberProcesses;
  readonly loads: LoadFaults;
  sessions(): SessionHistory;
}
