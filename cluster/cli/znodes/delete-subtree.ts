/** `rm --recursive`: previews the deletion of a subtree and applies it when the plan id is confirmed. */

import { createHash } from 'node:crypto';
import type { Deletion, SubtreeSurvey } from '../../api/tree/tree-operations.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { sizeText } from '../../base/size-text.ts';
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

export interface DeleteSubtreeOptions extends UndoOptions {
  readonly confirm?: string;
  readonly dryRun?: true;
  readonly backup: boolean;
}

export async function deleteSubtree(
  client: TargetClient,
  path: string,
  options: DeleteSubtreeOptions,
): Promise<Result<null, CliFailure>> {
  // A missing znode is an error, as it is without --recursive.
  const stat = await client.send('znode.stat', { path });
  if (!stat.ok) return stat;
  if (options.dryRun || options.confirm === undefined) return preview(client, path, options);
  const [, zxid = ''] = options.confirm.split('-');
  if (options.confirm !== planId(client, path, zxid))
    return refusal(
      'planChanged',
      `That plan id is not valid for ${path}.`,
      'Repeat without --confirm for a new preview.',
    );
  const withBackup = options.backup && client.connection === null;
  const finished = await withUndo(options, async (undo) => {
    const started = await client.send('tree.begin', {
      kind: 'delete',
      paths: [path],
      seen: zxid,
      withBackup,
      undo,
    });
    return finishTreeJob(client, started, 'delete');
  });
  if (!finished.ok) return finished;
  const outcome = finished.value;
  printResult(formatOf(options), {
    human: [resultText(outcome, outcome.backup), ...undoResultLines(outcome.undo, options)].join('\n'),
    isUserData: true,
    json: { dryRun: false, path, ...outcome },
  });
  if (outcome.left > 0) process.exitCode = exitCodes.refused;
  return ok(null);
}

async function preview(
  client: InstanceClient,
  path: string,
  options: DeleteSubtreeOptions,
): Promise<Result<null, CliFailure>> {
  const survey = await client.send('tree.survey', { paths: [path] });
  if (!survey.ok) return survey;
  if (survey.value.subtrees.some(({ isReserved }) => isReserved))
    return refusal(
      'refused',
      `${path} is reserved and cannot be deleted.`,
      'Specify a subtree outside /zookeeper.',
    );
  const id = planId(client, path, survey.value.zxid);
  printResult(formatOf(options), {
    human: previewText(survey.value, id, options),
    isUserData: true,
    json: { dryRun: true, id, path, ...survey.value },
  });
  return ok(null);
}

/** Valid for one ensemble and path. Carries the zxid of the preview, so that later writes are not deleted. */
function planId({ instance }: InstanceClient, path: string, zxid: string): string {
  const hash = createHash('sha256').update(JSON.stringify([instance.dataFolder, path, zxid]));
  return `${hash.digest('hex').slice(0, 12)}-${zxid}`;
}

function previewText(survey: SubtreeSurvey, id: string, options: UndoOptions): string {
  const { znodes, dataBytes, ephemerals, guarded, paths, unreadable, warnings, impact } = survey;
  return [
    `Znodes to delete: ${znodes} (${sizeText(dataBytes)}, ${ephemerals} ephemeral, ${guarded} with ACL restrictions)`,
    ...truncatedList(paths, znodes),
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

function refusal(code: string, what: string, todo: string): Result<never, CliFailure> {
  return fail({ exit: exitCodes.refused, code, what, meaning: '', todo, facts: {} });
}
