/** An event of the timeline as one line of text, for somebody who watches. */
import type { TimelineEvent } from '../../api/timeline.ts';

type Facts = TimelineEvent['facts'];

/** What happens most often in a drill, told as a person would. Null: another event says it. */
const sentences: Readonly<
  Partial<Record<TimelineEvent['kind'], (member: number | null, facts: Facts) => string | null>>
> = {
  memberStarted: (member) => `member ${member} started`,
  memberStopped: (member) => `member ${member} stopped`,
  memberKilled: (member) => `member ${member} was killed`,
  memberCrashed: (member, { pid }) =>
    pid === null ? `member ${member} could not be started` : `member ${member} ended by itself`,
  electionStarted: (member) => `member ${member} asks for votes`,
  memberBecameLeader: () => null,
  leaderLost: () => 'nobody leads any more',
  leaderElected: (member, { term }) => `member ${member} leads, in term ${term}`,
  membershipChanged: () => null,
  changeBegun: (member, { change }) => `${change} member ${member}: begun`,
  changeFinished: (member, { change }) => `${change} member ${member}: done`,
  troubleFound: (_, { reason }) => String(reason),
  diskRecovered: (member) => `the disk of member ${member} works again`,
  healthChanged: (_, { level, working, total }) =>
    working === null ? 'writes wait for a leader' : `health is ${level}: ${working} of ${total} voters work`,
};

const factsLengthMax = 80;

/** Null: nothing that is worth a line. */
export function eventText({ kind, member, facts }: TimelineEvent): string | null {
  const sentence = sentences[kind];
  return sentence === undefined ? plainText({ kind, member, facts }) : sentence(member, facts);
}

/** `snapshot installed: member 3 (index 4711)`. */
function plainText({ kind, member, facts }: Pick<TimelineEvent, 'kind' | 'member' | 'facts'>): string {
  const words = kind.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  const what = member === null ? words : `${words}: member ${member}`;
  const known = Object.entries(facts).filter(([, value]) => value !== null && value !== '');
  const about = known.map(([name, value]) => `${name} ${value}`).join(', ');
  return about === '' || about.length > factsLengthMax ? what : `${what} (${about})`;
}
