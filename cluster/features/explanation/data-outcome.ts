/** What the recovery from a failure did to the data: what each member received and discarded, and what was lost. */

import type { EnsembleView, MemberView } from '../../api/ensemble/ensemble.ts';
import { eventText } from '../../api/history/events.ts';
import { epochOf, epochZxids } from '../../api/history/log-ranges.ts';
import type { TimelineEvent } from '../../api/history/timeline.ts';
import { hexId } from '../../base/ids.ts';
import type { RecordedStep } from '../../engine/observation/observed-step.ts';
import { asSentence, type DisplayText } from '../../i18n/message.ts';
import { explanationMessages as messages } from '../../i18n/messages/explanation.en.ts';

/** Per failure. A repair has a few for each member. */
const sentencesMax = 30;

export class RecoveryOutcome {
  /** By topic and member, in the order in which they happened. */
  readonly #sentences = new Map<string, DisplayText>();
  /** The last commit index of each member that is out of contact with the leader. */
  readonly #absent = new Map<number, number>();
  readonly #discarded = new Map<number, number>();
  /** The last zxid of each of ZooKeeper's epochs, as far as the leaders have reported it. */
  readonly #epochEnds = new Map<number, number>();
  #verdict: DisplayText | null = null;
  /** After a forced recovery or a rebuild, positions in the log cannot be compared with earlier ones. */
  #wasRolledBack = false;

  get sentences(): readonly DisplayText[] {
    return [...this.#sentences.values()];
  }

  /** Null until the workload has been checked. */
  get verdict(): DisplayText | null {
    return this.#verdict;
  }

  add(key: string, sentence: DisplayText): void {
    if (this.#sentences.size < sentencesMax) this.#sentences.set(key, sentence);
  }

  /** Follows the members that the failure has affected. Returns those that have just rejoined. */
  observe(view: EnsembleView, affected: ReadonlySet<number>): readonly number[] {
    if (this.#wasRolledBack) return [];
    const commit = view.members.find(({ id }) => id === view.leader)?.report?.commit ?? 0;
    if (view.engine === 'zookeeper' && commit > 0) this.#epochEnds.set(epochOf(commit), commit);
    return view.members.flatMap((member) => {
      const { id, report } = member;
      const before = this.#absent.get(id);
      if (!isInContact(member, view)) {
        if (affected.has(id)) this.#absent.set(id, Math.max(before ?? 0, report?.commit ?? 0));
        return [];
      }
      if (before === undefined || (report?.commit ?? 0) < before) return [];
      this.#absent.delete(id);
      const count = view.engine === 'zookeeper' ? this.#transactionsBetween(before, commit) : commit - before;
      if (id === view.leader || before === 0 || view.change?.member === id) return [];
      const received = view.engine === 'zookeeper' ? messages.receivedTransactions : messages.received;
      if (count > 1) this.add(`received ${id}`, received({ member: id, count }));
      return [id];
    });
  }

  addStep({ member, removed }: RecordedStep): void {
    const [first] = removed;
    if (first === undefined) return;
    // A recorded step has only the two ends of the range.
    const count = (this.#discarded.get(member) ?? 0) + (removed.at(-1) ?? first).index - first.index + 1;
    this.#discarded.set(member, count);
    this.add(`discarded ${member}`, messages.discarded({ member, count }));
  }

  addEvent(event: TimelineEvent, view: EnsembleView): void {
    const { kind, member, facts } = event;
    if (kind === 'workloadStopped') this.#verdict = verdictText(facts);
    else if (kind === 'tailCut' || kind === 'repaired')
      this.add(`${kind} ${member}`, asSentence(eventText(event, view.engine)));
    else if (kind === 'changeFinished' && facts['change'] === 'replace' && member !== null) {
      this.#absent.delete(member);
      this.add(`received ${member}`, messages.replaced({ member }));
    } else if (kind === 'recoveryFinished' || kind === 'refoundingFinished') {
      this.#wasRolledBack = true;
      this.add(kind, rollbackText(event));
    }
  }

  /** The low 32 bits of a zxid count the transactions of its epoch. */
  #transactionsBetween(from: number, to: number): number {
    const ends = [...this.#epochEnds].filter(([epoch]) => epoch >= epochOf(from) && epoch <= epochOf(to));
    return ends.reduce((sum, [epoch, end]) => sum + Math.max(0, end - Math.max(from, epoch * epochZxids)), 0);
  }
}

function isInContact({ process, report, blocked }: MemberView, { leader, term }: EnsembleView): boolean {
  const follows = report?.serving === true && report.leader === leader && report.term === term;
  return leader !== null && process.kind === 'up' && follows && blocked.to.length + blocked.from.length === 0;
}

function rollbackText({ kind, member, facts: { zxid, lostEntries } }: TimelineEvent): DisplayText {
  if (kind === 'refoundingFinished') return messages.rebuilt({ zxid: hexId(String(zxid)) });
  if (zxid !== undefined) return messages.combined({ zxid: hexId(String(zxid)) });
  const count = Number(lostEntries ?? 0);
  return count > 0 ? messages.forcedWithLoss({ member, count }) : messages.forced({ member });
}

function verdictText({ acknowledged, lost, unverified }: TimelineEvent['facts']): DisplayText {
  const total = Number(acknowledged);
  if (Number(lost ?? 0) > 0) return messages.writesLost({ total, count: Number(lost) });
  return unverified === undefined
    ? messages.writesKept({ total })
    : messages.writesUnverified({ total, unverified: Number(unverified) });
}
