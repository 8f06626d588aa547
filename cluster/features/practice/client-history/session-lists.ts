/** Orders and formats the observed sessions for the console and the command line. */

import type { MemberClients } from '#api/history/observed-sessions.ts';
import type { ObservedSession } from './observed-client.ts';
import { isDisconnected } from './session-history.ts';

const namedPerMemberMax = 8;

/** The clients of each member, those of an experiment and the applications first. A disconnected client stays with its last member. */
export function listByMember(
  sessions: readonly ObservedSession[],
  isSilent: (member: number) => boolean,
): readonly MemberClients[] {
  const rank = ({ role }: ObservedSession) =>
    ['application', 'example'].includes(role) ? Number(role === 'application') : 2;
  const listed = sessions.toSorted((a, b) => rank(a) - rank(b));
  return [...new Set(listed.map(({ member }) => member))].map((member) => {
    const isResponding = !isSilent(member);
    const clients = listed
      .filter((session) => session.member === member)
      .map((session) => ({
        session: session.id,
        name: session.name,
        role: session.role,
        isServed: session.unserved === null && isResponding,
        isSlow: session.unserved !== null && isResponding && !isDisconnected(session),
      }));
    const unserved = clients.filter(({ isServed }) => !isServed).length;
    return { member, total: clients.length, unserved, clients: clients.slice(0, namedPerMemberMax) };
  });
}
