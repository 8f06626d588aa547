/** What a failure did to the clients, as the consequences from which the account takes its headline. */

import { durationText } from '#base/duration-text.ts';
import { isContender } from '#features/shared/inspect/session-name.ts';
import { nameMembers } from '#features/shared/timeline/member-names.ts';
import type { Consequence } from '#features/shared/timeline/opening.ts';
import { type DisplayText, uniqueTexts } from '#i18n/message.ts';
import { openingMessages as messages } from '#i18n/messages/opening.en.ts';
import { timelineMessages } from '#i18n/messages/timeline.en.ts';
import type { ObservedSession } from '../client-history/observed-client.ts';
import { hasTimedOutDisconnected } from '../client-history/session-history.ts';
import { shortList } from '../client-history/session-text.ts';

/** Further applications are only listed by their names. */
const lossesDetailedMax = 4;
const locksDetailedMax = 10;

export const isOwn = ({ role }: ObservedSession) => role === 'workload' || role === 'load';

/** The names of the applications, and the number of Muster's own clients. */
export function nameClients(sessions: readonly ObservedSession[]): DisplayText {
  const count = sessions.filter(isOwn).length;
  const names = uniqueTexts(sessions.flatMap((session) => (isOwn(session) ? [] : session.name)));
  return shortList([...names, ...(count === 0 ? [] : [timelineMessages.muster({ count })])]);
}

/**
 * Locks come first, then other ephemeral znodes, then the sessions that held nothing. `isCutOff` tells whether a member
 * may have been unable to reach the leader.
 */
export function sessionLosses(
  ended: readonly ObservedSession[],
  isCutOff: (member: number) => boolean,
): readonly Consequence[] {
  const applications = ended.filter((session) => !isOwn(session));
  const holdings = [...applications.flatMap(lostLocks), ...applications.flatMap(lostZnodes)];
  const detailed = holdings.filter(
    ({ isLock }, index) => index < (isLock ? locksDetailedMax : lossesDetailedMax),
  );
  const holders = holdings.slice(locksDetailedMax).flatMap(({ session, isLock }) => (isLock ? session : []));
  const named = new Set([...detailed.map(({ session }) => session), ...holders]);
  const rest = applications.filter((session) => !named.has(session));
  const own = ended.filter(isOwn);
  const names = uniqueTexts(rest.map(({ name }) => name));
  return [
    ...detailed,
    ...holders.slice(0, 1).map((session) => ({
      session,
      text: messages.lostLocksToo({ clients: nameClients(holders), count: holders.length }),
    })),
    ...rest.slice(0, 1).map((session) => ({
      session,
      text: messages.lostSessions({ clients: shortList(names), count: names.length }),
    })),
    ...own.slice(0, 1).map((session) => ({ session, text: messages.lostOwnSessions({ count: own.length }) })),
  ].map(({ session, text }) => ({
    severity: 'session',
    text,
    reason: expiryReason(session, isCutOff(session.member)),
  }));
}

function lostLocks(session: ObservedSession) {
  const paths = session.end?.loss?.locks.flatMap(({ path, wasHeld }) => (wasHeld ? path : [])) ?? [];
  const text = messages.lostLock({ client: session.name, count: paths.length, paths: shortList(paths) });
  return paths.length === 0 ? [] : { session, text, isLock: true };
}

function lostZnodes(session: ObservedSession) {
  const { ephemerals, locks = [] } = session.end?.loss ?? {};
  const paths = ephemerals?.paths.filter((path) => !isContender(path)) ?? [];
  const count = Math.max(paths.length, (ephemerals?.count ?? 0) - locks.length);
  const text = messages.lostZnodes({ client: session.name, count, paths: shortList(paths, count) });
  return paths.length === 0 ? [] : { session, text, isLock: false };
}

function expiryReason(session: ObservedSession, isMemberCutOff: boolean): DisplayText {
  const { name, member, end, connection, cutAtMs, isSilent } = session;
  const facts = { client: name, member, timeout: durationText(connection.timeoutMs) };
  if (end?.kind === 'invalidated') return messages.invalidated(facts);
  if (isSilent) return messages.silent(facts);
  if (cutAtMs !== null) return messages.cut(facts);
  if (hasTimedOutDisconnected(session)) return messages.disconnected(facts);
  return isMemberCutOff ? messages.unheard(facts) : messages.endedEarly(facts);
}

export interface Delay {
  readonly session: ObservedSession;
  readonly member: number;
  readonly durationMs: number;
  /** It has kept its connection, and only a response was late. */
  readonly isSlow: boolean;
}

/** The waits of the clients that have kept their sessions. A lost connection outranks a slow request. */
export function delayConsequences(delays: readonly Delay[]): readonly DisplayText[] {
  const longest = (some: readonly Delay[]) => durationText(Math.max(...some.map((it) => it.durationMs)));
  const unserved = delays.filter(({ isSlow }) => !isSlow);
  const slow = delays.filter(({ isSlow }) => isSlow);
  const slowestMs = Math.max(0, ...slow.map(({ durationMs }) => durationMs));
  // A much shorter wait on another member has another cause, such as a busy computer.
  const members = new Set(
    slow.flatMap(({ member, durationMs }) => (2 * durationMs > slowestMs ? member : [])),
  );
  const who = nameMembers([...members].sort((a, b) => a - b));
  const clients = nameClients(unserved.map(({ session }) => session));
  return [
    ...(unserved.length === 0 ? [] : [messages.unserved({ clients, duration: longest(unserved) })]),
    ...(slow.length === 0 ? [] : [messages.slow({ who, duration: longest(slow) })]),
  ];
}
