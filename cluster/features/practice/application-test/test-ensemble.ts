/** What a test of an application needs of a local ensemble. The supervisor provides it. */

import type { ActionRequest } from '#api/ensemble/changes.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { Outcome } from '#api/errors.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import type { Stop } from '#base/scope.ts';
import type { SessionSource } from '#control/supervisor/query-member.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';
import type { AccountService } from '../account/account-service.ts';
import type { FaultService } from '../faults/fault-service.ts';

export interface TestEnsemble {
  readonly faults: Pick<FaultService, 'inject' | 'heal' | 'open' | 'findClients' | 'setApplicationFaults'>;
  readonly accounts: Pick<AccountService, 'clients' | 'lanes'>;
  readonly query: SessionSource['query'];
  view(): EnsembleView;
  onTraffic(listener: (report: TrafficReport) => void): Stop;
  runAction(request: ActionRequest): Outcome<unknown>;
}

/** On a busy machine, a slow disk or a late election can keep an ensemble degraded, which does not hinder a test. */
export const isComplete = ({ health }: Pick<EnsembleView, 'health'>): boolean =>
  isEnsembleServing({ health }) && health.working === health.total;
