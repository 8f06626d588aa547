/** What a server of the tests speaks for: an ensemble that does what they say, and nothing beside it. */

import { membershipHandlers } from '../../ops/membership/handlers.ts';
import { MetricRecorder } from '../../ops/metrics/recorder.ts';
import { EnsembleRecorder, liveBounds } from '../../ops/recording/recorder.ts';
import { znodeHandlers } from '../../ops/znodes/client/handlers.ts';
import type { Backend } from '../../server/backend.ts';
import type { Znodes } from '../../server/ports.ts';
import { ensembleBackend } from '../ensemble-backend.ts';
import { ensembleHandlers } from '../handlers.ts';
import { noConnections, noDrills, noNeighbours, type StandInSupervisor } from './stand-in.ts';

export function standInBackend(parts: {
  readonly supervisor: StandInSupervisor;
  readonly znodes: Znodes;
}): Backend {
  return ensembleBackend({
    ...parts,
    handlers: {
      ...ensembleHandlers(parts.supervisor),
      ...membershipHandlers(parts.supervisor.changes),
      ...znodeHandlers(parts.znodes),
      heal: () => {
        throw new Error('a defect on purpose');
      },
    },
    drills: noDrills,
    metrics: new MetricRecorder(parts.supervisor),
    recorder: new EnsembleRecorder(parts.supervisor, liveBounds),
    neighbours: noNeighbours,
    connections: noConnections,
    interceptor: null,
  });
}
