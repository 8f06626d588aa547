/** Shutdown signals: the first requests a graceful stop, and a later one exits immediately. */

export interface StopSignals {
  /** Resolves on the first signal. */
  readonly requested: Promise<void>;
  /** Simulates a signal, for a Ctrl-C that readline intercepted. */
  interrupt(): void;
  /** Sets the cleanup to run before a forced exit. */
  onForce(action: () => void): void;
  /** Removes the signal handlers. */
  release(): void;
}

/** Under npm, one Ctrl-C arrives twice: from the terminal and forwarded by npm. */
const duplicateSignalMs = 500;

/** The shell convention: 128 + SIGINT. */
export const interruptedCode = 130;

export function stopSignals(): StopSignals {
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  let request: () => void = () => undefined;
  let force: () => void = () => undefined;
  const requested = new Promise<void>((resolve) => {
    request = resolve;
  });
  let requestedAtMs: number | null = null;

  function onSignal(): void {
    const nowMs = performance.now();
    requestedAtMs ??= nowMs;
    request();
    if (nowMs - requestedAtMs < duplicateSignalMs) return;
    force();
    process.exit(interruptedCode);
  }

  for (const signal of signals) process.on(signal, onSignal);
  return {
    requested,
    interrupt: onSignal,
    onForce(action) {
      force = action;
    },
    release() {
      for (const signal of signals) process.off(signal, onSignal);
    },
  };
}
