/**
 * Opens a data directory: replays the log, repairs files from their redundant copies, quarantines unusable
 * files and starts a new segment. A crash at any step leaves the directory recoverable.
 */

import type { DisplayText } from '../base/i18n/message.ts';
import { walMessages } from '../base/i18n/messages/wal.en.ts';
import type { ClusterId, MemberId } from '../base/ids.ts';
import { fail, ok, type Result } from '../base/result.ts';
import type { RestoredLog } from '../ports/consensus.ts';
import type { Disk } from '../ports/disk.ts';
import { Archive } from './archive.ts';
import type { Damage, DamageFinding } from './damage.ts';
import { failedDisk, foreign, type WalError } from './error.ts';
import { copiesDamaged, type Examined, examine, lastOf } from './examine.ts';
import { readFence } from './fence-mark.ts';
import { allLogGuards, type LogGuards } from './guards.ts';
import { newestHardState, replaceHardStates } from './hard-state.ts';
import { healIdentity, type Identity, identityFile, identitySeed, readIdentityTwin } from './identity.ts';
import { writeRepairMark } from './repair-mark.ts';
import type { TornTail } from './replay.ts';
import { healSegmentStart, segmentPath } from './segment.ts';
import { removeHalfWritten, SnapshotFiles } from './snapshot-files.ts';
import { healTwin, type TwinText } from './twin-file.ts';
import { Wal } from './wal.ts';

export interface OpenedWal {
  readonly wal: Wal;
  readonly identity: Identity;
  /** The boot count, including this boot. It is durable before it is used. */
  readonly life: number;
  readonly restored: RestoredLog;
  readonly snapshots: SnapshotFiles;
  /** The torn write that was truncated, if any. */
  readonly cut: TornTail | null;
  /** Damage found during this boot. `restored.votingBound` is set if peers must repair it. */
  readonly damage: Damage | null;
  /** Why this member fenced itself, or null. */
  readonly fenced: DisplayText | null;
}

/**
 * Rejects, without modifying it, a directory that is uninitialised, belongs to another member or cannot be
 * repaired safely.
 */
export function openWal(
  disk: Disk,
  expected: { readonly cluster: ClusterId; readonly member: MemberId },
  guards: LogGuards = allLogGuards,
): Result<OpenedWal, WalError> {
  const read = readIdentityTwin(disk);
  if (!read.ok) return read;
  const { identity } = read.value;
  if (identity.cluster !== expected.cluster || identity.member !== expected.member) {
    const owner = { member: identity.member, cluster: identity.cluster.toString(16) };
    return fail(foreign(identityFile, walMessages.wrongOwner(owner)));
  }
  try {
    const found = examine(disk, identity, guards);
    return found.ok ? ok(begin(disk, found.value, read.value.twin)) : found;
  } catch (failure) {
    return failedDisk(failure);
  }
}

/** The order of these writes is what makes them crash-safe. Throws `DiskFailure`. */
function begin(disk: Disk, found: Examined, identityTwin: TwinText): OpenedWal {
  const { identity, replay, content, hardState, bound, scan } = found;
  if (bound !== null) writeRepairMark(disk, bound, identitySeed(identity));
  const newest = replay.segments.at(-1);
  // Truncating also syncs, which is needed even without a torn tail: a process killed before its fsync leaves
  // frames that are readable but not yet durable.
  if (newest !== undefined) disk.truncate(segmentPath(newest.sequence), newest.bytes);
  const healed = heal(disk, found, identityTwin);
  const archive = new Archive(disk);
  for (const { file } of scan.damaged) archive.take(file);
  removeHalfWritten(disk);
  const snapshots = new SnapshotFiles(disk, identity, scan);
  const kept = replay.segments.filter(({ sequence }) => sequence <= content.end.segment);
  const life = Math.max(found.logEnd.end.life, replay.content.life) + 1;
  const wal = new Wal({
    disk,
    identity,
    life,
    snapshots,
    hardState,
    last: lastOf(content),
    end: content.end,
    sequence: Math.max(replay.reach.segment, newest?.sequence ?? 0, ...replay.strays) + 1,
    kept,
    otherBytes: archive.bytes(),
  });
  const givenUp = [...replay.strays, ...replay.segments.slice(kept.length).map(({ sequence }) => sequence)];
  for (const sequence of givenUp) {
    if (bound === null) disk.remove(segmentPath(sequence));
    else archive.take(segmentPath(sequence));
  }
  const findings = [...found.findings, ...healed];
  return {
    wal,
    identity,
    life,
    snapshots,
    restored: restoredOf(found),
    cut: replay.torn,
    damage: findings.length === 0 ? null : { findings, archive: archive.folder },
    fenced: readFence(disk, identitySeed(identity)),
  };
}

function restoredOf({ content, hardState, bound, scan }: Examined): RestoredLog {
  const [newest] = scan.whole;
  return {
    hardState: hardState.bytes,
    base: { index: content.base.index, term: content.base.term },
    entries: content.entries,
    snapshot:
      newest === undefined
        ? null
        : { index: newest.info.index, term: newest.info.term, membership: newest.membership },
    votingBound: bound,
  };
}

/** Restores damaged copies and brings the hard state files up to date. Throws `DiskFailure`. */
function heal(disk: Disk, found: Examined, identityTwin: TwinText): readonly DamageFinding[] {
  const { identity, logEnd, hardStateCopies, hardState, replay, content } = found;
  const seed = identitySeed(identity);
  healIdentity(disk, identityTwin);
  healTwin(disk, logEnd.twin, seed);
  const isUpToDate = newestHardState(hardStateCopies)?.hardState.version === hardState.version;
  // After an unclean shutdown, the files may be readable but not yet durable.
  if (logEnd.end.state === 'open' || hardStateCopies.includes(null) || !isUpToDate) {
    const copy = { hardState, extent: { ...content.end, last: lastOf(content) } };
    replaceHardStates(disk, { pair: hardStateCopies, copy }, seed);
  }
  for (const { sequence, start } of replay.segments)
    if (start === 'oneCopy') healSegmentStart(disk, identity, sequence);
  return copiesDamaged(found, identityTwin);
}
