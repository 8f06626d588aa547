/** What a failure did to the disks of single members, while the data of the ensemble was not affected. */

import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { durationText } from '#base/duration-text.ts';
import { nameMembers } from '#features/shared/timeline/member-names.ts';
import { asTitle, type DisplayText } from '#i18n/message.ts';
import { openingMessages as messages } from '#i18n/messages/opening.en.ts';
import { type Cause, directoryCause } from './causes.ts';

const subjectOf = (members: readonly number[]) => ({
  who: nameMembers(members.toSorted((a, b) => a - b)),
  count: members.length,
});

export class DiskOutcome {
  /** The slowest write that each member with a slow disk has reported. */
  readonly #slowestMs = new Map<number, number>();
  /** The members that have been without usable data at any time, and those that are now. */
  readonly #damaged = new Set<number>();
  #stillDamaged: readonly number[] = [];

  observe({ members, health: { reasons } }: EnsembleView, causes: readonly Cause[]): void {
    this.#stillDamaged = reasons.flatMap((finding) => directoryCause(finding, 0)?.members ?? []);
    for (const member of this.#stillDamaged) this.#damaged.add(member);
    for (const { id, report } of members) {
      const isSlow =
        causes.some((cause) => cause.fault?.kind === 'slowDisk' && cause.members.includes(id)) ||
        reasons.some((finding) => finding.kind === 'slowDisk' && finding.member === id);
      if (isSlow && report?.fsyncP99Ms)
        this.#slowestMs.set(id, Math.max(report.fsyncP99Ms, this.#slowestMs.get(id) ?? 0));
    }
  }

  get damage(): readonly DisplayText[] {
    return this.#damaged.size === 0 ? [] : [messages.withoutData(subjectOf([...this.#damaged]))];
  }

  get latencies(): readonly DisplayText[] {
    return [...this.#slowestMs].map(([member, ms]) =>
      messages.slowSync({ ...subjectOf([member]), duration: durationText(ms) }),
    );
  }

  get remaining(): readonly DisplayText[] {
    return this.#stillDamaged.length === 0
      ? []
      : [asTitle(messages.stillWithoutData(subjectOf(this.#stillDamaged)))];
  }
}
