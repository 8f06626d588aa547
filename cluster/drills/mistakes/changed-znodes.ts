/**
 * Explains a loss that every member has applied: a request or a restore changed the tree. The logs still have the lost
 * writes, so no member's files can bring them back.
 */

import type { OperatorAction } from '#api/drills/drills.ts';
import { shellQuote } from '#base/command-text.ts';
import { hexId } from '#base/ids.ts';
import { isWithin, rootPath } from '#base/path.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import { mistakeMessages as messages } from '#i18n/messages/mistake.en.ts';
import { fieldOf } from '../actions/action-context.ts';
import { composeOn, localTextOn } from '../localize.ts';
import type { ClientChange, RunRecord } from '../scoring/run-record.ts';
import { formatMinutes } from '../time-format.ts';
import { type Finding, noticeDelayMsMax, stepText } from './finding.ts';

/** A command that changes many znodes can run for this long. */
const commandMsMax = 60_000;

function covers({ command, input, outcome }: OperatorAction, path: string): boolean {
  const roots = ['path', 'paths', 'from'].flatMap((name) => fieldOf(input, name) ?? []);
  if (command === 'backup.restore' && roots.length === 0) roots.push(rootPath);
  return (
    outcome === 'done' &&
    roots.some((root) => typeof root === 'string' && root.startsWith('/') && isWithin(path, root))
  );
}

/** Whether the change removed or overwrote a write to this path, which may lack its sequence number. */
export function reaches(change: ClientChange, path: string): boolean {
  return change.operation === 'delete'
    ? isWithin(path, change.path) || (path.endsWith('-') && change.path.startsWith(path))
    : change.path === path;
}

/** If the log does not have the request, the last action on the znode since that time stands for it. */
export function explainByAction(
  record: RunRecord,
  { path, sinceMs, writes }: { path: string; sinceMs: number; writes: DisplayText | null },
): Finding | undefined {
  const step = record.actions.findLast((action) => action.atMs > sinceMs && covers(action, path));
  return step && { step, ...describe(step, record, { path, writes, advice: messages.exportFirst }) };
}

/** A client other than the console leaves no action, so its change gets one. */
function stepOf(change: ClientChange, record: RunRecord): OperatorAction {
  const { path, operation, atMs } = change;
  const recorded = record.actions.findLast(
    (action) =>
      action.atMs <= atMs + noticeDelayMsMax && action.atMs > atMs - commandMsMax && covers(action, path),
  );
  const [command, text] = {
    delete: ['shell.deleteZnode', change.isBelow ? messages.deleteBelow : drillMessages.deleteZnode] as const,
    setData: ['shell.setZnode', drillMessages.setZnode] as const,
    setAcl: ['znode.setAcl', drillMessages.setAcl] as const,
  }[operation];
  return (
    recorded ?? {
      atMs,
      command,
      input: { path },
      text: localTextOn(record.drill.engines[0], messages.throughClient({ action: text({ path }) })),
      outcome: 'done' as const,
      problem: null,
      members: [],
      disturbed: [],
      unsafe: [],
    }
  );
}

export function explainRestoredDeletion(change: ClientChange, record: RunRecord): Finding {
  const [engine] = record.drill.engines;
  if (change.otherSession !== undefined) return explainOtherClient(change, record, null);
  const step = stepOf(change, record);
  return {
    step,
    sentence: composeOn(engine, (translate) =>
      messages.deletionNoticed({ step: stepText(step, record, translate) }),
    ),
    advice: localTextOn(engine, messages.exportFirst),
  };
}

/** `writes` are those that the change has removed. */
export function explainChange(change: ClientChange, record: RunRecord, writes: DisplayText | null): Finding {
  const { path, operation, zxid } = change;
  const restore = operation === 'delete' ? messages.restoreDeleted : messages.restoreChanged;
  const advice =
    zxid === undefined
      ? messages.exportFirst
      : restore({ path: shellQuote(path), before: `0x${BigInt(zxid).toString(16)}` });
  if (change.otherSession !== undefined) return explainOtherClient(change, record, advice);
  const step = stepOf(change, record);
  return { step, ...describe(step, record, { path, writes, advice }) };
}

function explainOtherClient(change: ClientChange, record: RunRecord, advice: DisplayText | null): Finding {
  const [engine] = record.drill.engines;
  const message = change.operation === 'delete' ? messages.otherClientDeleted : messages.otherClientChanged;
  const time = formatMinutes(change.atMs - (record.injectedAtMs ?? 0));
  return {
    sentence: localTextOn(
      engine,
      message({ time, session: hexId(change.otherSession ?? '0'), path: change.path }),
    ),
    advice: advice && localTextOn(engine, advice),
  };
}

function describe(
  action: OperatorAction,
  record: RunRecord,
  { path, writes, advice }: { path: string; writes: DisplayText | null; advice: DisplayText },
): Finding {
  const [engine] = record.drill.engines;
  const sentence = composeOn(engine, (translate) => {
    const step = stepText(action, record, translate);
    return writes === null
      ? messages.requestChangedZnode({ step, path })
      : messages.requestRemovedWrites({ step, writes });
  });
  return { sentence, advice: localTextOn(engine, advice) };
}
