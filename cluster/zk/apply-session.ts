/** Applies the commands that create, attach, close and expire sessions. */
import type { SessionId, Term } from '../base/ids.ts';
import { removeZnode } from './apply-delete.ts';
import type { CommandBody, Origin } from './command.ts';
import { inHashOrder } from './hash-order.ts';
import type { TreeEvent } from './records.ts';
import type { SessionTable } from './sessions.ts';
import type { Moment, Tree } from './tree.ts';
import { type Failure, failures } from './write-context.ts';

export interface SessionContext {
  readonly sessions: SessionTable;
  readonly tree: Tree;
  readonly origin: Origin;
  readonly moment: Moment;
  /** Term of the entry being applied. */
  readonly term: Term;
  readonly events: TreeEvent[];
}

type EndContext = Pick<SessionContext, 'sessions' | 'tree' | 'moment' | 'events'>;

export type SessionAnswer =
  | {
      readonly kind: 'sessionCreated';
      readonly session: SessionId;
      readonly timeoutMs: number;
      readonly password: Uint8Array;
    }
  | { readonly kind: 'sessionAttached'; readonly session: SessionId; readonly timeoutMs: number }
  | { readonly kind: 'sessionClosed'; readonly session: SessionId }
  /** The expiry was ignored because it came from a former leader. */
  | { readonly kind: 'sessionKept'; readonly session: SessionId };

type Body<Kind extends CommandBody['kind']> = Extract<CommandBody, { readonly kind: Kind }>;

/** The session ID is the entry's zxid. */
export function applyCreateSession(context: SessionContext, body: Body<'createSession'>): SessionAnswer {
  const session = context.moment.zxid as number as SessionId;
  const password = body.password.slice();
  context.sessions.set({ id: session, timeoutMs: body.timeoutMs, password, owner: context.origin });
  return { kind: 'sessionCreated', session, timeoutMs: body.timeoutMs, password };
}

/**
 * Moves a session to the member that its client reconnected to. A wrong password is reported as an expired
 * session (`ZooKeeperServer.reopenSession`).
 */
export function applyAttachSession(
  context: SessionContext,
  body: Body<'attachSession'>,
): SessionAnswer | Failure {
  const known = context.sessions.get(body.session);
  if (known === undefined || !areEqual(known.password, body.password)) return failures.sessionExpired;
  context.sessions.set({ ...known, timeoutMs: body.timeoutMs, owner: context.origin });
  return { kind: 'sessionAttached', session: known.id, timeoutMs: body.timeoutMs };
}

/** Deletes the session and its ephemeral znodes in a deterministic order (`DataTree.killSession`). Idempotent. */
export function applyCloseSession(
  context: EndContext,
  body: Pick<Body<'closeSession'>, 'session'>,
): SessionAnswer {
  const paths = context.tree.ephemeralsOf(body.session).map(({ path }) => path);
  for (const path of inHashOrder(paths)) {
    const znode = context.tree.get(path);
    if (znode !== undefined) removeZnode(context, znode, path);
  }
  context.sessions.delete(body.session);
  return { kind: 'sessionClosed', session: body.session };
}

/** Closes all sessions, oldest first, and returns their IDs. */
export function endAllSessions(context: EndContext): readonly SessionId[] {
  const ended = [...context.sessions.all()].map(({ id }) => id).sort((a, b) => a - b);
  for (const session of ended) applyCloseSession(context, { session });
  return ended;
}

/** Closes a timed-out session, unless the term has changed since the timeout was detected. */
export function applyExpireSession(context: SessionContext, body: Body<'expireSession'>): SessionAnswer {
  const { session, term } = body;
  return context.term === term ? applyCloseSession(context, body) : { kind: 'sessionKept', session };
}

function areEqual(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, at) => byte === b[at]);
}
