/**
 * A cheap, always-on necessary condition for linearizability. If any client saw a zxid before a request
 * started, a write must get a higher zxid, and a read after `sync` must see at least that zxid.
 */
import type { Zxid } from '../base/ids.ts';
import { Violation } from './violation.ts';

export class RealTimeOrder {
  #told = 0;

  /** Call when a request starts, and pass the result as `zxidAtStart` when it completes. */
  begin(): number {
    return this.#told;
  }

  told(zxid: Zxid): void {
    if (zxid > this.#told) this.#told = zxid;
  }

  wrote(client: string, { zxid, begun }: { readonly zxid: Zxid; readonly begun: number }): void {
    if (zxid > begun) return;
    throw new Violation('writes in real time', `${client}: a write got zxid ${zxid} after ${begun} was seen`);
  }

  readBehindSync(client: string, { zxid, begun }: { readonly zxid: Zxid; readonly begun: number }): void {
    if (zxid >= begun) return;
    throw new Violation(
      'sync reads the newest',
      `${client}: read at zxid ${zxid}, but ${begun} was seen before the sync`,
    );
  }
}
