/** Puts a drill's own znodes into its new ensemble, and keeps the workload away from them. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Outcome } from '#api/errors.ts';
import type { InvokeCommand } from '#app/execute.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { ancestorsOf, rootPath } from '#base/path.ts';
import { ok } from '#base/result.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import type { Drill } from '#drills/drill-file.ts';
import { rootOfExport } from '#drills/drill-tree.ts';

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
