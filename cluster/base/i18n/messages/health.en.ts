/** English messages: health. */
import { defineMessages } from '../message.ts';

export const healthMessages = defineMessages('health', {
  votersCanWork: 'voters that can work together: {working}; needed: {needed}',
  noMemberLeads: 'no member leads',
  electionAfterElection: 'election after election: {perMinute} terms a minute, now term {term}',
  membersFellApart: 'the members fell apart: {groups}',
  linkFromCut:
    'the link from {from} to {to} is cut: {to2} has not heard {from2} for {silent}; the way back works',
  linkBetweenDead: 'the link between {members} is dead: neither has heard the other for {silent}',
  linkBetweenSlow:
    'the link between {members} is slow: {roundTrip} ms there and back, the fastest takes {fastest} ms',
  linkBetweenLoses: 'the link between {members} loses messages: {losses} times within ten seconds',
  memberOneVoters: 'member {member} is one of {voters} voters, and nobody runs it',
  somebodyRunsOld:
    'somebody runs the old directory of member {member}, which was removed: heard by {heardBy}',
  sessionsExpiredWithin: '{expired} sessions expired within {within}, {left} are left',
  znodesWereDeleted: '{gone} of {before} znodes were deleted within seconds',
  votersBearNo: '{voters} voters bear no more losses than {fewer}',
  member: 'member {member}',
  anotherAndNo: 'another, and no majority says who is right,',
  full: 'is full',
  doesNotTake: 'does not take writes',
  fastestOtherTakes: ', the fastest other takes {others} ms',
  gone: 'is gone',
  notWhereConfiguration: 'is not where its configuration says',
  damaged: 'is damaged',
  andConfigurationName: 'and its configuration name different members',
  olderCopy: 'is an older copy',
  givenUp: 'was given up',
});
