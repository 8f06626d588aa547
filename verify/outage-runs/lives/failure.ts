/**
 * `alarm`: Muster did not verify a healthy ensemble. `harm`: it changed the membership, started a retired server, or
 * overwrote the only copy of a write without a decision. `stuck`: it did not restore the service. `untrue`: it said
 * "Verified" of a wrong state. `waited`: it only waited, in vain. `unclear`: its output has no next command.
 */
export class Failure extends Error {
  readonly outcome: 'alarm' | 'harm' | 'stuck' | 'untrue' | 'waited' | 'unclear';

  constructor(outcome: Failure['outcome'], detail: string) {
    super(detail);
    this.outcome = outcome;
  }
}
