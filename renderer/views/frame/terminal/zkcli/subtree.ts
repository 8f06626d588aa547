/** The shell's recursive commands. Deletes and ACL changes run on the server, in the console's session. */

import type { AclChange, TreeOperationOutcome } from '#api/tree/tree-operations.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { bridgeMessages } from '#i18n/messages/bridge.en.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { type SendRequest, type ShellResult, toShellResult, warningLines } from './shell-command.ts';

const pageSize = 1_000;
/** A longer listing would take minutes. */
const subtreeZnodesMax = 10_000;
const pollIntervalMs = 100;

/** Lists the subtree breadth-first. `isComplete` is false if it exceeds `subtreeZnodesMax`. */
export async function listSubtree(
  sendCommand: SendRequest,
  root: string,
): Promise<Result<{ readonly paths: readonly string[]; readonly isComplete: boolean }, Failure>> {
  const paths = [root];
  for (let index = 0; index < paths.length; index += 1) {
    const path = paths[index] ?? root;
    for (let offset = 0; ; offset += pageSize) {
      const page = await sendCommand('znode.children', { path, offset, limit: pageSize, detail: 'names' });
      // Tolerate descendants deleted during the walk. A missing root is an error.
      if (!page.ok && page.error.code === 'noNode' && index > 0) break;
      if (!page.ok) return page;
      for (const { name } of page.value.children) paths.push(path === '/' ? `/${name}` : `${path}/${name}`);
      if (paths.length > subtreeZnodesMax)
        return ok({ paths: paths.slice(0, subtreeZnodesMax), isComplete: false });
      if (offset + pageSize >= page.value.total) break;
    }
  }
  return ok({ paths, isComplete: true });
}

/** Like zkCli.sh, deletes without a preview, and fails if a znode remains. */
export async function deleteAll(sendCommand: SendRequest, path: string): Promise<ShellResult> {
  const stat = await sendCommand('znode.stat', { path });
  if (!stat.ok) return toShellResult(path, stat, () => []);
  const seen = String(Number.MAX_SAFE_INTEGER);
  const request = { paths: [path], seen, withBackup: false, inSession: true };
  const finished = await finish(sendCommand, await sendCommand('tree.begin', { kind: 'delete', ...request }));
  if (!finished.ok || finished.value.kind !== 'delete') return toShellResult(path, finished, () => []);
  const { deleted, goneAlready, leftListed } = finished.value;
  const warnings = warningLines(finished.value.warnings);
  const [left] = leftListed;
  if (left !== undefined)
    return refused(
      left.path,
      left.why === 'failed' || left.why === 'unreadable' ? 'noAuth' : 'notEmpty',
      warnings,
    );
  // Only the root and the system znodes are neither deleted nor listed.
  return deleted + goneAlready === 0 ? refused(path, 'noAuth') : ok(warnings);
}

/** Fails if a znode keeps its ACL. */
export async function setAllAcls(sendCommand: SendRequest, change: AclChange): Promise<ShellResult> {
  const finished = await finish(sendCommand, await sendCommand('tree.setAcls', change));
  if (!finished.ok || finished.value.kind !== 'acl') return toShellResult(change.path, finished, () => []);
  const { failedListed, unreadable } = finished.value;
  const warnings = warningLines(finished.value.warnings);
  const [failed] = [...failedListed, ...unreadable.listed];
  if (failed === undefined) return ok(warnings);
  return refused(failed.path, failed.why === 'noAuth' ? 'noAuth' : 'badVersion', warnings);
}

function refused(path: string, code: Failure['code'], warnings: readonly string[] = []): ShellResult {
  return fail({ kind: 'refused', warnings, failure: { code, what: path }, path });
}

async function finish(
  sendCommand: SendRequest,
  started: Result<{ readonly id: number }, Failure>,
): Promise<Result<TreeOperationOutcome, Failure>> {
  if (!started.ok) return started;
  for (; ; await new Promise((resolve) => setTimeout(resolve, pollIntervalMs))) {
    const view = await sendCommand('tree.progress', { ...started.value, after: 0 });
    if (!view.ok) return view;
    const { state, outcome, error } = view.value;
    if (state === 'done' && outcome !== null) return ok(outcome);
    if (state !== 'running') return fail(error ?? { code: 'refused', what: bridgeMessages.cancelled });
  }
}
