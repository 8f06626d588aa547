/** One workload client: its session and znode operations. */
import { EphemeralZnodes } from './ephemeral-znodes.ts';
import { LastingZnodes } from './lasting-znodes.ts';
import { MeasuredSession, type SessionOptions } from './measured-session.ts';

export class Worker {
  /** Zero-based. */
  readonly number: number;
  readonly session: MeasuredSession;
  readonly lasting: LastingZnodes;
  readonly ephemeral: EphemeralZnodes;

  constructor(number: number, options: SessionOptions) {
    this.number = number;
    this.session = new MeasuredSession(options);
    this.lasting = new LastingZnodes(this.session);
    this.ephemeral = new EphemeralZnodes(this.session);
  }

  get name(): string {
    return this.session.name;
  }
}
