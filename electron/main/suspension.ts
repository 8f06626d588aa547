/**
 * Keeps the app running in the background, where macOS would delay its timers with App Nap, and keeps an idle system
 * from sleeping.
 */
import type { PowerSaveBlocker } from 'electron';

interface Activity {
  isRunning(): boolean;
  onChange(listener: () => void): unknown;
}

export function preventSuspensionDuring(
  activity: Activity,
  blocker: Pick<PowerSaveBlocker, 'start' | 'stop'>,
): void {
  let id: number | null = null;
  activity.onChange(() => {
    if (activity.isRunning()) id ??= blocker.start('prevent-app-suspension');
    else if (id !== null) {
      blocker.stop(id);
      id = null;
    }
  });
}
