/** Starts and cancels the diagnosis of files, and opens them as data directories. */
import type { DiagnosisState } from '../store/diagnosis.ts';
import { entryRoutes } from '../store/route.ts';
import type { Store } from '../store/store.ts';
import { visitConsole } from './console-navigation.ts';
import type { Operations } from './operations.ts';

export function diagnosisOperations(
  store: Store,
  token: string,
): Pick<Operations, 'diagnose' | 'cancelDiagnosis' | 'openCopies'> {
  let current: AbortController | null = null;
  const update = (change: Partial<DiagnosisState>) => store.dispatch({ kind: 'diagnosis.changed', change });
  return {
    async diagnose(files) {
      current?.abort();
      current = new AbortController();
      const { signal } = current;
      update({ request: { kind: 'running', files, phase: 'sending', done: null } });
      // Loaded lazily to keep the schemas out of the initial bundle.
      const { sendFiles } = await import('./diagnosis-request.ts');
      if (signal.aborted) return;
      const outcome = await sendFiles(files, {
        token,
        signal,
        onProgress: (progress) => update({ request: { kind: 'running', files, ...progress } }),
      });
      if (signal.aborted) return;
      if (!outcome.ok) update({ request: { kind: 'failed', failure: outcome.error } });
      else if (outcome.value.kind === 'done')
        update({ result: { files, diagnosis: outcome.value.diagnosis }, request: { kind: 'idle' } });
    },
    async openCopies(files, options) {
      const { sendFiles } = await import('./diagnosis-request.ts');
      const outcome = await sendFiles(files, { ...options, token });
      if (!outcome.ok) return outcome.error;
      if (outcome.value.kind === 'opened' && !options.signal.aborted)
        visitConsole(outcome.value.address, { route: entryRoutes.overview, isEnding: false });
      return null;
    },
    cancelDiagnosis() {
      current?.abort();
      update({ request: { kind: 'idle' } });
    },
  };
}
