/** A console backend for server tests, built on the fake supervisor and znodes. */

import type { Backend } from '#control/console-server/backend.ts';
import type { Znodes } from '#control/console-server/ports.ts';
import { membershipHandlers } from '#features/practice/membership/handlers.ts';
import { EnsembleRecorder, liveRecordingLimits } from '#features/practice/recording/recorder.ts';
import { MetricRecorder } from '#features/shared/metrics/recorder.ts';
import { znodeHandlers } from '#features/shared/znodes/client/handlers.ts';
import { ensembleBackend } from '../ensemble-backend.ts';
import { ensembleHandlers } from '../handlers.ts';
import { type FakeSupervisor, noConnections, noDrills, noLocalInstances } from './fake-supervisor.ts';

export function fakeBackend(parts: {
  readonly supervisor: FakeSupervisor;
  readonly znodes: Znodes;
}): Backend {
  return ensembleBackend({
    ...parts,
    handlers: {
      ...ensembleHandlers(parts.supervisor),
      ...membershipHandlers(parts.supervisor.changes),
      ...znodeHandlers(parts.znodes),
      heal: () => {
        throw new Error('simulated internal error');
      },
    },
    drills: noDrills,
    metrics: new MetricRecorder(parts.supervisor, () => ({ byOperation: new Map(), byError: new Map() })),
    recorder: new EnsembleRecorder(parts.supervisor, liveRecordingLimits),
    localInstances: noLocalInstances,
    connections: noConnections,
    interceptor: null,
  });
}
