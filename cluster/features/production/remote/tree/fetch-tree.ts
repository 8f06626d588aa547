/**
 * Exports a subtree of another connection. That connection's console does the work, so its credentials and its
 * rate limit apply, whichever process has it open.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Outcome } from '#api/errors.ts';
import type { TreeOperationOutcome } from '#api/tree/tree-operations.ts';
import type { TreeReadRequest } from '#api/tree/tree-remote-commands.ts';
import { fail, ok } from '#base/result.ts';
import { connectConsole } from '#control/console-server/console-client.ts';
import { readInstances } from '#control/console-server/instance-file.ts';
import { cancelled, refusal } from '#features/shared/znodes/subtree/errors.ts';
import type { Reporter } from '#features/shared/znodes/tree-tasks.ts';
import { restoreMessages } from '#i18n/envelope.ts';
import { remoteMessages } from '#i18n/messages/remote.en.ts';
import { remoteTreeMessages as messages, remoteTreeErrors } from '#i18n/messages/remote-tree.en.ts';

const connectTimeoutMs = 10_000;
const pollIntervalMs = 100;

export async function fetchTree(
  instancesFolder: string,
  { connection, path, file }: Extract<TreeReadRequest, { readonly kind: 'fetch' }>,
  reporter: Reporter,
): Outcome<TreeOperationOutcome> {
  const instance = readInstances(instancesFolder).findLast(
    (candidate) => candidate.connection === connection,
  );
  if (instance === undefined) return fail(remoteTreeErrors.sourceClosed());
  const connected = await connectConsole({
    url: instance.url,
    token: instance.token,
    connectTimeoutMs,
    revive: restoreMessages,
  });
  if (!connected.ok) {
    const what = remoteMessages.consoleUnresponsive({ problem: connected.error.why });
    return fail(refusal('sourceClosed', what, messages.sourceClosedAdvice));
  }
  const source = connected.value;
  try {
    const started = await source.command('tree.read', { kind: 'export', path, file });
    if (!started.ok) return started;
    for (; !reporter.signal.aborted; await sleep(pollIntervalMs)) {
      const view = await source.command('tree.progress', { ...started.value, after: 0 });
      if (!view.ok) return view;
      const { state, outcome, error } = view.value;
      reporter.progress(view.value);
      if (state !== 'running') return outcome === null ? fail(error ?? cancelled()) : ok(outcome);
    }
    const stopped = await source.command('tree.giveUp', started.value);
    return stopped.ok ? fail(cancelled()) : stopped;
  } finally {
    source.close();
  }
}
