/** What the applications have not recovered after one failure, and what they have recovered late. */

import { take } from '#base/take.ts';
import type { DisplayText } from '#i18n/message.ts';
import { clientRecoveryMessages as messages } from '#i18n/messages/client-recovery.en.ts';
import { describeItem, type MissingItem } from '../client-history/item-table.ts';
import { itemsNamedMax, replacementsText, shortList } from '../client-history/session-text.ts';

const listOf = (paths: ReadonlySet<string> | ReadonlyMap<string, number>, isLowerBound: boolean) =>
  shortList(take(paths.keys(), itemsNamedMax), paths.size, { isLowerBound });

export class RecoveryOutcome {
  readonly #outstanding = new Set<MissingItem>();
  /** The number of outstanding items on each path. */
  readonly #paths = new Map<string, number>();
  /** The paths on which an item has come back. Those that have no other outstanding one are also in `#returned`. */
  readonly #partlyReturned = new Set<string>();
  readonly #returned = new Set<string>();
  /** The znode that may have taken the place of each lost one. */
  readonly #successors = new Map<string, string>();

  get hasOutstanding(): boolean {
    return this.#outstanding.size > 0;
  }

  has(item: MissingItem): boolean {
    return this.#outstanding.has(item);
  }

  add(item: MissingItem): void {
    const { path } = item.loss;
    this.#outstanding.add(item);
    this.#paths.set(path, (this.#paths.get(path) ?? 0) + 1);
    this.#returned.delete(path);
  }

  remove(item: MissingItem, hasReturned: boolean): void {
    if (!this.#outstanding.delete(item)) return;
    const { path } = item.loss;
    const left = (this.#paths.get(path) ?? 1) - 1;
    if (hasReturned) this.#partlyReturned.add(path);
    if (left > 0) this.#paths.set(path, left);
    else this.#paths.delete(path);
    if (left === 0 && this.#partlyReturned.has(path)) this.#returned.add(path);
  }

  replace({ loss }: MissingItem, successor: string): void {
    this.#successors.set(loss.path, successor);
  }

  /** `count` limits the list of items. `isLowerBound` means that Muster has not followed or confirmed every loss. */
  describe(count: number, { isLowerBound }: { readonly isLowerBound: boolean }) {
    const missing =
      this.#paths.size === 0 ? [] : [messages.notRecovered({ paths: listOf(this.#paths, isLowerBound) })];
    const returned: DisplayText | null = this.#returned.size === 0 ? null : listOf(this.#returned, false);
    const replaced = replacementsText(this.#successors);
    return {
      missing,
      replaced,
      returned,
      outstanding: take(this.#outstanding, count).map(describeItem),
      outstandingCount: { count: this.#outstanding.size, isLowerBound: isLowerBound && this.hasOutstanding },
      sentences: [
        ...missing,
        ...replaced,
        ...(returned === null ? [] : [messages.returned({ paths: returned })]),
      ],
    };
  }
}
