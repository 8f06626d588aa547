/** The account of a failure for tests. By default the failure is over and has had no effect. */
import type { AccountFacts, FailureAccount, FailureSummary } from '../history/accounts.ts';

export function sampleFailure(
  failure: Omit<FailureAccount, 'account'>,
  summary: Partial<FailureSummary> = {},
  facts: Partial<Omit<AccountFacts, 'summary'>> = {},
): FailureAccount {
  const { headline = 'A member failed.', losses = [] } = summary;
  const opening = {
    headline,
    reason: '',
    state: '',
    isResolved: true,
    otherLosses: losses,
    stoppedAtMs: null,
  };
  return {
    ...failure,
    account: {
      summary: {
        opening: { severity: 'degraded', ...opening },
        headline,
        service: '',
        data: '',
        clients: '',
        writesStopped: { durationMs: 0, isOngoing: false, isLowerBound: false },
        writesLost: { count: 0, isLowerBound: false },
        sessionsLost: 0,
        losses,
        notes: [],
        workload: null,
        repair: null,
        timeToHealth: null,
        comparison: null,
        ...summary,
      },
      endedAtMs: failure.atMs,
      events: [],
      data: [],
      clients: [],
      clientCount: 0,
      clientGroups: [],
      outstanding: [],
      outstandingCount: { count: facts.outstanding?.length ?? 0, isLowerBound: false },
      hasUndismissedLoss: false,
      isChanging: false,
      ...facts,
    },
  };
}
