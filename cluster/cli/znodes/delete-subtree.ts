/** `rm` of several znodes. With `--recursive`, it previews the deletion and applies it when the plan id is confirmed. */

import { createHash } from 'node:crypto';
import {
  type Deletion,
  notSavedCount,
  rootsMax,
  type SubtreeScan,
  type TreeOperationRequest,
} from '#api/tree/tree-operations.ts';
import { parentPath } from '#base/path.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { sizeText } from '#base/size-text.ts';
import {
  impactLines,
  type UndoOptions,
  undoPreviewLines,
  undoResultLines,
  withUndo,
} from '../shared/bulk-write.ts';
import type { InstanceClient } from '../shared/instance-client.ts';
import type { TargetClient } from '../shared/instance-connection.ts';
import { type CliFailure, exitCodes, formatOf, printResult } from '../shared/outcome.ts';
import { finishTreeJob } from '../shared/tree-job.ts';
import { deletionLines, truncatedList, unreadableLines, warningLines } from '../shared/tree-text.ts';
import { muster } from '../shared/wording.ts';

export interface DeleteSubtreeOptions extends UndoOptions {
  readonly confirm?: string;
  readonly dryRun?: true;
  readonly backup: boolean;
}

export async function deleteSubtrees(
  client: TargetClient,
  paths: string[],
  options: DeleteSubtreeOptions,
): Promise<Result<null, CliFailure>> {
  if (paths.length > rootsMax) return tooManyPaths(paths);
  const confirmed = options.dryRun ? undefined : options.confirm;
  // A missing znode is an error, as it is without --recursive. An interrupted plan can still be repeated.
  let missing = 0;
  for (const path of paths) {
    const stat = await client.send('znode.stat', { path });
    if (stat.ok) continue;
    missing += 1;
    if (stat.error.code !== 'noNode' || confirmed === undefined || missing === paths.length) return stat;
  }
  if (confirmed === undefined) return preview(client, paths, options);
  const [, seen = '', count = '0'] = confirmed.split('-');
  const notSaved = Number(count);
  if (confirmed !== planId(client, paths, { seen, notSaved }))
    return refusal(
      'planChanged',
      `That plan id is not valid for ${paths.join(', ')}.`,
      'Repeat without --confirm for a new preview.',
    );
  return apply(
    client,
    { paths, seen, notSaved, withBackup: options.backup && client.connection === null },
    options,
  );
}

/** Deletes exactly these znodes. Nothing is deleted if one is missing or has a child that is not listed. */
export async function deleteListed(
  client: TargetClient,
  paths: string[],
  options: UndoOptions,
): Promise<Result<null, CliFailure>> {
  if (paths.length > rootsMax) return tooManyPaths(paths);
  const listed = [...new Set(paths)];
  const notEmpty = (subject: string) =>
    refusal('notEmpty', `${subject} has children, so nothing was deleted.`, 'Add -r to delete the subtrees.');
  for (const path of listed) {
    const read = await client.send('znode.stat', { path });
    if (!read.ok) return read;
    if (read.value.stat.numChildren > listed.filter((child) => parentPath(child) === path).length)
      return notEmpty(path);
  }
  const scan = await scanPaths(client, listed);
  if (!scan.ok) return scan;
  // Another client may have created a child meanwhile.
  if (scan.value.znodes > listed.length) return notEmpty('One of the znodes');
  return apply(client, { paths, seen: scan.value.zxid, withBackup: false, inSession: true }, options);
}

async function apply(
  client: TargetClient,
  request: Omit<Extract<TreeOperationRequest, { readonly kind: 'delete' }>, 'kind'>,
  options: UndoOptions,
): Promise<Result<null, CliFailure>> {
  const { paths } = request;
  const finished = await withUndo(options, async (undo) =>
    finishTreeJob(client, await client.send('tree.begin', { kind: 'delete', ...request, undo }), 'delete'),
  );
  if (!finished.ok) return finished;
  const outcome = finished.value;
  printResult(formatOf(options), {
    human: [resultText(outcome, outcome.backup), ...undoResultLines(outcome.undo, options)].join('\n'),
    json: { dryRun: false, path: paths[0], roots: paths, ...outcome },
  });
  if (outcome.left > 0) process.exitCode = exitCodes.refused;
  return ok(null);
}

async function scanPaths(
  { send }: InstanceClient,
  paths: string[],
): Promise<Result<SubtreeScan, CliFailure>> {
  const scan = await send('tree.scan', { paths });
  const reserved = scan.ok && scan.value.subtrees.find(({ isReserved }) => isReserved);
  return reserved
    ? refusal(
        'refused',
        `${reserved.path} is reserved and cannot be deleted.`,
        'Specify a subtree outside /zookeeper.',
      )
    : scan;
}

async function preview(
  client: InstanceClient,
  paths: string[],
  options: DeleteSubtreeOptions,
): Promise<Result<null, CliFailure>> {
  const scan = await scanPaths(client, paths);
  if (!scan.ok) return scan;
  const id = planId(client, paths, { seen: scan.value.zxid, notSaved: notSavedCount(scan.value) });
  printResult(formatOf(options), {
    human: previewText(scan.value, id, options),
    json: { dryRun: true, id, path: paths[0], roots: paths, ...scan.value },
  });
  return ok(null);
}

/**
 * An id is valid for one ensemble and these paths. It has the zxid of the preview, so that later writes are not deleted,
 * and the number of znodes that the preview has named as impossible to undo.
 */
function planId(
  { instance }: InstanceClient,
  paths: readonly string[],
  { seen, notSaved }: { readonly seen: string; readonly notSaved: number },
): string {
  const shown = notSaved > 0 ? `${seen}-${notSaved}` : seen;
  const hash = createHash('sha256').update(JSON.stringify([instance.dataFolder, ...paths.toSorted(), shown]));
  return `${hash.digest('hex').slice(0, 12)}-${shown}`;
}

function previewText(scan: SubtreeScan, id: string, options: UndoOptions): string {
  const { znodes, dataBytes, ephemerals, guarded, paths, unreadable, warnings, impact } = scan;
  return [
    `Znodes to delete: ${znodes} (${sizeText(dataBytes)}, ${ephemerals} ephemeral, ${guarded} with ACL restrictions)`,
    ...(scan.subtrees.length === 1
      ? truncatedList(paths, znodes)
      : truncatedList(
          scan.subtrees.map((it) => `${it.path}: ${it.znodes}`),
          scan.subtrees.length,
        )),
    ...unreadableLines(unreadable),
    ...warningLines(warnings),
    ...impactLines(impact),
    ...undoPreviewLines(impact, options),
    `Nothing was deleted. To apply the plan, repeat with --confirm ${id}`,
  ].join('\n');
}

function resultText(deletion: Deletion, backup: string | null): string {
  return [
    ...deletionLines(deletion),
    ...(backup === null ? [] : [`The previous state is in backup ${backup}.`]),
  ].join('\n');
}

const tooManyPaths = ({ length }: readonly string[]) =>
  refusal(
    'invalidInput',
    `One command deletes at most ${rootsMax} paths, but ${length} were given. Nothing was deleted.`,
    `Name their parent with -r, or pass them in groups, as with \`xargs -n ${rootsMax} ${muster()} rm\`.`,
  );

function refusal(code: string, what: string, todo: string): Result<never, CliFailure> {
  return fail({ exit: exitCodes.refused, code, what, meaning: '', todo, facts: {} });
}
