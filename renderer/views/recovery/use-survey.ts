/**
 * Inspects the data directories. This is expensive, so it runs only on request or during an outage, where it
 * repeats periodically and whenever a member's state changes.
 */
import { useCallback, useEffect, useRef, useState } from 'react';
import type { RecoverySurvey } from '../../../cluster/api/recovery.ts';
import { type Reading, readingOf } from '../../store/reading.ts';
import { selectIsLive, selectMembers } from '../../store/selectors.ts';
import type { AppState } from '../../store/state.ts';
import { useSelect } from '../../store/store-context.tsx';
import { useOperations } from '../operations-context.tsx';

export interface Surveyed {
  readonly reading: Reading<RecoverySurvey>;
  /** Null if a member's state has changed since the last inspection. */
  readonly found: RecoverySurvey | null;
  readonly again: () => void;
}

/** Polled because restoring or deleting a directory emits no event. */
const againMs = 20_000;

/** Returns a key that changes whenever the last inspection may have become stale. */
function selectSituation(state: AppState): string {
  const members = selectMembers(state).map(
    ({ id, process, standing }) => `${id} ${process.kind} ${standing}`,
  );
  const reasons = state.ensemble.view?.health.reasons ?? [];
  const refused = reasons.flatMap((one) =>
    one.kind === 'directoryRefused' ? [`${one.member} ${one.problem}`] : [],
  );
  return [...members, ...refused].join();
}

/** Inspects automatically only while `enabled`. */
export function useSurvey(wanted: boolean): Surveyed {
  const { read } = useOperations();
  const live = useSelect(selectIsLive);
  const situation = useSelect(selectSituation);
  const reading = useSelect((state) => readingOf(state.readings, 'recovery.survey', {}));
  const [answered, setAnswered] = useState<string | null>(null);
  const busy = useRef(false);
  const latest = useRef(situation);
  latest.current = situation;

  const again = useCallback(async () => {
    if (busy.current) return;
    busy.current = true;
    // Repeat if the state changed during the inspection.
    for (let seen: string | null = null; seen !== latest.current; ) {
      seen = latest.current;
      await read('recovery.survey', {});
      setAnswered(seen);
    }
    busy.current = false;
  }, [read]);

  useEffect(() => {
    if (!live || !wanted) return;
    if (answered !== situation) void again();
    const timer = setInterval(() => void again(), againMs);
    return () => clearInterval(timer);
  }, [live, wanted, situation, answered, again]);

  const found = answered === situation ? (reading.last?.value ?? null) : null;
  return { reading, found, again: () => void again() };
}
