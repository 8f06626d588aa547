/**
 * The reconnections that their members have neither confirmed nor withdrawn. A member that is killed or suspended does
 * neither, and its reconnections then count.
 */

import type { ConnectionReport, TrafficReport } from '#engine/observation/traffic-report.ts';

interface Reconnection extends Pick<TrafficReport, 'member' | 'atMs'> {
  readonly connection: ConnectionReport;
}

export class UnconfirmedConnections {
  readonly #bySession = new Map<string, readonly Reconnection[]>();

  add({ member, atMs, unconfirmed = [] }: TrafficReport): void {
    for (const connection of unconfirmed) {
      const { session, address, closedAtMs } = connection;
      this.#take(session, (it) => it.member === member && it.connection.address === address);
      if (closedAtMs === null)
        this.#bySession.set(session, [...(this.#bySession.get(session) ?? []), { member, atMs, connection }]);
    }
  }

  /** Returns the reconnections that have preceded a confirmed connection. */
  takeBefore(member: number, { session, address, openedAtMs }: ConnectionReport): readonly Reconnection[] {
    return this.#take(session, (it) => it.connection.openedAtMs <= openedAtMs).filter(
      (it) => it.member !== member || it.connection.address !== address,
    );
  }

  takeOf(member: number): readonly Reconnection[] {
    return [...this.#bySession.keys()].flatMap((session) =>
      this.#take(session, (it) => it.member === member),
    );
  }

  #take(session: string, matches: (reconnection: Reconnection) => boolean): readonly Reconnection[] {
    const all = this.#bySession.get(session);
    if (all === undefined) return [];
    const others = all.filter((it) => !matches(it));
    if (others.length === 0) this.#bySession.delete(session);
    else this.#bySession.set(session, others);
    return all.filter(matches);
  }
}
