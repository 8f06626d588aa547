/** The missing items of one kind, each under a unique key and in any number of groups. */

import type { OutstandingItem } from '#api/history/observed-sessions.ts';
import { assert } from '#base/assert.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { SessionHistory } from './session-history.ts';

export const missingItemsMax = 100_000;

/** What an application has lost. Its sentence is built on demand, because few of many items are ever shown. */
interface Loss extends Pick<OutstandingItem, 'kind' | 'path' | 'session' | 'advice'> {
  text(): DisplayText;
  /** The start of the interruption that has caused it. */
  readonly fromMs: number;
  /** The item is obsolete unless the znode exists (true) or is absent (false). Null if that does not matter. */
  readonly requiresZnode: boolean | null;
}

export interface MissingItem {
  readonly key: string;
  readonly groups: readonly string[];
  readonly loss: Loss;
  /** Since when its client has been able to react. */
  waitedFromMs: number;
}

export const describeItem = ({
  loss: { kind, path, session, text, advice },
}: MissingItem): OutstandingItem => ({
  kind,
  path,
  session,
  text: text(),
  advice,
});

export interface TableHost {
  nowMs(): number;
  sessions(): SessionHistory;
  /** An outstanding item no longer applies. */
  removed(item: MissingItem, hasReturned: boolean): void;
  /** A znode with another path may have taken the place of the item. */
  replaced(item: MissingItem, successor: string): void;
}

/** Invariant: a group is never empty, and has exactly the present items that were added to it. */
export class ItemTable {
  /** The table has been full, so items may have been left out. */
  hasOverflowed = false;
  /** The items whose clients still have time, or that the leader has not confirmed yet. All others are outstanding. */
  readonly pending = new Set<MissingItem>();
  readonly #host: TableHost;
  readonly #items = new Map<string, MissingItem>();
  /** Most groups have one item, which then needs no set. */
  readonly #groups = new Map<string, MissingItem | Set<MissingItem>>();

  constructor(host: TableHost) {
    this.#host = host;
  }

  get size(): number {
    return this.#items.size;
  }

  get isFull(): boolean {
    return this.size >= missingItemsMax;
  }

  get items(): Iterable<MissingItem> {
    return this.#items.values();
  }

  get(key: string): MissingItem | undefined {
    return this.#items.get(key);
  }

  /** The oldest first. */
  inGroup(group: string): readonly MissingItem[] {
    const found = this.#groups.get(group);
    return found === undefined ? [] : found instanceof Set ? [...found] : [found];
  }

  /** An item that has this key already is kept. */
  add(key: string, groups: readonly string[], loss: Loss): void {
    if (this.isFull || this.#items.has(key)) return;
    const item = {
      key,
      groups: groups.length > 1 ? [...new Set(groups)] : groups,
      loss,
      waitedFromMs: this.#host.nowMs(),
    };
    this.#items.set(key, item);
    this.pending.add(item);
    this.hasOverflowed ||= this.isFull;
    for (const group of groups) {
      const found = this.#groups.get(group);
      if (found instanceof Set) found.add(item);
      else this.#groups.set(group, found === undefined ? item : new Set([found, item]));
    }
  }

  remove(item: MissingItem, hasReturned: boolean): void {
    const { key, groups } = item;
    assert(this.#items.get(key) === item, 'removed an item that is not missing', { key });
    this.#items.delete(key);
    for (const group of groups) {
      const found = this.#groups.get(group);
      assert(found instanceof Set ? found.delete(item) : found === item, 'an item is not in its group', {
        key,
        group,
      });
      if (!(found instanceof Set) || found.size === 0) this.#groups.delete(group);
    }
    if (!this.pending.delete(item)) this.#host.removed(item, hasReturned);
  }

  discard(matches: (item: MissingItem) => boolean): void {
    for (const item of this.items) if (matches(item)) this.remove(item, false);
  }
}
