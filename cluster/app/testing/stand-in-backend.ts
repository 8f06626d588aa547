/** What a server of the tests speaks for: an ensemble that does what they say, and nothing beside it. */

import { MetricRecorder } from '../../ops/metrics/recorder.ts';
import { EnsembleRecorder, liveBounds } from '../../ops/recording/recorder.ts';
import type { Backend } from '../../server/backend.ts';
import type { ConsoleSupervisor, Znodes } from '../../server/ports.ts';
import { ensembleBackend } from '../ensemble-backend.ts';
import { noConnections, noDrills, noNeighbours } from './stand-in.ts';

export function standInBackend(parts: {
  readonly supervisor: ConsoleSupervisor;
  readonly znodes: Znodes;
}): Backend {
  return ensembleBackend({
    ...parts,
    drills: noDrills,
    metrics: new MetricRecorder(parts.supervisor),
    recorder: new EnsembleRecorder(parts.supervisor, liveBounds),
    neighbours: noNeighbours,
    connections: noConnections,
    overseer: null,
  });
}
