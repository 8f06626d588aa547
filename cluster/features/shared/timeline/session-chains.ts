/** Finds the sessions that belong to one client. ZooKeeper does not relate a new session to the one that it replaces. */

import { returnMsMax } from '#api/history/timeline.ts';
import { hexId } from '#base/ids.ts';
import type { DisplayText } from '#i18n/message.ts';

interface Linkable {
  readonly openedAtMs: number;
  readonly session: {
    readonly id: string;
    readonly name: DisplayText;
    readonly unserved: { readonly fromMs: number } | null;
    readonly end: { readonly kind: string; readonly atMs: number } | null;
  };
}

type Link<Session> = Session & { readonly isPresumed: boolean };
type Chain<Session> = [Link<Session>, ...Link<Session>[]];

/** A session that its client closes sooner is that of a command, unless its name says otherwise. */
const commandMsMax = 5_000;

/** `name` is null for a session that is known only by its id. */
interface Named extends Linkable {
  readonly name: string | null;
  /** The name without its numbers, because a process id or a port changes with a restart. */
  readonly pattern: string | null;
}

function withName<Session extends Linkable>(linkable: Session): Session & Named {
  const text = String(linkable.session.name);
  const name = text.includes(hexId(linkable.session.id)) ? null : text;
  return { ...linkable, name, pattern: name?.replace(/\d+/g, '') ?? null };
}

/** A restarted client can open its new session before the old one has expired. */
function canFollow(earlier: Linkable, later: Linkable): boolean {
  const { end, unserved } = earlier.session;
  const lostAtMs = end?.kind === 'closed' ? end.atMs : (unserved?.fromMs ?? end?.atMs);
  return end !== null && later.openedAtMs > earlier.openedAtMs && later.openedAtMs >= (lostAtMs ?? 0);
}

function mayReplace(earlier: Named, later: Named): boolean {
  const { end } = earlier.session;
  const laterEnd = later.session.end;
  const isCommand = laterEnd?.kind === 'closed' && laterEnd.atMs - later.openedAtMs < commandMsMax;
  const delayMs = later.openedAtMs - (end?.atMs ?? 0);
  const isAlike = later.name === null ? delayMs >= 0 : later.pattern === earlier.pattern;
  return isAlike && !isCommand && delayMs <= returnMsMax && canFollow(earlier, later);
}

/**
 * Returns each client's sessions in their order. A session continues one that has ended if both have the same name.
 * Otherwise it is presumed to replace an expired one, unless it could replace clients with different names.
 */
export function linkSessions<Session extends Linkable>(
  sessions: readonly Session[],
): readonly Chain<Session>[] {
  const ordered = sessions.map(withName).sort((a, b) => a.openedAtMs - b.openedAtMs);
  const next = new Map<Session, { readonly session: Session; readonly isPresumed: boolean }>();
  const linked = new Set<Session>();
  const link = (earlier: Session, session: Session, isPresumed: boolean) => {
    next.set(earlier, { session, isPresumed });
    linked.add(session);
  };
  const endedByName = new Map<string, Set<Session>>();
  for (const session of ordered) {
    const { name } = session;
    if (name === null) continue;
    const ended = endedByName.get(name) ?? new Set();
    const earlier = [...ended].find((it) => canFollow(it, session));
    if (earlier !== undefined && ended.delete(earlier)) link(earlier, session, false);
    if (session.session.end !== null) endedByName.set(name, ended.add(session));
  }
  const expired = new Set(
    ordered.filter((it) => it.session.end !== null && it.session.end.kind !== 'closed' && !next.has(it)),
  );
  const firstLossMs = Math.min(
    ...[...expired].map(({ session }) => session.unserved?.fromMs ?? session.end?.atMs ?? 0),
  );
  for (const session of ordered.filter((it) => it.openedAtMs >= firstLossMs && !linked.has(it))) {
    const candidates = [...expired].filter((it) => mayReplace(it, session));
    const [earlier] = candidates;
    if (earlier === undefined || candidates.some((it) => it.name !== earlier.name)) continue;
    expired.delete(earlier);
    link(earlier, session, true);
  }
  return ordered
    .filter((session) => !linked.has(session))
    .map((first) => {
      const chain: Chain<Session> = [{ ...first, isPresumed: false }];
      for (let later = next.get(first); later !== undefined; later = next.get(later.session))
        chain.push({ ...later.session, isPresumed: later.isPresumed });
      return chain;
    });
}
