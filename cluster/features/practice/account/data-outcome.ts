/** What one failure did to the data: which writes were lost or discarded, and which znodes were deleted. */

import type { DataChange, FailureSummary } from '#api/history/accounts.ts';
import type { LostWrites } from '#api/recovery/lost-writes.ts';
import { shellQuote } from '#base/command-text.ts';
import { hexId } from '#base/ids.ts';
import { nameMembers } from '#features/shared/timeline/member-names.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { accountMessages as messages } from '#i18n/messages/account.en.ts';
import { openingMessages } from '#i18n/messages/opening.en.ts';
import type { HistoryGap } from '../client-history/acknowledged-writes.ts';
import { shortList } from '../client-history/session-text.ts';
import type { WriteGroups } from './write-groups.ts';

type DataSummary = Pick<FailureSummary, 'writesLost' | 'losses'> & {
  readonly notes: NonNullable<FailureSummary['notes']>;
};

interface Change {
  readonly writes: WriteGroups;
  /** The place of the change in the log, if the log has it. */
  index: number | null;
}

export interface Deletion extends Change {
  readonly session: string;
  readonly firstZxid: number;
  /** Whether the log or a backup has the earlier tree is `unknown` until it has been read. */
  state: 'unknown' | 'restorable' | 'unrestorable' | 'restored';
}

export class DataOutcome {
  /** The gaps of the history before the failure has changed it. Their writes belong to earlier failures. */
  earlierGaps: readonly HistoryGap[] | null = null;
  lost: (Change & { readonly list: Omit<LostWrites, 'doubt'>; backup: string | null }) | null = null;
  /** Why more writes may be lost than were counted. */
  doubt: DisplayText | null = null;
  /** The uncommitted entries that each member has discarded. */
  readonly discarded = new Map<number, Change & { entries: number }>();
  readonly deletions: Deletion[] = [];

  /** The user has asked for a restore, which has discarded the lost writes. */
  isRestore = false;
  /** The members whose trees have differed from the others. Null stands for an unknown one. */
  readonly #diverged = new Set<number | null>();

  addDivergence(member: number | null): void {
    this.#diverged.add(member);
    this.doubt ??= messages.treesDiffered;
  }

  /** One sentence for each loss of data, including those that were repaired afterwards. */
  get lossTexts(): readonly DisplayText[] {
    const { lost } = this;
    const members = [...this.#diverged].flatMap((member) => member ?? []).sort((a, b) => a - b);
    const divergence =
      members.length === 0
        ? openingMessages.treesDiffered
        : openingMessages.diverged({ who: nameMembers(members) });
    return [
      ...(lost === null
        ? []
        : [
            this.isRestore
              ? openingMessages.restoredTree({ count: lost.writes.count, paths: pathsOf(lost) })
              : this.#lostText(lost),
          ]),
      ...(this.#diverged.size === 0 ? [] : [divergence]),
      ...this.deletions.map(deletionText),
    ];
  }

  get lostWrites(): LostWrites {
    return { ...(this.lost?.list ?? { count: 0, operations: [], omitted: 0 }), doubt: this.doubt };
  }

  /** The number of lost writes and of deleted subtrees that have not been restored. */
  get losses(): number {
    return (this.lost?.writes.count ?? 0) + this.deletions.filter(({ state }) => state !== 'restored').length;
  }

  /** `isChecked` means that the history of the present leader has been compared with the acknowledged writes. */
  answer({ isChecked }: { readonly isChecked: boolean }): DisplayText {
    const deleted = this.deletions.slice(0, 2).map(deletionText);
    const kept = isChecked ? messages.noneLost : messages.notChecked;
    const loss = this.lost === null ? (this.doubt ?? kept) : this.#lostText(this.lost);
    const isDeletionOnly = deleted.length > 0 && loss === messages.noneLost;
    return joinText(isDeletionOnly ? deleted : [loss, ...deleted], ' ');
  }

  /** The count is unknown while nothing is counted and a loss is not ruled out. */
  summarize({ isChecked }: { readonly isChecked: boolean }): DataSummary {
    const count = this.lost?.writes.count ?? (isChecked && this.doubt === null ? 0 : null);
    const deleted = this.deletions.filter(({ state }) => state !== 'restored').map(deletionText);
    return {
      writesLost: { count, isLowerBound: this.lost !== null && this.doubt !== null },
      losses: [...(this.lost === null ? [] : [this.#lostText(this.lost)]), ...deleted],
      notes: [
        ...(this.lost === null ? [] : [messages.lostIn({ paths: pathsOf(this.lost) })]),
        ...deleted,
      ].map((text) => ({ text, isLoss: true })),
    };
  }

  /** Each change lists at most `groupsMax` groups of writes. */
  changes(groupsMax: number): readonly DataChange[] {
    const common = ({ writes, index }: Change) => ({
      count: writes.count,
      writes: writes.groups.slice(0, groupsMax),
      index,
      member: null,
      restore: null,
      isLowerBound: false,
    });
    const lost = (this.lost === null ? [] : [this.lost]).map(
      (change): DataChange => ({
        ...common(change),
        kind: 'lost',
        isLowerBound: this.doubt !== null,
        text: joinText([this.#lostText(change), ...(this.doubt === null ? [] : [this.doubt])], ' '),
        restore: change.backup === null ? null : restoreBackup(change.backup, change.writes.path),
      }),
    );
    const deleted = this.deletions.map(
      (change): DataChange => ({
        ...common(change),
        kind: 'deleted',
        text: deletionText(change),
        restore: change.state === 'restorable' ? restoreBefore(change.firstZxid, change.writes.path) : null,
      }),
    );
    const discarded = [...this.discarded].map(
      ([member, change]): DataChange => ({
        ...common(change),
        kind: 'discarded',
        member,
        count: change.entries,
        text: messages.discarded({ member, count: change.entries }),
      }),
    );
    return [...lost, ...deleted, ...discarded];
  }

  #lostText(change: Change): DisplayText {
    return (this.doubt === null ? messages.lost : messages.lostAtLeast)({
      count: change.writes.count,
      paths: pathsOf(change),
    });
  }
}

const pathsOf = ({ writes }: Change) => shortList([...new Set(writes.groups.map(({ path }) => path))]);

function deletionText({ writes: { count, path, groups }, state }: Deletion): DisplayText {
  const deleted = messages.deleted({ client: groups[0]?.client, count, path });
  return state === 'restored' || state === 'unrestorable'
    ? joinText([deleted, messages[state]], ' ')
    : deleted;
}

/** The command only creates the znodes that are missing. */
function restoreBefore(zxid: number, path: string): DataChange['restore'] {
  const before = String(zxid);
  return {
    path,
    before,
    backup: null,
    command: `backup restore --before ${hexId(before)} --path ${shellQuote(path)} --existing keep`,
  };
}

/** The command is a preview, because the restore can overwrite later writes. */
function restoreBackup(backup: string, path: string): DataChange['restore'] {
  return {
    path,
    before: null,
    backup,
    command: `backup restore ${shellQuote(backup)} --path ${shellQuote(path)} --existing overwrite --dry-run`,
  };
}
