/**
 * Finds the voters that may have lost transactions which they had acknowledged. An election protects only what the
 * voters still have. For example, servers 1 and 3 commit a write while 2 is down, and 1 then loses its disk. Servers 1
 * and 2 elect a leader without that write, and the files of 3 look like those of a leader that crashed too early.
 */
import { epochOf } from '#api/history/log-ranges.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';
import type { Proposals } from './commit-evidence.ts';
import type { SignOfLoss } from './doubt.ts';
import type { Scan } from './scan-copies.ts';
import { factsAbout, type ProtocolFacts } from './server-facts.ts';

/** Asks whether the server of `copy` may have lost the proposals after it had logged them. */
interface Question {
  readonly scan: Scan;
  readonly copy: Copy;
  readonly proposals: Proposals;
  readonly facts: ProtocolFacts;
}

/** `zxid` directly precedes the first proposal. */
type FileQuestion = Question & { readonly zxid: number };

export const hasLeftEpoch = ({ currentEpoch }: Copy, zxid: number): boolean =>
  typeof currentEpoch === 'number' && currentEpoch > epochOf(zxid);

const logsOf = ({ scan, copy }: Question) => scan.logs.filter((log) => log.copy === copy);
const snapshotsOf = ({ scan, copy }: Question) => scan.snapshots.filter((it) => it.copy === copy);

const hasLoggedUpTo = ({ scan, copy }: Question, zxid: number) =>
  scan.runs.some(({ first, copies }) => first <= zxid && copies.includes(copy));

/** Whether the copy has one of the proposals in a log, even in one that its server no longer loads. */
export const hasLogged = (copy: Copy, { runs, from }: Proposals): boolean =>
  runs.some(({ last, copies }) => last >= from && copies.includes(copy));

/** The server received its tree from the new leader, as it does on an empty disk, and has no log from the time before. */
function hasJoinedEmpty(question: FileQuestion): boolean {
  const { zxid } = question;
  const hasSnapshotOfThatMoment = snapshotsOf(question).some(
    ({ start, last }) => start <= zxid && zxid <= last,
  );
  return hasSnapshotOfThatMoment && !hasLoggedUpTo(question, zxid);
}

/** The disk is empty or was filled later, so nothing shows what the server had during the election. */
function hasNewDisk(question: FileQuestion): boolean {
  if (hasLoggedUpTo(question, question.zxid)) return false;
  const oldest = snapshotsOf(question).find(({ last }) => last > 0);
  // A purge keeps the log that was open when the oldest remaining snapshot began.
  const wasPurged = oldest !== undefined && hasLoggedUpTo(question, oldest.last);
  return !wasPurged;
}

/**
 * The server has written snapshots, but its first log begins after them and reaches `zxid`. It has then lost its
 * `dataLogDir`, and the next leader has sent it the transactions after its newest snapshot.
 */
function hasNewLogFolder(question: FileQuestion): boolean {
  const [firstLog] = logsOf(question);
  if (firstLog === undefined || firstLog.last < question.zxid || firstLog.zxid > question.zxid) return false;
  // One such snapshot is normal for a server that has joined with an empty disk long ago.
  return snapshotsOf(question).filter(({ last }) => last > 0 && last < firstLog.zxid).length > 1;
}

/** The record in the place of the first proposal is unreadable. */
const hasDamagedEnd = (question: FileQuestion) =>
  logsOf(question).some((log) =>
    log.damage.some(({ afterZxid }) =>
      afterZxid === 0 ? log.zxid - 1 === question.zxid : afterZxid === question.proposals.previous,
    ),
  );

/** A log of that epoch was cut, and no later log shows that the server had caught up before `zxid`. */
function hasCutLog(question: FileQuestion): boolean {
  const { zxid } = question;
  const logs = logsOf(question).filter(({ last }) => last <= zxid && epochOf(last) === epochOf(zxid));
  return logs.some(({ last, hasPadding, damage }) => {
    // ZooKeeper preallocates its logs, so a whole one ends with padding.
    const isCut = !hasPadding || damage.some(({ afterZxid }) => afterZxid === last);
    const hasCaughtUp = logs.some((later) => later.zxid > last && later.last < zxid);
    return isCut && !hasCaughtUp;
  });
}

/** The server is known to have had one of the proposals, or has gone back to before them within their epoch or later. */
function wasRestored({ copy, proposals: { from }, facts }: Question): boolean {
  return factsAbout(copy, facts).some(
    ({ logged, lost }) =>
      logged.some((zxid) => zxid >= from && epochOf(zxid) === epochOf(from)) ||
      lost.some((range) => range.from <= from && epochOf(range.to) >= epochOf(from)),
  );
}

/** Returns null if nothing suggests that the server has lost the proposals. */
export function findSignOfLoss(question: Question): SignOfLoss | null {
  const { scan, copy, proposals, facts } = question;
  if (copy.kind !== 'directory') return null;
  // A power cut or a kernel crash loses the page cache, and leaves no trace.
  if (factsAbout(copy, facts).some(({ skipsFsync }) => skipsFsync)) return 'unsynced';
  if (wasRestored(question)) return 'restoredLog';
  const zxid = proposals.from - 1;
  const lacksLog = (it: Copy) =>
    [hasJoinedEmpty, hasDamagedEnd, hasNewDisk, hasNewLogFolder, hasCutLog].some((hasSign) =>
      hasSign({ ...question, copy: it, zxid }),
    );
  // A repair can move the files of a server aside. Another copy of it from after the election still has them.
  const ofServer = scan.copies.filter(
    (it) => it === copy || (it.myid !== null && it.myid === copy.myid && hasLeftEpoch(it, zxid)),
  );
  return ofServer.every(lacksLog) ? 'missingLog' : null;
}
