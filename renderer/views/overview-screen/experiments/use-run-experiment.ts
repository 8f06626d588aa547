/** Runs an experiment: starts the chosen traffic unless it is running, then injects the fault. */

import { experimentObstacle, experiments, experimentTargets } from '#renderer/store/experiments.ts';
import type { ExperimentName, ExperimentRun } from '#renderer/store/frame.ts';
import { useStore } from '#renderer/store/store-context.tsx';
import { useLightTraffic } from '../../shared/commands/use-light-traffic.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';

export function useRunExperiment(): (name: ExperimentName) => Promise<void> {
  const store = useStore();
  const { sendCommand, dispatch } = useOperations();
  const startTraffic = useLightTraffic();
  return async (name) => {
    const startedAtMs = store.getState().nowMs;
    const report = (stage: ExperimentRun['stage']) =>
      dispatch({ kind: 'frame.changed', change: { experiment: { name, startedAtMs, stage } } });
    report({ kind: 'starting' });
    const { fault } = experiments[name];
    const failure = typeof fault === 'string' ? null : await startTraffic();
    if (failure !== null) return report({ kind: 'failed', failure });
    // The ensemble may have changed while the traffic started.
    const ensemble = await sendCommand('ensemble.read', {});
    if (!ensemble.ok) return report({ kind: 'failed', failure: ensemble.error });
    if (experimentObstacle(name, ensemble.value) !== null) return report({ kind: 'cancelled' });
    const target = experimentTargets(name, ensemble.value).join();
    const injected =
      typeof fault === 'string'
        ? await sendCommand(fault, {})
        : await sendCommand('fault.inject', {
            fault,
            target,
            durationMs: null,
            probability: 1,
            seed: null,
          });
    report(injected.ok ? { kind: 'injected' } : { kind: 'failed', failure: injected.error });
  };
}
