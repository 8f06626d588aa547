/** Maps each health finding to a recommended action. */
import { lossesOf } from '../../../cluster/api/first-aid.ts';
import { type Health, type HealthReason, isMixedUp } from '../../../cluster/api/health.ts';
import type { LabelKey } from '../../i18n/translate.ts';
import type { MemberOperation } from '../../store/operation.ts';
import { entryRoutes, type Route } from '../../store/route.ts';

export interface FirstAid {
  readonly advice: LabelKey;
  /** One-click fix, or null if the finding needs manual work or resolves with time. */
  readonly operation: { readonly operation: MemberOperation; readonly member: number } | null;
  /** Screen for follow-up actions. */
  readonly route: Route | null;
}

/** Considers overall `health`: once a majority of data directories is lost, only a recovery helps. */
export function firstAidFor(reason: HealthReason, health: Health): FirstAid {
  const { aid, left } = lossesOf(health);
  const isLost = reason.kind === 'noQuorum' || (reason.kind === 'directoryRefused' && !isMixedUp(reason));
  if (aid !== null && isLost) return look(left === 0 ? 'aid.refound' : 'aid.recover', entryRoutes.recovery);
  switch (reason.kind) {
    case 'noQuorum':
      return advise('aid.noQuorum');
    case 'noLeader':
      return advise('aid.noLeader');
    case 'electionStorm':
      return look('aid.electionStorm', entryRoutes.settings);
    case 'partitioned':
      return advise('aid.partitioned');
    case 'linkCut':
    case 'linkDead':
    case 'linkLossy':
    case 'linkSlow':
      return advise('aid.link');
    case 'voterUnknown':
      return advise('aid.voterUnknown');
    case 'removedKnocks':
      return advise('aid.removedKnocks');
    case 'overload':
      return look('aid.overload', entryRoutes.sessions);
    case 'sessionsExpiring':
      return look('aid.sessionsExpiring', entryRoutes.sessions);
    case 'znodesGone':
      return look('aid.znodesGone', {
        screen: 'backups',
        backup: null,
        restoring: { path: '/', before: null },
      });
    case 'evenVoters':
      return advise('aid.evenVoters');
    default:
      return aidForMember(reason);
  }
}

type MemberReason = Exclude<
  Extract<HealthReason, { readonly member: number }>,
  { kind: 'voterUnknown' | 'removedKnocks' | 'overload' }
>;

function aidForMember(reason: MemberReason): FirstAid {
  const { member } = reason;
  const act = (advice: LabelKey, operation: MemberOperation): FirstAid => ({
    advice,
    operation: { operation, member },
    route: null,
  });
  switch (reason.kind) {
    case 'memberDown':
      return reason.state === 'stopped' || reason.state === 'crashed'
        ? act('aid.start', 'start')
        : advise('aid.wait');
    case 'crashLoop':
      return act('aid.crashLoop', 'start');
    case 'directoryRefused':
      return isMixedUp(reason) ? advise('aid.mixedUp') : act('aid.directoryRefused', 'replace');
    case 'memberPaused':
      return act('aid.resume', 'resume');
    case 'memberSilent':
    case 'applyStalled':
      return act('aid.restart', 'restart');
    case 'restartPending':
      return act('aid.restartPending', 'restart');
    case 'diverged':
      return reason.majority.length === 0 ? advise('aid.divergedNobody') : act('aid.replace', 'replace');
    case 'memberFenced':
    case 'memberLost':
      return act('aid.replace', 'replace');
    default:
      return advise(words[reason.kind === 'diskTrouble' ? reason.disk : reason.kind]);
  }
}

/** Advice for findings that have no one-click fix. */
const words = {
  starved: 'aid.starved',
  memberLagging: 'aid.catchUp',
  memberRepairing: 'aid.catchUp',
  full: 'aid.diskFull',
  failing: 'aid.diskFailing',
  slowDisk: 'aid.slowDisk',
  clockOff: 'aid.clockOff',
  changeUnfinished: 'aid.changeUnfinished',
  learnerWaits: 'aid.learnerWaits',
} as const satisfies Readonly<Record<string, LabelKey>>;

function advise(advice: LabelKey): FirstAid {
  return { advice, operation: null, route: null };
}

function look(advice: LabelKey, route: Route): FirstAid {
  return { advice, operation: null, route };
}
