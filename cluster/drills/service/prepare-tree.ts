/** Puts a drill's own znodes into its new ensemble, and keeps the workload away from them. */

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isConnectionError } from '#api/connection-errors.ts';
import type { Outcome } from '#api/errors.ts';
import { znodePath } from '#api/tree/znode.ts';
import type { InvokeCommand } from '#app/execute.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { ancestorsOf, rootPath } from '#base/path.ts';
import { ok } from '#base/result.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import { fieldOf } from '#drills/actions/action-context.ts';
import type { Drill } from '#drills/drill-file.ts';
import { rootOfExport } from '#drills/drill-tree.ts';

const attemptsMax = 4;

/** Retries an import after a connection error, which can occur on an overloaded machine. Imports are idempotent. */
export async function repeatAfterConnectionLoss(
  work: () => Outcome<unknown>,
  untilHealthy: () => Promise<void>,
): Outcome<unknown> {
  for (let attempt = 1; ; attempt += 1) {
    const outcome = await work();
    if (outcome.ok || attempt === attemptsMax || !isConnectionError(outcome.error)) return outcome;
    await untilHealthy();
  }
}

export async function importTree(
  { tree }: Drill,
  { backups, settings, dataFolder }: Supervisor,
  send: InvokeCommand,
): Outcome<null> {
  const file = join(dataFolder, 'prepared-tree.jsonl');
  for (const text of tree) {
    const path = rootOfExport(text);
    const written = await tryFileOperation(() => writeFileSync(file, text, { mode: 0o600 }));
    const ready = written.ok ? await createMissing(send, ancestorsOf(path)) : written;
    const imported = ready.ok
      ? await backups.restorer.importCopy({ file, path, credential: settings.copyCredential })
      : ready;
    if (!imported.ok) return imported;
  }
  return tryFileOperation(() => {
    rmSync(file, { force: true });
    return null;
  });
}

interface Step {
  readonly command: string;
  readonly input: unknown;
}

/**
 * A write of the preparation states a value, whichever znodes exist by then. Returns the command that gives it. A
 * failure to create a parent shows in the outcome of that command.
 */
export async function prepareWrite(send: InvokeCommand, step: Step): Promise<Step> {
  const { command, input } = step;
  const path = znodePath.safeParse(fieldOf(input, 'path')).data;
  if (path === undefined || !['znode.create', 'znode.set'].includes(command)) return step;
  await createMissing(send, [...ancestorsOf(path), ...(command === 'znode.set' ? [path] : [])]);
  const isPlain = (fieldOf(input, 'mode') ?? 'persistent') === 'persistent' && !fieldOf(input, 'acl');
  const found = command === 'znode.create' && isPlain ? await send('znode.acls', { paths: [path] }) : null;
  return found?.ok && found.value[0] !== null
    ? { command: 'znode.set', input: { path, data: fieldOf(input, 'data'), version: -1 } }
    : step;
}

/** Creates those of the paths that do not exist, and returns them. */
export async function createMissing(
  send: InvokeCommand,
  paths: readonly string[],
): Outcome<readonly string[]> {
  const created: string[] = [];
  for (const path of paths.filter((it) => it !== rootPath).toSorted()) {
    const found = await send('znode.acls', { paths: [path] });
    if (!found.ok) return found;
    if (found.value[0] !== null) continue;
    const made = await send('znode.create', {
      path,
      data: { base64: '', length: 0 },
      mode: 'persistent',
      acl: null,
    });
    if (!made.ok) return made;
    created.push(path);
  }
  return ok(created);
}
