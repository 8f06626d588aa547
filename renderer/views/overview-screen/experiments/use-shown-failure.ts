/** Chooses the failure that the Overview's account and timeline show. */
import { useState } from 'react';
import type { FailureAccount } from '#api/history/accounts.ts';
import type { TimeRange } from '#api/history/timeline.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { selectFailures } from '../../shared/commands/use-failures.ts';

export type ShownFailure = ReturnType<typeof useShownFailure>;

export function useShownFailure() {
  const [choice, setChoice] = useState<{ id: number; latest: number | undefined } | null>(null);
  const failures = useSelect(selectFailures);
  const lastRun = useSelect((state) => state.frame.experiment);
  // If a failure is still active when an experiment starts, the injected fault may be recorded as part of it.
  const sinceRun = failures.filter(
    ({ atMs, lastCauseAtMs = atMs }) => lastCauseAtMs >= (lastRun?.startedAtMs ?? 0),
  );
  // A second failure is not the experiment's.
  const experiment = sinceRun.length > 1 ? null : lastRun;
  const latest = (experiment === null ? failures : sinceRun).at(-1);
  // A new failure replaces the one that the user has chosen.
  const shown = failures.find(({ id }) => id === choice?.id && choice.latest === latest?.id) ?? latest;
  return {
    shown,
    /** The experiment that caused the shown failure, or that has not caused one yet. */
    experiment: shown === latest ? experiment : null,
    onShow: (id: number) => setChoice({ id, latest: latest?.id }),
  };
}

/** Clients can be affected after the end of a failure, so its period lasts until the next one. */
export function periodOf(failure: FailureAccount, failures: readonly FailureAccount[]): TimeRange {
  const next = failures.find(({ id }) => id > failure.id);
  return { fromMs: failure.atMs, toMs: next?.atMs ?? Number.POSITIVE_INFINITY };
}
