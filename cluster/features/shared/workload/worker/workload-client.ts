/** One workload client: its session and znode operations. */
import { EphemeralZnodes } from './ephemeral-znodes.ts';
import { MeasuredSession, type SessionOptions } from './measured-session.ts';
import { PersistentZnodes } from './persistent-znodes.ts';

export class WorkloadClient {
  /** Zero-based. */
  readonly number: number;
  readonly session: MeasuredSession;
  readonly persistent: PersistentZnodes;
  readonly ephemeral: EphemeralZnodes;

  constructor(number: number, options: SessionOptions) {
    this.number = number;
    this.session = new MeasuredSession(options);
    this.persistent = new PersistentZnodes(this.session);
    this.ephemeral = new EphemeralZnodes(this.session);
  }

  get name(): string {
    return this.session.name;
  }
}
