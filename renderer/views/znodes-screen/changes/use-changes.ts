/** Loads the changes of a subtree from the history, follows the new ones, and loads older ones on request. */
import { useEffect, useState } from 'react';
import type { ChangesPage, ChangesRequest } from '#api/tree/tree-history.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';

export type ChangeFilter = Pick<ChangesRequest, 'run' | 'path' | 'isRecursive' | 'kind' | 'client'>;

const pageSize = 200;
const pollMs = 1_000;

interface Loaded {
  readonly key: string;
  readonly page: ChangesPage | null;
  readonly failure: Failure | null;
}

/** While `isPaused`, no newer changes are loaded. */
export function useChanges(filter: ChangeFilter, isPaused: boolean) {
  const { sendCommand } = useOperations();
  const isLive = useSelect(selectIsLive);
  const key = JSON.stringify(filter);
  const [loaded, setLoaded] = useState<Loaded>({ key, page: null, failure: null });
  const [limit, setLimit] = useState(pageSize);
  if (loaded.key !== key) {
    setLoaded({ key, page: null, failure: null });
    setLimit(pageSize);
  }
  const { page, failure } = loaded;
  const isSearching =
    failure === null && (page === null || (page.next !== null && page.changes.length < limit));
  // biome-ignore lint/correctness/useExhaustiveDependencies: `loaded` covers the filter, and each response starts the next request.
  useEffect(() => {
    if (!isLive || (isPaused && !isSearching)) return;
    let isCurrent = true;
    const load = async () => {
      const before = isSearching ? (page?.next ?? undefined) : undefined;
      const range = before === undefined ? { after: page?.upTo } : { before };
      const read = await sendCommand('history.changes', { ...filter, ...range, count: pageSize });
      if (!isCurrent) return;
      if (!read.ok) return setLoaded({ key, page, failure: read.error });
      const joined = before === undefined ? withNewer(page, read.value, limit) : withOlder(page, read.value);
      setLoaded({ key, page: joined, failure: null });
    };
    const timer = setTimeout(() => void load(), isSearching ? 0 : pollMs);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [isLive, isPaused, isSearching, loaded]);
  const loadOlder = page?.next ? () => setLimit(page.changes.length + pageSize) : null;
  return { page, failure, isSearching, loadOlder };
}

function withOlder(page: ChangesPage | null, older: ChangesPage): ChangesPage {
  if (page === null) return older;
  const marks = [...new Map([...page.marks, ...older.marks].map((mark) => [mark.zxid, mark])).values()];
  return { ...page, changes: [...page.changes, ...older.changes], marks, next: older.next };
}

/** If more is new than one page holds, that page replaces the list, so that it never has a hole. */
function withNewer(page: ChangesPage | null, newer: ChangesPage, limit: number): ChangesPage {
  if (page === null || newer.next !== null || BigInt(newer.upTo) < BigInt(page.upTo)) return newer;
  const joined = withOlder(newer, page);
  const last = joined.changes.length > limit ? joined.changes[limit - 1] : undefined;
  if (last === undefined) return joined;
  const marks = joined.marks.filter(({ zxid }) => BigInt(zxid) >= BigInt(last.zxid));
  return {
    ...joined,
    changes: joined.changes.slice(0, limit),
    marks,
    next: { zxid: last.zxid, part: last.part },
  };
}
