/** Describes what an affected client went through, and joins the clients with the same experience into one line. */

import type { AffectedClient, ClientGroup } from '#api/history/accounts.ts';
import { durationText } from '#base/duration-text.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { accountMessages as messages } from '#i18n/messages/account.en.ts';
import type { ObservedSession } from '../client-history/observed-client.ts';
import { endText, itemsNamedMax, lostItems } from '../client-history/session-text.ts';
import { isOwn, nameClients } from './client-consequences.ts';

export type Impact = Omit<AffectedClient, 'session' | 'name' | 'role' | 'text' | 'outcome'>;
export type Row = Impact & { readonly session: ObservedSession };

export const heldLocks = ({ end }: Pick<Impact, 'end'>): readonly string[] =>
  end?.loss?.locks.flatMap(({ path, wasHeld }) => (wasHeld ? path : [])) ?? [];

export function waitText({ withoutServiceMs, isUpperBound }: Impact): DisplayText {
  const duration = durationText(withoutServiceMs);
  return isUpperBound ? messages.atMost({ duration }) : duration;
}

export function impactText(impact: Impact): DisplayText {
  const { firstMember: from, lastMember: to, reconnections, withoutServiceMs, isWaiting, end } = impact;
  const sentences: DisplayText[] = [];
  if (reconnections > 0)
    sentences.push(from === to ? messages.reconnected({ to }) : messages.moved({ from, to }));
  if (end !== null) sentences.push(endText(end));
  if (isWaiting) sentences.push(messages.isWaiting);
  if (withoutServiceMs > 0)
    sentences.push(
      (end === null ? messages.longestWait : messages.longestWaitBefore)({ duration: waitText(impact) }),
    );
  if (end === null && !isWaiting) sentences.push(messages.keptSession);
  return joinText(sentences, ' ');
}

/** Equal for the clients of one line. The members matter only for a reconnection of a session that lives. */
function experienceOf(row: Row): string {
  const { session, firstMember, lastMember, reconnections, isWaiting, end } = row;
  if (end === null) return [isOwn(session), isWaiting, reconnections > 0 && [firstMember, lastMember]].join();
  if (isOwn(session)) return end.kind;
  const { ephemerals, watches } = end.loss ?? {};
  return [end.kind, heldLocks(row).length > 0, Boolean(ephemerals?.count), Boolean(watches?.count)].join();
}

/** The first `count` lines, in the order of their first rows. A few applications that have lost their sessions stay apart. */
export function groupClients(rows: readonly Row[], count: number): readonly ClientGroup[] {
  const groups = new Map<string, [Row, ...Row[]]>();
  for (const row of rows) {
    const key = experienceOf(row);
    if (groups.get(key)?.push(row) === undefined) groups.set(key, [row]);
  }
  return [...groups.values()]
    .flatMap((group) => {
      const [{ end, session }] = group;
      const staysApart = end !== null && !isOwn(session) && group.length <= itemsNamedMax;
      return staysApart ? group.map((row): [Row] => [row]) : [group];
    })
    .slice(0, count)
    .map(describeGroup);
}

function describeGroup(rows: readonly [Row, ...Row[]]): ClientGroup {
  const longest = rows.reduce((a, b) => (b.withoutServiceMs > a.withoutServiceMs ? b : a));
  const { session, withoutServiceMs, isUpperBound, end } = longest;
  const isOne = rows.length === 1;
  const membersOf = (field: 'firstMember' | 'lastMember') =>
    [...new Set(rows.map((row) => row[field]))].sort((a, b) => a - b);
  const outcome = isOne ? impactText({ ...longest, withoutServiceMs: 0 }) : sharedText(rows);
  const wait = withoutServiceMs === 0 ? [] : [messages.theirLongestWait({ duration: waitText(longest) })];
  const names = isOne ? session.name : nameClients(rows.map((row) => row.session));
  return {
    count: rows.length,
    session: isOne ? session.id : null,
    name: isOne || isOwn(session) ? names : messages.clientGroup({ count: rows.length, names }),
    firstMembers: membersOf('firstMember'),
    lastMembers: membersOf('lastMember'),
    withoutServiceMs,
    isUpperBound,
    hasEnded: end !== null,
    text: isOne ? impactText(longest) : joinText([outcome, ...wait], ' '),
    outcome,
  };
}

function sharedText(rows: readonly [Row, ...Row[]]): DisplayText {
  const [{ firstMember: from, lastMember: to, reconnections, isWaiting, end }] = rows;
  if (end === null) {
    const move = from === to ? messages.theyReconnected({ to }) : messages.theyMoved({ from, to });
    return joinText(
      [...(reconnections > 0 ? [move] : []), isWaiting ? messages.theyWait : messages.theyKeptSessions],
      ' ',
    );
  }
  const items = lostItems(rows.flatMap((row) => row.end?.loss ?? []));
  return joinText(
    [
      end.kind === 'invalidated' ? messages.theirSessionsInvalidated : messages.theirSessionsExpired,
      ...(items.length === 0 ? [] : [messages.theyLostItems({ items: joinText(items, '; ') })]),
    ],
    ' ',
  );
}
