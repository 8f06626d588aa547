/** Compares scanned copies, and plans the recovery of one of their states. */

import { createHash } from 'node:crypto';
import { epochOf } from '#api/history/log-ranges.ts';
import type { CopiesComparison, CopiesPlan, CopiesSelection } from '#api/outage/data-copies.ts';
import { zxid } from '#base/ids.ts';
import { clientFrameBytesMax } from '#base/limits.ts';
import { Refusal } from '#control/jobs/unusable-file.ts';
import { DigestSum } from '#engine/store/digest.ts';
import { ttlOf } from '#engine/store/owner.ts';
import { epochAfter } from '#features/shared/tree-files/worker/version-folder.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { copiesMessages as messages } from '#i18n/messages/copies.en.ts';
import { finishReplay } from '#zookeeper-files/format/txn-replay.ts';
import { unknownReasons } from '#zookeeper-files/input/data-state.ts';
import { type ComparedScan, describeCopy, describeHistories } from './describe-copies.ts';
import { listMissing, listWarnings } from './list-missing.ts';
import { findOwnWrites } from './own-writes.ts';
import { type RebuiltTree, rebuildPart, rebuildTree } from './rebuild-tree.ts';
import { relateHistories, serverLinesOf } from './relate-histories.ts';
import type { Scan } from './scan-copies.ts';
import { findSurvivor, findTarget, historyLetter, recommendedHistory } from './select-state.ts';
import { copiesOf } from './trace-history.ts';

export interface Comparison extends ComparedScan {
  readonly view: CopiesComparison;
  /** The selected state, or the recommended one while `view.plan` is null. */
  readonly tree: RebuiltTree;
  readonly target: number;
}

export const latestState: CopiesSelection = { survivor: null, limit: null };

/** What the ensemble is known to have reached, apart from the files. */
interface Seen {
  readonly epoch: number;
  readonly zxid: number;
}

export interface Selection extends CopiesSelection {
  /** The caller reads only these znodes and their children. The tree may then lack others, and its plan cannot be applied. */
  readonly only?: readonly string[] | undefined;
  /** Closes all sessions. Set it if the result is for other servers, or if clients may have seen another history. */
  readonly closesSessions?: boolean | undefined;
}

/** Throws `Refusal` and `UnusableFile`. */
export async function compareCopies(
  scan: Scan,
  { survivor, limit, only, closesSessions = false }: Selection,
  seen: Seen = { epoch: 0, zxid: 0 },
): Promise<Comparison> {
  const { histories, first } = await relateHistories(scan);
  const chosen = survivor === null ? null : findSurvivor(survivor, scan, histories);
  const main = chosen?.history ?? recommendedHistory(histories, scan);
  const target = findTarget(main, limit);
  const isReusable = main === histories[0] && limit === null && chosen?.copy === undefined;
  const canOmit =
    only !== undefined && histories.slice(1).every(({ enteredBy }) => enteredBy) && chosen === null;
  const tree =
    (isReusable ? first : null) ??
    (canOmit ? await rebuildPart(scan, main, target, only) : null) ??
    (await rebuildTree(scan, main, target, chosen?.copy));
  finishReplay(tree.imported, zxid(target));
  const compared = { scan, histories, main, tree, target };
  const isDecided = chosen !== null || histories.filter(({ isCandidate }) => isCandidate).length === 1;
  const wrong = tree.hasPartialMulti ? [...tree.wrong, tree.base] : tree.wrong;
  const view = {
    ownWrites: findOwnWrites(compared),
    copies: scan.copies.map((copy) => describeCopy(copy, compared, wrong)),
    histories: describeHistories(compared),
    plan: isDecided ? planRecovery(compared, { ...seen, closesSessions }) : null,
  };
  return { ...compared, view };
}

function planRecovery(
  compared: Omit<Comparison, 'view'>,
  seen: Seen & Pick<Selection, 'closesSessions'>,
): CopiesPlan {
  const { scan, histories, main, tree, target } = compared;
  const epoch = epochAfter([
    seen.epoch,
    ...scan.copies
      .flatMap((copy) => [copy.currentEpoch, copy.acceptedEpoch])
      .filter((value) => typeof value === 'number'),
    ...[...scan.logs, ...scan.snapshots, ...scan.invalidSnapshots].map((file) => epochOf(file.zxid)),
    ...histories.map(({ head }) => epochOf(head.last)),
  ]);
  if (!epoch.ok) throw new Refusal(epoch.error);
  const missing = listMissing(compared, tree, target);
  const warnings = listWarnings(compared, tree, target, seen.zxid);
  const isComplete = missing.length + warnings.length === 0;
  // A client whose session survives assumes that its ephemeral znodes and all that it has read still exist.
  const canKeepSessions = isComplete && copiesOf(main.head).some(({ kind }) => kind === 'directory');
  const sessions = canKeepSessions && !seen.closesSessions ? 'kept' : 'closed';
  const { count, ephemeralCount, digest } = tree.imported.tree;
  const fingerprint = [
    target,
    DigestSum.hex([digest]),
    missing.map(({ from, to }) => [from, to]),
    warnings.length,
    ...scan.copies.flatMap(({ data }) => unknownReasons(data).map(String)),
  ];
  return {
    id: createHash('sha256').update(JSON.stringify(fingerprint)).digest('hex').slice(0, 12),
    history: historyLetter(histories.indexOf(main)),
    zxid: String(target),
    epoch: epoch.value,
    znodes: sessions === 'kept' ? count : count - ephemeralCount,
    snapshot: tree.base && { copy: tree.base.copy.name, file: tree.base.file },
    sources: [...tree.sources].map(([{ name }, transactions]) => ({ copy: name, transactions })),
    digest: tree.digest,
    sessions,
    isComplete,
    missing,
    warnings: warnings.map(({ what }) => what),
    warningDetails: warnings,
    notes: listNotes(
      compared,
      seen.closesSessions ? 'sessionsLeft' : canKeepSessions ? 'sessionsKept' : 'sessionsClosed',
    ),
  };
}

function listNotes(
  { scan, tree: { imported } }: Omit<Comparison, 'view'>,
  fate: 'sessionsKept' | 'sessionsClosed' | 'sessionsLeft',
): DisplayText[] {
  const { tree, sessions } = imported;
  let hasTtl = false;
  let size = 0;
  let addressAcls = 0;
  tree.visitAll(({ owner, dataLength, acl }) => {
    if (acl.acl.some(({ scheme }) => scheme === 'ip')) addressAcls += 1;
    hasTtl ||= ttlOf(owner) !== null;
    size = Math.max(size, dataLength);
  });
  const counts = { sessions: sessions.size, ephemerals: tree.ephemeralCount };
  const lines = serverLinesOf(tree);
  const ids = lines.map((line) => Number(/\d+/.exec(line)?.[0]));
  const servers = scan.copies.filter(
    ({ kind, data }) => kind === 'directory' && data.kind !== 'unknown',
  ).length;
  return [
    ...(servers > 0 && servers < ids.length
      ? [messages.fewerCopies({ servers: ids.length, copies: servers })]
      : []),
    ...(sessions.size === 0 ? [] : [messages[fate](counts)]),
    ...(ids.length === 0 ? [] : [messages.membershipListed({ ids: joinText(ids, ', ') })]),
    ...(addressAcls > 0 && fate === 'sessionsLeft' ? [messages.addressAcls({ count: addressAcls })] : []),
    ...(hasTtl ? [messages.needsTtl] : []),
    ...(size > clientFrameBytesMax ? [messages.needsBuffer({ size })] : []),
  ];
}
