/** Runs an experiment: starts light traffic unless a workload is running, then injects the fault. */
import { workloadRequest } from '../../../cluster/api/workload/workload.ts';
import { experimentObstacle, experiments, experimentTargets } from '../../store/experiments.ts';
import type { ExperimentName, ExperimentRun } from '../../store/frame.ts';
import { useStore } from '../../store/store-context.tsx';
import { useOperations } from '../operations-context.tsx';

/** Enough clients that every member has some, and enough writes that a gap is measured to about 50 ms. */
const lightTraffic = workloadRequest.parse({ clients: 6, operationsPerSecond: 50 });

export function useRunExperiment(): (name: ExperimentName) => Promise<void> {
  const store = useStore();
  const { sendCommand, dispatch } = useOperations();
  return async (name) => {
    const startedAtMs = store.getState().nowMs;
    const report = (stage: ExperimentRun['stage']) =>
      dispatch({ kind: 'frame.changed', change: { experiment: { name, startedAtMs, stage } } });
    report({ kind: 'starting' });
    if (store.getState().workload.view?.state !== 'running') {
      const started = await sendCommand('workload.start', lightTraffic);
      if (!started.ok) return report({ kind: 'failed', failure: started.error });
    }
    // The ensemble may have changed while the traffic started.
    const ensemble = await sendCommand('ensemble.read', {});
    if (!ensemble.ok) return report({ kind: 'failed', failure: ensemble.error });
    if (experimentObstacle(name, ensemble.value) !== null) return report({ kind: 'cancelled' });
    const target = experimentTargets(name, ensemble.value).join();
    const { fault } = experiments[name];
    const injected = await sendCommand('fault.inject', {
      fault,
      target,
      durationMs: null,
      probability: 1,
      seed: null,
    });
    report(injected.ok ? { kind: 'injected' } : { kind: 'failed', failure: injected.error });
  };
}
