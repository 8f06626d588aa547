/** Goes from one moment of the replicated state to a later one, by whatever logs hold the entries between. */
import type { Entry } from '../../../base/entry.ts';
import type { DisplayText } from '../../../base/i18n/message.ts';
import { recoveryMessages } from '../../../base/i18n/messages/recovery.en.ts';
import {
  hex,
  type LogIndex,
  logIndex,
  nextIndex,
  type Term,
  term,
  type Zxid,
  zxidOf,
} from '../../../base/ids.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import type { LogPoint } from '../../../wal/point.ts';
import { type Applied, createStore } from '../../../zk/store.ts';
import type { StoreState } from '../../../zk/store-state.ts';

/** Entries without a gap, such as those of a data directory. */
export interface EntrySource {
  /** The entry before the first one held. */
  readonly base: LogPoint;
  readonly last: LogPoint;
  entries(from: LogIndex, count: number): readonly Entry[];
}

export interface Moment {
  /** What lies behind it may never have been committed, and does not count. Null: all that is there counts. */
  readonly settled: LogPoint | null;
  /**
   * Right after this transaction, or the last one of a term when it is the last that the term could have; null: at
   * `settled`.
   */
  readonly upTo: Zxid | null;
}

/** Looks on while entries are applied. */
export interface Witness {
  before(entry: Entry): void;
  after(entry: Entry, applied: Applied): void;
}

const sliceEntries = 1_000;

/** Changes `state`, which must not be later. The failure says where the way ends. */
export function replayTo(
  state: StoreState,
  sources: readonly EntrySource[],
  { settled, upTo, witness }: Moment & { readonly witness?: Witness },
): Result<null, DisplayText> {
  const store = createStore(state);
  for (;;) {
    const entries = nextEntries(state, sources);
    const [next] = entries;
    if (next === undefined) break;
    for (const entry of entries) {
      if (settled !== null && entry.index > settled.index) return atSettled(state, settled, upTo);
      if (upTo !== null && zxidAfter(state, entry) > upTo)
        return state.zxid === upTo || isLastOfTerm(upTo) ? ok(null) : fail(hasNone(state, upTo));
      witness?.before(entry);
      const applied = store.apply(entry);
      witness?.after(entry, applied);
    }
  }
  if (upTo === null) return settled === null ? ok(null) : atSettled(state, settled, upTo);
  return state.zxid === upTo ? ok(null) : fail(endsBefore(state, upTo));
}

function atSettled(state: StoreState, settled: LogPoint, upTo: Zxid | null): Result<null, DisplayText> {
  if (upTo !== null && state.zxid !== upTo) return fail(endsBefore(state, upTo));
  if (state.appliedIndex === settled.index && state.term === settled.term) return ok(null);
  return fail(recoveryMessages.entryTermNot({ index: settled.index, term: settled.term }));
}

/** A forced recovery may have given up a branch that had it: then what this log has before it is another moment. */
function hasNone({ zxid }: StoreState, upTo: Zxid): DisplayText {
  return recoveryMessages.afterTransactionLog({ zxid: hex(zxid), upTo: hex(upTo) });
}

/** What comes right before the first one of another term. */
function isLastOfTerm(upTo: Zxid): boolean {
  return (upTo + 1) % zxidOf(term(1), 0) === 0;
}

function endsBefore({ zxid }: StoreState, upTo: Zxid): DisplayText {
  return recoveryMessages.lastTransactionBefore({ zxid: hex(zxid), upTo: hex(upTo) });
}

/** From a log that has the last entry applied as well: then all before it is the same (thesis §3.5). */
function nextEntries(state: StoreState, sources: readonly EntrySource[]): readonly Entry[] {
  const { appliedIndex, term } = state;
  const source = sources.find(
    (one) =>
      one.last.index > appliedIndex &&
      (appliedIndex === 0 ? one.base.index === 0 : termAt(one, appliedIndex) === term),
  );
  return source?.entries(nextIndex(appliedIndex), sliceEntries) ?? [];
}

/** Null: it does not have the entry. */
export function termAt(source: EntrySource, index: number): Term | null {
  if (index === source.base.index) return source.base.term;
  return index < source.base.index ? null : (source.entries(logIndex(index), 1)[0]?.term ?? null);
}

/** What the store will give the entry (`ReplicatedStore.#advance`). */
function zxidAfter({ zxid }: StoreState, { term }: Entry): Zxid {
  const first = zxidOf(term, 0);
  return first > zxid ? first : ((zxid + 1) as Zxid);
}
