/** Notices the sessions of a ZooKeeper ensemble that bypass the proxies, such as those at a server's own port. */

import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';

/** The leader's count of sessions can be this old. */
const reportAgeMs = 4_000;
/** Muster's own queries have sessions that are shorter than this. */
const lastingMs = 1_000;

export class UnobservedSessions {
  /** How many there are now. */
  count = 0;
  /** Such a session can have written up to this zxid. */
  untilZxid = 0;
  #observed: readonly { readonly atMs: number; readonly count: number }[] = [];
  #exceededAtMs: number | null = null;

  update(view: EnsembleView, observed: number): void {
    const { report, reportedAtMs: atMs } = view.members.find(({ id }) => id === view.leader) ?? {};
    if (view.engine !== 'zookeeper' || !report || !atMs || !isEnsembleServing(view)) return;
    const higher = this.#observed.filter((it) => it.count > observed && atMs - it.atMs < reportAgeMs);
    this.#observed = [...higher, { atMs, count: observed }];
    const excess = report.sessions - (higher[0]?.count ?? observed);
    this.#exceededAtMs = excess > 0 ? (this.#exceededAtMs ?? atMs) : null;
    const count = atMs - (this.#exceededAtMs ?? atMs) >= lastingMs ? excess : 0;
    if (count > 0) this.untilZxid = Number.POSITIVE_INFINITY;
    else if (this.count > 0) this.untilZxid = Number(report.zxid);
    this.count = count;
  }
}
