/** Graceful shutdown: stops the members, and kills them if that fails or times out. */

export interface QuitSteps {
  /** Ends the work on real servers. It has its own time limit, so the deadline begins afterwards. */
  finish(): Promise<void>;
  /** Stops the members and the console. */
  close(): Promise<void>;
  /** Kills any remaining members. */
  kill(): void;
  exit(code: number): void;
  readonly deadlineMs: number;
}

/** The window shows the status meanwhile, so that nobody takes the app for closed and shuts the computer down. */
export async function finishHostChanges(
  changes: { servers(): readonly string[]; interrupt(): Promise<unknown> } | undefined,
  showStatus: () => Promise<unknown>,
): Promise<void> {
  if (changes === undefined || changes.servers().length === 0) return;
  const shown = Promise.allSettled([showStatus()]);
  await changes.interrupt();
  await shown;
}

/** The returned function is idempotent: later calls wait for the same shutdown. */
export function createQuit(steps: QuitSteps): () => Promise<void> {
  let quitting: Promise<void> | null = null;
  return () => {
    quitting ??= quit(steps);
    return quitting;
  };
}

async function quit({ finish, close, kill, exit, deadlineMs }: QuitSteps): Promise<void> {
  const [finished] = await Promise.allSettled([finish()]);
  let timer: NodeJS.Timeout | null = null;
  const timeout = new Promise<'late'>((resolve) => {
    timer = setTimeout(() => resolve('late'), deadlineMs);
  });
  const closed = close().then(
    () => 'closed' as const,
    () => 'failed' as const,
  );
  const outcome = await Promise.race([closed, timeout]);
  if (timer !== null) clearTimeout(timer);
  if (outcome !== 'closed') kill();
  exit(outcome === 'closed' && finished.status === 'fulfilled' ? 0 : 1);
}
