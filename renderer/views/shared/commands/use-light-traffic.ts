/** Starts the light traffic that shows the effect of a fault. */
import { isEnsembleServing } from '#api/findings/findings.ts';
import { workloadRequest } from '#api/workload/workload.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { selectTraffic } from '#renderer/store/selectors.ts';
import { useStore } from '#renderer/store/store-context.tsx';
import { useOperations } from '../context/operations-context.tsx';

/** There are enough clients that every member has some. */
const lightTraffic = workloadRequest.parse({ clients: 6, operationsPerSecond: 50 });

/**
 * The result starts nothing if the chosen profile is running or the ensemble does not serve. It stops a workload
 * of another profile first, and returns the error, if any.
 */
export function useLightTraffic(): () => Promise<Failure | null> {
  const store = useStore();
  const { sendCommand } = useOperations();
  return async () => {
    const state = store.getState();
    const { workload, ensemble } = state;
    const profile = selectTraffic(state);
    if (ensemble.view === null || !isEnsembleServing(ensemble.view)) return null;
    if (workload.view?.state === 'running') {
      if ((workload.view.request?.profile ?? profile) === profile) return null;
      const stopped = await sendCommand('workload.stop', { permittedLosses: [] });
      if (!stopped.ok) return stopped.error;
    }
    const started = await sendCommand('workload.start', { ...lightTraffic, profile });
    return started.ok ? null : started.error;
  };
}
