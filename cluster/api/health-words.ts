/**
 * What is wrong, in English, for terminals, logs and reports: which member or link, and the number that shows it.
 * The console has its own words, in both of its languages.
 */
import { unreachable } from '../base/assert.ts';
import type { DisplayText } from '../base/i18n/message.ts';
import { healthMessages } from '../base/i18n/messages/health.en.ts';
import { spanText } from '../base/span-text.ts';
import type { HealthReason } from './health.ts';

/** Without a capital and a full stop: it stands in a list. */
export function reasonSentence(reason: HealthReason): DisplayText {
  switch (reason.kind) {
    case 'noQuorum':
      return healthMessages.votersCanWork({ working: reason.working, needed: reason.needed });
    case 'noLeader':
      return healthMessages.noMemberLeads;
    case 'electionStorm':
      return healthMessages.electionAfterElection({ perMinute: reason.termsPerMinute, term: reason.term });
    case 'partitioned':
      return healthMessages.membersFellApart({
        groups: reason.groups.map((group) => group.join(',')).join(' | '),
      });
    case 'linkCut':
      return healthMessages.linkFromCut({
        from: reason.from,
        to: reason.to,
        to2: reason.to,
        from2: reason.from,
        silent: spanText(reason.silentMs),
      });
    case 'linkDead':
      return healthMessages.linkBetweenDead({
        members: reason.members.join(' and '),
        silent: spanText(reason.silentMs),
      });
    case 'linkSlow':
      return healthMessages.linkBetweenSlow({
        members: reason.members.join(' and '),
        roundTrip: reason.roundTripMs,
        fastest: reason.fastestMs,
      });
    case 'linkLossy':
      return healthMessages.linkBetweenLoses({
        members: reason.members.join(' and '),
        losses: reason.losses,
      });
    case 'voterUnknown':
      return healthMessages.memberOneVoters({ member: reason.member, voters: reason.voters });
    case 'removedKnocks':
      return healthMessages.somebodyRunsOld({ member: reason.member, heardBy: reason.heardBy.join(', ') });
    case 'sessionsExpiring':
      return healthMessages.sessionsExpiredWithin({
        expired: reason.expired,
        within: spanText(reason.withinMs),
        left: reason.left,
      });
    case 'znodesGone':
      return healthMessages.znodesWereDeleted({ gone: reason.before - reason.left, before: reason.before });
    case 'evenVoters':
      return healthMessages.votersBearNo({ voters: reason.voters, fewer: reason.voters - 1 });
    default:
      return memberSentence(reason);
  }
}

type MemberReason = Extract<HealthReason, { readonly member: number }>;

function memberSentence(reason: Exclude<MemberReason, { kind: 'voterUnknown' | 'removedKnocks' }>): string {
  const member = healthMessages.member({ member: reason.member });
  switch (reason.kind) {
    case 'memberDown':
      return `${member} is ${reason.state}`;
    case 'crashLoop':
      return `${member} keeps crashing: ${reason.crashes} times within ${spanText(reason.withinMs)}`;
    case 'directoryRefused':
      return `the data directory of ${member} ${problems[reason.problem]}`;
    case 'memberPaused':
      return `${member} is paused`;
    case 'memberSilent':
      return `${member} has not reported for ${spanText(reason.silentMs)}`;
    case 'starved':
      return `${member} hardly gets to run: held up for ${reason.loopLagMs} ms at a time, others for ${reason.othersMs} ms`;
    case 'memberLagging':
      return `${member} is ${reason.behind} entries behind`;
    case 'applyStalled':
      return `${member} answers and applies nothing: it stands at entry ${reason.applied}, ${reason.behind} behind`;
    case 'diverged':
      return `${member} differs from ${reason.majority.length === 0 ? healthMessages.anotherAndNo : reason.majority.join(', ')} at entry ${reason.index}`;
    case 'memberLost':
      return `${member} was given up by a forced recovery: \`muster member replace ${reason.member}\``;
    case 'memberRepairing':
      return `${member} gets back from the others what its disk lost`;
    case 'memberFenced':
      return `${member} keeps out: ${reason.reason}`;
    case 'diskTrouble':
      return `the disk of ${member} ${reason.disk === 'full' ? healthMessages.full : healthMessages.doesNotTake}`;
    case 'slowDisk':
      return `the disk of ${member} is slow: fsync p99 ${reason.fsyncP99Ms} ms${reason.othersMs === null ? '' : healthMessages.fastestOtherTakes({ others: reason.othersMs })}`;
    case 'clockOff':
      return `the clock of ${member} is ${spanText(Math.abs(reason.offsetMs))} ${reason.offsetMs > 0 ? 'ahead' : 'behind'}`;
    case 'overload':
      return `${member} is overloaded: ${reason.waiting} requests wait, the slowest take ${reason.latencyP99Ms} ms`;
    case 'changeUnfinished':
      return `${reason.change} ${member} is not finished: \`muster member continue\` or \`muster member abandon\``;
    case 'learnerWaits':
      return `${member} is a learner: it has no vote`;
    case 'restartPending':
      return `${member} takes over at its next start: ${reason.settings.join(', ')}`;
    default:
      return unreachable(reason);
  }
}

const problems = {
  missing: healthMessages.gone,
  elsewhere: healthMessages.notWhereConfiguration,
  damaged: healthMessages.damaged,
  foreign: healthMessages.andConfigurationName,
  outdated: healthMessages.olderCopy,
  givenUp: healthMessages.givenUp,
} as const satisfies Record<Extract<HealthReason, { kind: 'directoryRefused' }>['problem'], DisplayText>;
