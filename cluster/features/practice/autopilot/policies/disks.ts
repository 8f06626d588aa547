/** Autopilot policies for slow and full disks. */
import { findingText } from '#api/findings/findings.ts';
import { autopilotMessages } from '#i18n/messages/autopilot.en.ts';
import { type Advice, findingsOfKind, type Policy, type PolicyContext } from '../policy.ts';
import { selectSuccessor } from '../successor.ts';

const transfersMax = 3;
const transfersWithinMs = 60_000;
const transferPauseMs = 10_000;
/** Draining expires unless it is renewed, so a member cannot be left drained indefinitely. */
export const drainMs = 300_000;
const renewMs = 240_000;
/** Ignores brief slowdowns and gives a former leader time to recover. */
const slowMinMs = 5_000;

/**
 * Heartbeats do not touch the disk, so a leader with a slow disk is never voted out and delays every write.
 * Its clients are drained as well, because a member responds only after its own disk has the entry.
 */
export const avoidSlowDisk: Policy = (context) => [
  ...transferAdvice(context),
  ...context.ensemble.members.flatMap(({ id }) => drainAdvice(id, context)),
];

function transferAdvice(context: PolicyContext): readonly Advice[] {
  const { leader } = context.ensemble;
  const slow = findingsOfKind(context, ['slowDisk']).find(({ member }) => member === leader);
  if (slow === undefined) return [];
  const transfers = context.history.filter(({ action }) => action.kind === 'transfer');
  const recent = transfers.filter(
    ({ policy, atMs }) => policy === 'drainSlowDisk' && context.nowMs - atMs < transfersWithinMs,
  );
  const isTooSoon = context.nowMs - (transfers.at(-1)?.atMs ?? 0) < transferPauseMs;
  const successor = selectSuccessor(context);
  // Repeated transfers are not helping; the finding will be escalated instead.
  if (isTooSoon || recent.length >= transfersMax || successor === null) return [];
  const action = { kind: 'transfer', member: slow.member, to: successor.id } as const;
  return [{ kind: 'act', action, why: findingText(slow, context.ensemble.engine) }];
}

function drainAdvice(member: number, context: PolicyContext): readonly Advice[] {
  const { ensemble, nowMs, history } = context;
  const slow = findingsOfKind(context, ['slowDisk']).find((finding) => finding.member === member);
  const isDrained = ensemble.members.find(({ id }) => id === member)?.report?.clientsAway === true;
  // Drain only if the leader and a healthy follower remain, so that clients survive the loss of either.
  const isNeeded = selectSuccessor(context) === null;
  if (slow === undefined || isNeeded) {
    const why = isNeeded ? autopilotMessages.tooFewHealthyMembers : autopilotMessages.diskRecovered;
    return isDrained ? [{ kind: 'act', action: { kind: 'letClientsBack', member }, why }] : [];
  }
  const lastDrain = history.findLast(
    ({ action }) => action.kind === 'sendClientsAway' && action.member === member,
  );
  const isTooSoon = isDrained && nowMs - (lastDrain?.atMs ?? 0) < renewMs;
  // A leader keeps its clients until leadership has been transferred.
  const keepsClients = member === ensemble.leader || nowMs - slow.sinceMs < slowMinMs;
  if (isTooSoon || keepsClients) return [];
  return [
    {
      kind: 'act',
      action: { kind: 'sendClientsAway', member },
      why: findingText(slow, context.ensemble.engine),
    },
  ];
}

/** Limits retries when the full disk prevents saving the setting. */
const switchPauseMs = 30_000;

/**
 * Enables read-only mode while a disk is full and reverts it afterwards. The member itself already stops
 * acknowledging writes and transfers leadership.
 */
export const readOnlyWhenFull: Policy = ({ ensemble, history, nowMs, readOnlyUntilRoom }) => {
  const [full] = findingsOfKind({ ensemble }, ['diskError']).filter(({ disk }) => disk === 'full');
  const isOff = ensemble.settings.clients.readOnlyMode === 'off';
  if (full === undefined ? !readOnlyUntilRoom : !isOff) return [];
  const mode = full === undefined ? 'off' : 'on';
  const last = history.findLast(({ action }) => action.kind === 'readOnly' && action.mode === mode);
  if (nowMs - (last?.atMs ?? 0) < switchPauseMs) return [];
  const why = full === undefined ? autopilotMessages.spaceAvailable : findingText(full, ensemble.engine);
  return [{ kind: 'act', action: { kind: 'readOnly', member: null, mode }, why }];
};
