/** Starts the light traffic that shows the effect of a fault. */
import { isEnsembleServing } from '../../cluster/api/findings/findings.ts';
import { workloadRequest } from '../../cluster/api/workload/workload.ts';
import type { Failure } from '../store/failure.ts';
import { useStore } from '../store/store-context.tsx';
import { useOperations } from './operations-context.tsx';

/** There are enough clients that every member has some. */
const lightTraffic = workloadRequest.parse({ clients: 6, operationsPerSecond: 50 });

/** The result starts nothing if a workload is running or the ensemble does not serve. It returns the error, if any. */
export function useLightTraffic(): () => Promise<Failure | null> {
  const store = useStore();
  const { sendCommand } = useOperations();
  return async () => {
    const { workload, ensemble } = store.getState();
    if (workload.view?.state === 'running' || ensemble.view === null || !isEnsembleServing(ensemble.view))
      return null;
    const started = await sendCommand('workload.start', lightTraffic);
    return started.ok ? null : started.error;
  };
}
