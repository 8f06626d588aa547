/** Members whose disk is slow or full: others lead, and who only reads is served. */
import { reasonSentence } from '../../../api/health-words.ts';
import { autopilotMessages } from '../../../base/i18n/messages/autopilot.en.ts';
import { type Advice, found, type Policy, type Situation } from '../situation.ts';
import { fittest } from '../successor.ts';

const transfersMax = 3;
const transfersWithinMs = 60_000;
const transferPauseMs = 10_000;
/** Clients stay away for so long, unless they are let back or sent away again: nobody forgets them there. */
export const awayMs = 300_000;
const renewMs = 240_000;
/** The disk may be slow for a moment, or just have lost its leadership. */
const slowMinMs = 5_000;

/**
 * Heartbeats hide a slow disk, so its member would lead forever, and everybody would wait for it. Its own clients
 * wait for it whoever leads: a member answers what is on its disk.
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
  // Three in a row say that it helps nobody: what is left is for a person.
  if (isSoon || own.length >= transfersMax || successor === null) return [];
  const act = { kind: 'transfer', member: sick.member, to: successor.id } as const;
  return [{ kind: 'act', act, why: reasonSentence(sick) }];
}

function clientsOf(member: number, situation: Situation): readonly Advice[] {
  const { ensemble, nowMs, deeds } = situation;
  const slow = found(situation, ['slowDisk']).find((finding) => finding.member === member);
  const isAway = ensemble.members.find(({ id }) => id === member)?.report?.clientsAway === true;
  // With the leader and one more that is well, clients have somewhere to go, also when one of the two ends.
  const isNeeded = fittest(situation) === null;
  if (slow === undefined || isNeeded) {
    const why = isNeeded ? autopilotMessages.tooFewOthers : autopilotMessages.diskAsFast;
    return isAway ? [{ kind: 'act', act: { kind: 'letClientsBack', member }, why }] : [];
  }
  const sent = deeds.findLast(({ act }) => act.kind === 'sendClientsAway' && act.member === member);
  const isSoon = isAway && nowMs - (sent?.atMs ?? 0) < renewMs;
  // A leader goes on serving until somebody else leads.
  const stays = member === ensemble.leader || nowMs - slow.sinceMs < slowMinMs;
  if (isSoon || stays) return [];
  return [{ kind: 'act', act: { kind: 'sendClientsAway', member }, why: reasonSentence(slow) }];
}

/** A setting that cannot be saved on a full disk is not tried at every look. */
const switchPauseMs = 30_000;

/**
 * A member with a full disk acknowledges nothing, hands leadership over and waits for room, by itself. What is
 * left to decide is whether it serves those who may be read-only: yes while a disk is full, then as it was.
 */
export const readOnlyWhenFull: Policy = ({ ensemble, deeds, nowMs, readOnlyUntilRoom }) => {
  const [full] = found({ ensemble }, ['diskTrouble']).filter(({ disk }) => disk === 'full');
  const isOff = ensemble.settings.clients.readOnlyMode === 'off';
  if (full === undefined ? !readOnlyUntilRoom : !isOff) return [];
  const mode = full === undefined ? 'off' : 'on';
  const last = deeds.findLast(({ act }) => act.kind === 'readOnly' && act.mode === mode);
  if (nowMs - (last?.atMs ?? 0) < switchPauseMs) return [];
  const why = full === undefined ? autopilotMessages.thereRoomAgain : reasonSentence(full);
  return [{ kind: 'act', act: { kind: 'readOnly', member: null, mode }, why }];
};
