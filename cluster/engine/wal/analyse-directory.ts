/**
 * Reads a data directory and classifies any damage using the rules in `recovery.ts`. It is read-only, so
 * startup and the offline tools share it.
 */

import { fail, ok, type Result } from '#base/result.ts';
import type { VotingBound } from '#engine/ports/consensus.ts';
import type { Disk } from '#engine/ports/disk.ts';
import { joinText } from '#i18n/message.ts';
import { walMessages } from '#i18n/messages/wal.en.ts';
import type { DamageFinding } from './damage.ts';
import { corrupt, missing, type WalError } from './error.ts';
import { allLogGuards, type LogGuards } from './guards.ts';
import { type HardStatePair, hardStateFiles, newestHardState, readHardStates } from './hard-state.ts';
import { type Identity, identitySeed } from './identity.ts';
import type { StoredHardState } from './item.ts';
import { type LogEnd, logEndFile, readLogEnd } from './log-end.ts';
import { readMark } from './mark.ts';
import type { MirroredText } from './mirrored-file.ts';
import { isFurther, type LogPoint } from './point.ts';
import { classifyLoss, type Loss, type LossVerdict } from './recovery.ts';
import { readRepairMark, stricterBound } from './repair-mark.ts';
import { type Corruption, type Replay, replayLog } from './replay.ts';
import type { Content } from './restored.ts';
import { segmentPath } from './segment.ts';
import { type SnapshotScan, scanSnapshots } from './snapshot-files.ts';

export interface DirectoryAnalysis {
  readonly identity: Identity;
  readonly scan: SnapshotScan;
  readonly logEnd: { readonly end: LogEnd; readonly copies: MirroredText };
  readonly hardStateCopies: HardStatePair;
  readonly replay: Replay;
  readonly content: Content;
  /** The newest of all copies. */
  readonly hardState: StoredHardState;
  /** Covers both new damage and any unfinished repair. */
  readonly bound: VotingBound | null;
  /** Excludes damage that a redundant copy repairs; see `findDamagedCopies`. */
  readonly findings: readonly DamageFinding[];
}

/** Throws `DiskFailure`. */
export function analyseDirectory(
  disk: Disk,
  identity: Identity,
  guards: LogGuards = allLogGuards,
): Result<DirectoryAnalysis, WalError> {
  const seed = identitySeed(identity);
  const logEnd = readLogEnd(disk, seed);
  if (logEnd === null) return fail(missing(logEndFile, walMessages.logEndMissing));
  const hardStateCopies = readHardStates(disk, seed);
  const scan = scanSnapshots(disk, identity);
  const hardStateCopy = newestHardState(hardStateCopies);
  const positions =
    guards.truncatedLogs === 'off'
      ? []
      : [logEnd.end.extent, hardStateCopy?.extent ?? null, readMark(disk, seed)];
  const replayed = replayLog(disk, {
    identity,
    snapshot: scan.readable[0]?.info ?? null,
    recordedPositions: positions.filter((position) => position !== null),
  });
  if (!replayed.ok) return replayed;
  const replay = replayed.value;
  const verdict = classifyLoss({
    log: stateOf(replay),
    hardStateCopy: hardStateCopies.includes(null) ? 'damaged' : 'whole',
    acknowledgedEnd: isAcknowledgedEndKnown(replay, logEnd.end) ? 'known' : 'unknown',
  });
  const [firstCorruption] = replay.corruptions;
  if (verdict === 'refuse' && firstCorruption !== undefined) return fail(voteLost(firstCorruption));
  const lost = boundOf(verdict, replay.knownEnd.last);
  if (lost !== null && firstCorruption !== undefined && guards.logRepair === 'off')
    return fail(corrupt({ ...firstCorruption, offset: firstCorruption.offset ?? 0 }));
  return ok({
    identity,
    scan,
    logEnd,
    hardStateCopies,
    replay,
    content: replay.content.finish(),
    hardState: newer(hardStateCopy?.hardState ?? null, replay.content.hardState),
    bound: stricterBound(readRepairMark(disk, seed), lost),
    findings: [
      ...replay.corruptions.map(
        (corruption) => ({ ...corruption, cure: lost === null ? 'snapshotCovers' : 'peers' }) as const,
      ),
      ...scan.damaged.map(
        ({ file, offset, what }) => ({ file, offset, what, cure: 'olderSnapshot' }) as const,
      ),
    ],
  });
}

export function lastEntryOf({ base, entries }: Content): LogPoint {
  const last = entries.at(-1) ?? base;
  return { index: last.index, term: last.term };
}

function stateOf({ corruptions, content }: Replay): Loss['log'] {
  if (corruptions.length === 0) return 'whole';
  return content.hasGap ? 'cut' : 'covered';
}

/** Nothing later can have been acknowledged if the files end, or were cleanly closed, at the known end. */
function isAcknowledgedEndKnown({ knownEnd, fileEnd }: Replay, { extent, state }: LogEnd): boolean {
  const isKnownEnd = (position: { readonly segment: number; readonly bytes: number }): boolean =>
    !isFurther(knownEnd, position) && !isFurther(position, knownEnd);
  return isKnownEnd(fileEnd) || (state === 'closed' && isKnownEnd(extent));
}

function boundOf(verdict: LossVerdict, last: LogPoint): VotingBound | null {
  if (verdict === 'repairToPoint') return { kind: 'point', index: last.index, term: last.term };
  return verdict === 'repairUnbounded' ? { kind: 'unknown' } : null;
}

function newer(copy: StoredHardState | null, inLog: StoredHardState): StoredHardState {
  return copy !== null && copy.version > inLog.version ? copy : inLog;
}

function voteLost({ file, offset, what }: Corruption): WalError {
  return corrupt({
    file,
    offset: offset ?? 0,
    what: walMessages.voteLost({ reason: what, files: joinText(hardStateFiles, ' or ') }),
  });
}

/** Finds damage that can be repaired from a redundant copy. */
export function findDamagedCopies(
  analysis: DirectoryAnalysis,
  identityCopies: MirroredText,
): readonly DamageFinding[] {
  const { logEnd, hardStateCopies, replay } = analysis;
  const files = [...identityCopies.damaged, ...logEnd.copies.damaged];
  const unreadable = hardStateFiles.filter((_, at) => hardStateCopies[at] === null);
  // A single unreadable hard state file may be a torn write, unless the shutdown was clean.
  if (unreadable.length === 2 || logEnd.end.state === 'closed') files.push(...unreadable);
  for (const { sequence, start } of replay.segments)
    if (start === 'oneCopy') files.push(segmentPath(sequence));
  const what = walMessages.copyDamaged;
  return files.map((file) => ({ file, offset: null, what, cure: 'secondCopy' }));
}
