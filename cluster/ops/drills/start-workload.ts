/** Waits for a drill's ensemble to become healthy, then starts its client workload. */
import { createCommandInvoker } from '../../app/execute.ts';
import type { RunningInstance } from '../../app/instance.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import type { Drill } from '../../drill/drill-file.ts';
import { apiErrorText } from '../../drill/localize.ts';
import type { RunClock } from './run-clock.ts';

/** Covers ensemble and workload startup on a machine that may be running other drills. */
const startupTimeoutMs = 120_000;

interface StartupContext {
  readonly instance: RunningInstance;
  readonly clock: RunClock;
  isOver(): boolean;
  /** Waits between attempts. */
  wait(): Promise<void>;
  onEnsembleReady(): void;
}

/** Returns the last error if the workload did not start in time. */
export async function startWorkload(drill: Drill, context: StartupContext): Promise<DisplayText | null> {
  const { instance, clock, isOver, wait } = context;
  const isTimedOut = () => clock.nowMs() > startupTimeoutMs;
  const isHealthy = () => instance.supervisor.view().health.level === 'healthy';
  // With manual elections, there is no leader until the preparation elects one.
  if (drill.ensemble.settings.elections !== 'manual')
    while (!isOver() && !isTimedOut() && !isHealthy()) await wait();
  context.onEnsembleReady();
  // Without the interceptor, the command is not recorded as an operator action.
  const send = createCommandInvoker({ ...instance.services, interceptor: null });
  while (!isOver()) {
    const started = await send('workload.start', drill.workload);
    if (started.ok) break;
    if (isTimedOut()) return apiErrorText(started.error);
    await wait();
  }
  return null;
}
