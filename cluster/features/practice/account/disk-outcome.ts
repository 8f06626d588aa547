/** What a failure did to the disks of the members, and which of those still need a repair. */

import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { durationText } from '#base/duration-text.ts';
import { majorityOf } from '#base/majority.ts';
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
  /** The members that a forced recovery has removed, and the one that is being replaced. */
  #removed: readonly number[] = [];
  #replacing: readonly number[] = [];
  /** The voters that were without usable data while too few others had any, and whether it was gone. */
  readonly #quorumDisks = new Map<number, { readonly isMissing: boolean }>();

  observe({ members, health: { reasons, total } }: EnsembleView, causes: readonly Cause[]): void {
    const membersWith = (kind: 'memberLost' | 'replacementRunning') =>
      reasons.flatMap((finding) => (finding.kind === kind ? finding.member : []));
    this.#removed = membersWith('memberLost');
    this.#replacing = membersWith('replacementRunning');
    this.#stillDamaged = reasons.flatMap((finding) => directoryCause(finding, 0)?.members ?? []);
    for (const member of this.#stillDamaged) this.#damaged.add(member);
    const lost = reasons.flatMap((finding) =>
      finding.kind === 'directoryRefused' &&
      (finding.problem === 'missing' || finding.problem === 'damaged') &&
      members.some(({ id, membership }) => id === finding.member && membership === 'voter')
        ? finding
        : [],
    );
    if (total - lost.length < majorityOf(total))
      for (const { member, problem } of lost)
        this.#quorumDisks.set(member, { isMissing: problem === 'missing' });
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

  /** Null unless so many voters had no usable data that the others were no majority. */
  get quorumLoss(): DisplayText | null {
    if (this.#quorumDisks.size === 0) return null;
    const isGone = [...this.#quorumDisks.values()].every(({ isMissing }) => isMissing);
    const text = isGone ? messages.quorumDataLost : messages.quorumDataUnusable;
    return asTitle(text(subjectOf([...this.#quorumDisks.keys()])));
  }

  get remaining(): readonly DisplayText[] {
    const sentence = (text: typeof messages.stillWithoutData, members: readonly number[]) =>
      members.length === 0 ? [] : [asTitle(text(subjectOf(members)))];
    return [
      ...sentence(messages.stillWithoutData, this.#stillDamaged),
      ...sentence(messages.beingReplaced, this.#replacing),
      ...sentence(messages.stillRemoved, this.#removed),
    ];
  }

  /** The members that `remaining` names. */
  get described(): readonly number[] {
    return [...this.#stillDamaged, ...this.#replacing, ...this.#removed];
  }
}
