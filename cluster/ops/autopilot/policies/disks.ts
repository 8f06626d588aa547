/** Autopilot policies for slow and full disks. */
import { reasonSentence } from '../../../api/health-words.ts';
import { autopilotMessages } from '../../../base/i18n/messages/autopilot.en.ts';
import { type Advice, found, type Policy, type Situation } from '../situation.ts';
import { fittest } from '../successor.ts';

const transfersMax = 3;
const transfersWithinMs = 60_000;
const transferPauseMs = 10_000;
/** Draining expires unless it is renewed, so a member cannot be left drained indefinitely. */
export const awayMs = 300_000;
const renewMs = 240_000;
/** Ignores brief slowdowns and gives a former leader time to recover. */
const slowMinMs = 5_000;

/**
 * Heartbeats do not touch the disk, so a leader with a slow disk is never voted out and delays every write.
 * Its clients are drained as well, because a member responds only after its own disk has the entry.
 */
export const leaveSickDisk: Policy = (situation) => [
  ...leadership(situation),
  ...situation.ensemble.members.flatMap(({ id }) => clientsOf(id, situation)),
];

function leadership(situation: Situation): readonly Advice[] {
  const { leader } = situation.ensemble;
  const sick = found(situation, ['slowDisk']).find(({ member }) => member === leader);
  if (sick === undefined) return [];
  const transfers = situation.deeds.filter(({ act }) => act.kind === 'transfer');
  const own = transfers.filter(
    ({ policy, atMs }) => policy === 'leaveSickDisk' && situation.nowMs - atMs < transfersWithinMs,
  );
  const isSoon = situation.nowMs - (transfers.at(-1)?.atMs ?? 0) < transferPauseMs;
  const successor = fittest(situation);
  // Repeated transfers are not helping; the finding will be escalated instead.
  if (isSoon || own.length >= transfersMax || successor === null) return [];
  const act = { kind: 'transfer', member: sick.member, to: successor.id } as const;
  return [{ kind: 'act', act, why: reasonSentence(sick) }];
}

function clientsOf(member: number, situation: Situation): readonly Advice[] {
  const { ensemble, nowMs, deeds } = situation;
  const slow = found(situation, ['slowDisk']).find((finding) => finding.member === member);
  const isAway = ensemble.members.find(({ id }) => id === member)?.report?.clientsAway === true;
  // Drain only if the leader and a healthy follower remain, so that clients survive the loss of either.
  const isNeeded = fittest(situation) === null;
  if (slow === undefined || isNeeded) {
    const why = isNeeded ? autopilotMessages.tooFewHealthyMembers : autopilotMessages.diskRecovered;
    return isAway ? [{ kind: 'act', act: { kind: 'letClientsBack', member }, why }] : [];
  }
  const sent = deeds.findLast(({ act }) => act.kind === 'sendClientsAway' && act.member === member);
  const isSoon = isAway && nowMs - (sent?.atMs ?? 0) < renewMs;
  // A leader keeps its clients until leadership has been transferred.
  const stays = member === ensemble.leader || nowMs - slow.sinceMs < slowMinMs;
  if (isSoon || stays) return [];
  return [{ kind: 'act', act: { kind: 'sendClientsAway', member }, why: reasonSentence(slow) }];
}

/** Limits retries when the full disk prevents saving the setting. */
const switchPauseMs = 30_000;

/**
 * Enables read-only mode while a disk is full and reverts it afterwards. The member itself already stops
 * acknowledging writes and transfers leadership.
 */
export const readOnlyWhenFull: Policy = ({ ensemble, deeds, nowMs, readOnlyUntilRoom }) => {
  const [full] = found({ ensemble }, ['diskTrouble']).filter(({ disk }) => disk === 'full');
  const isOff = ensemble.settings.clients.readOnlyMode === 'off';
  if (full === undefined ? !readOnlyUntilRoom : !isOff) return [];
  const mode = full === undefined ? 'off' : 'on';
  const last = deeds.findLast(({ act }) => act.kind === 'readOnly' && act.mode === mode);
  if (nowMs - (last?.atMs ?? 0) < switchPauseMs) return [];
  const why = full === undefined ? autopilotMessages.spaceAvailable : reasonSentence(full);
  return [{ kind: 'act', act: { kind: 'readOnly', member: null, mode }, why }];
};
