/** A console backend for server tests, built on the fake supervisor and znodes. */

import { membershipHandlers } from '../../ops/membership/handlers.ts';
import { MetricRecorder } from '../../ops/metrics/recorder.ts';
import { EnsembleRecorder, liveRecordingLimits } from '../../ops/recording/recorder.ts';
import { znodeHandlers } from '../../ops/znodes/client/handlers.ts';
import type { Backend } from '../../server/backend.ts';
import type { Znodes } from '../../server/ports.ts';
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
    metrics: new MetricRecorder(parts.supervisor),
    recorder: new EnsembleRecorder(parts.supervisor, liveRecordingLimits),
    localInstances: noLocalInstances,
    connections: noConnections,
    interceptor: null,
  });
}
