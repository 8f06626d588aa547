/** What a member's process needs from its supervisor. */
import type { FatalReason, MemberConfiguration } from '../member/protocol/member-messages.ts';
import type { ReconfigOutcome, ReconfigPlan } from '../member/protocol/member-operations.ts';
import type { ReportOrder } from './report-order.ts';
import type { SpawnPort } from './spawn-port.ts';
import type { NewEvent } from './timeline.ts';

export interface MemberHost {
  readonly spawn: SpawnPort;
  readonly reportOrder: ReportOrder;
  /** The script of a member, an absolute path. */
  readonly memberModule: string;
  /** What the process is to be told, as of now. */
  configuration(): MemberConfiguration;
  /** Why the member must not be started, or null. */
  refusal(): FatalReason | null;
  /** The process initialised its directory and waits. */
  created(incarnation: number): void;
  changed(isIdleReport?: boolean): void;
  event(event: NewEvent): void;
  reconfigure(plan: ReconfigPlan): Promise<ReconfigOutcome>;
}
