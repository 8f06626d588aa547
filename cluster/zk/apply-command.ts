/** Dispatches a command that has passed deduplication (`origins.ts`). */
import { unreachable } from '../base/assert.ts';
import { applyConfiguration } from './apply-configuration.ts';
import { applyDeleteContainer } from './apply-delete.ts';
import { applyRestore, type RestoreAnswer } from './apply-restore.ts';
import {
  applyAttachSession,
  applyCloseSession,
  applyCreateSession,
  applyExpireSession,
  type SessionAnswer,
} from './apply-session.ts';
import { applyWrite } from './apply-write.ts';
import type { CommandBody, Origin, StampedCommand } from './command.ts';
import type { TreeEvent } from './records.ts';
import type { WriteAnswer, WriteRequest } from './requests.ts';
import { isSameOrigin } from './sessions.ts';
import type { StoreState } from './store-state.ts';
import { type Failure, failures } from './write-context.ts';

export type AppliedAnswer =
  | WriteAnswer
  | SessionAnswer
  | RestoreAnswer
  | { readonly kind: 'ensembleDescribed' };

export function isWriteAnswer(answer: AppliedAnswer): answer is WriteAnswer {
  return (
    answer.kind !== 'sessionCreated' &&
    answer.kind !== 'sessionAttached' &&
    answer.kind !== 'sessionClosed' &&
    answer.kind !== 'sessionKept' &&
    answer.kind !== 'ensembleDescribed' &&
    answer.kind !== 'restoreTaken' &&
    answer.kind !== 'restoreRefused' &&
    answer.kind !== 'restored'
  );
}

interface Happening {
  /** The shared instance from `OriginTable`. */
  readonly origin: Origin;
  /** Output: watch events. */
  readonly events: TreeEvent[];
}

const ensembleDescribed = { kind: 'ensembleDescribed' } as const;

export function applyCommand(
  state: StoreState,
  { body, timeMs }: StampedCommand,
  { origin, events }: Happening,
): AppliedAnswer {
  const { tree, sessions, term } = state;
  const moment = { zxid: state.zxid, timeMs };
  state.staging.tell(timeMs);
  const context = { tree, sessions, origin, moment, term, events };
  switch (body.kind) {
    case 'createSession':
      return applyCreateSession(context, body);
    case 'attachSession':
      return applyAttachSession(context, body);
    case 'closeSession':
      return applyCloseSession(context, body);
    case 'expireSession':
      return applyExpireSession(context, body);
    case 'describeEnsemble':
      applyConfiguration(context, body.servers);
      return ensembleDescribed;
    case 'deleteContainer':
      return applyDeleteContainer(context, body.path);
    case 'restore':
      return applyRestore(state, body.step, moment);
    case 'write': {
      const refused = checkSession(state, body, origin);
      if (refused !== null) return refusalOf(body.request, refused);
      const { session, auth, ignoresQuotas = false, request } = body;
      return applyWrite({ tree, session, auth, moment, ignoresQuotas, events }, request);
    }
    default:
      return unreachable(body);
  }
}

/** A multi reports `sessionExpired` per operation, but `sessionMoved` once (`FinalRequestProcessor`). */
function refusalOf(request: WriteRequest, refused: Failure): WriteAnswer {
  if (request.kind !== 'multi' || refused.error !== 'sessionExpired') return refused;
  const parts = request.parts.map((_, at) => (at === 0 ? refused : failures.runtimeInconsistency));
  return { kind: 'multi', parts };
}

/** `SessionTracker.checkSession`. */
function checkSession(
  state: StoreState,
  write: Extract<CommandBody, { readonly kind: 'write' }>,
  origin: Origin,
): Failure | null {
  const session = state.sessions.get(write.session);
  if (session === undefined) return failures.sessionExpired;
  return isSameOrigin(session.owner, origin) ? null : failures.sessionMoved;
}
