/**
 * Inspects the data directories. This is expensive, so it runs only on request or during an outage, where it
 * repeats periodically and whenever a member's state changes.
 */
import { useCallback, useEffect, useRef, useState } from 'react';
import type { RecoveryScan } from '#api/recovery/recovery.ts';
import { type QueryState, selectQuery } from '#renderer/store/queries.ts';
import { selectIsLive, selectMembers } from '#renderer/store/selectors.ts';
import type { AppState } from '#renderer/store/state.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';

export interface ScanState {
  readonly reading: QueryState<RecoveryScan>;
  /** Null if a member's state has changed since the last inspection. */
  readonly found: RecoveryScan | null;
  readonly refresh: () => void;
}

/** Polled because restoring or deleting a directory emits no event. */
const pollIntervalMs = 20_000;

/** Returns a key that changes whenever the last inspection may have become stale. */
function selectStateKey(state: AppState): string {
  const members = selectMembers(state).map(
    ({ id, process, membership }) => `${id} ${process.kind} ${membership}`,
  );
  const reasons = state.ensemble.view?.health.reasons ?? [];
  const refused = reasons.flatMap((reason) =>
    reason.kind === 'directoryRefused' ? [`${reason.member} ${reason.problem}`] : [],
  );
  return [...members, ...refused].join();
}

/** Inspects automatically only while `enabled`. */
export function useScan(enabled: boolean): ScanState {
  const { read } = useOperations();
  const live = useSelect(selectIsLive);
  const stateKey = useSelect(selectStateKey);
  const reading = useSelect((state) => selectQuery(state.queries, 'recovery.inspect', {}));
  const [inspectedKey, setInspectedKey] = useState<string | null>(null);
  const busy = useRef(false);
  const latest = useRef(stateKey);
  latest.current = stateKey;

  const refresh = useCallback(async () => {
    if (busy.current) return;
    busy.current = true;
    // Repeat if the state changed during the inspection.
    for (let key: string | null = null; key !== latest.current; ) {
      key = latest.current;
      await read('recovery.inspect', {});
      setInspectedKey(key);
    }
    busy.current = false;
  }, [read]);

  useEffect(() => {
    if (!live || !enabled) return;
    if (inspectedKey !== stateKey) void refresh();
    const timer = setInterval(() => void refresh(), pollIntervalMs);
    return () => clearInterval(timer);
  }, [live, enabled, stateKey, inspectedKey, refresh]);

  const found = inspectedKey === stateKey ? (reading.last?.value ?? null) : null;
  return { reading, found, refresh: () => void refresh() };
}
