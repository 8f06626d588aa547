/** Gives the services that replace data access to the record of the clients, and assigns their losses to a failure. */

import type { LossRecord } from '../client-history/histories.ts';
import { DataOutcome } from './data-outcome.ts';
import type { Failure } from './failure.ts';
import type { LossCheck } from './loss-check.ts';

/** A reset of the ensemble replaces the check, so each call looks it up. */
export function createLossRecord(check: () => LossCheck, latest: () => Failure | undefined): LossRecord {
  return {
    isOwn: (origin) => check().histories.isOwn(origin),
    preview: (kept, changed) => {
      const failure = latest();
      return check().preview(failure?.endedAtMs === null ? failure.data : null, kept, changed);
    },
    beginMerge: () => check().beginMerge(),
    installed: (kept, resumesAt) => {
      const data = latest()?.data ?? new DataOutcome();
      check().installed(data, kept, resumesAt);
      return () => data.lostWrites;
    },
  };
}
