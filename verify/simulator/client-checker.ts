/** Passes one client's requests, responses and watch events to the relevant checkers. */
import { type SessionId, sessionId, type Zxid } from '#base/ids.ts';
import { decodeUtf8 } from '#base/utf8.ts';
import type { ZkError } from '#engine/store/errors.ts';
import type { Stat, WatchEvent, WatcherKind } from '#engine/store/records.ts';
import type { ClientRequest } from '#engine/store/requests.ts';
import type { ResponseBody } from '#engine/store/wire/reply.ts';
import type { Value } from '#features/shared/checkers/history.ts';
import { SessionOrder } from '#features/shared/checkers/session-order.ts';
import { Violation } from '#features/shared/checkers/violation.ts';
import { SessionWatches } from '#features/shared/checkers/watches.ts';
import type { OpenOperation } from './history-recorder.ts';
import type { StoreCheckers } from './store-checkers.ts';
import type { RequestPurpose, WorkItem } from './workload.ts';

export interface PendingRequest {
  readonly request: ClientRequest;
  readonly purpose: RequestPurpose;
  readonly ordinal: number;
  /** The highest zxid that any client had seen when the request was sent (`RealTimeOrder`). */
  readonly startZxid: number;
  readonly operation: OpenOperation | null;
}

export type Outcome =
  | { readonly kind: 'answer'; readonly answer: ResponseBody }
  | { readonly kind: 'error'; readonly error: ZkError };

/** Errors that the workload causes on purpose. */
const expectedErrors: ReadonlySet<ZkError> = new Set(['nodeExists', 'noNode', 'badVersion']);
/** These errors guarantee that the request was not executed. */
const sessionErrors: ReadonlySet<ZkError> = new Set(['sessionExpired', 'sessionMoved']);

export class ClientChecker {
  readonly watches: SessionWatches;
  readonly #name: string;
  readonly #checkers: StoreCheckers;
  #order: SessionOrder;
  #session: SessionId = sessionId(0);

  constructor(name: string, checkers: StoreCheckers) {
    this.#name = name;
    this.#checkers = checkers;
    this.#order = new SessionOrder(name);
    this.watches = new SessionWatches(name, {
      firstChange: (table, path, after) => checkers.reference.firstChange(table, path, after),
      log: () => checkers.reference.events,
    });
  }

  /** Highest zxid seen, sent as `lastZxidSeen` on reconnect. */
  get zxid(): number {
    return this.#order.zxid;
  }

  onConnect(session: SessionId): void {
    this.#session = session;
  }

  onDisconnect(): void {
    this.#order.reconnected();
  }

  onSessionEnd(): void {
    if (this.#session !== 0) this.#checkers.ephemerals.ended(this.#session);
    this.#session = sessionId(0);
    this.#order = new SessionOrder(this.#name);
    this.watches.clear();
  }

  /** Call this just before sending a group of related requests. */
  onSubmit(group: readonly WorkItem[], nextOrdinal: () => number): readonly PendingRequest[] {
    const startZxid = this.#checkers.order.startRequest();
    return group.map(({ request, purpose }) => {
      if (purpose.kind === 'append') {
        for (const serial of purpose.serials) this.#checkers.writes.tried(serial);
        if (purpose.serials.length > 1) this.#checkers.multis.tried(purpose.serials);
      }
      return {
        request,
        purpose,
        ordinal: nextOrdinal(),
        startZxid,
        operation: this.#invoke({ request, purpose }),
      };
    });
  }

  onUnknownOutcome({ operation }: PendingRequest): void {
    if (operation !== null) this.#checkers.history.unknown(operation);
  }

  onWatchEvent({ kind, path }: WatchEvent): void {
    this.watches.checkEvent(kind, path);
  }

  /** Also called for responses outside the workload, such as to `setWatches`. */
  observeZxid(zxid: Zxid): void {
    this.#checkers.committed.checkResponse(this.#name, { zxid, committed: this.#checkers.zxid });
    this.#checkers.order.observe(zxid);
  }

  /** Responses must be reported in request order. */
  onResponse(pending: PendingRequest, zxid: Zxid, outcome: Outcome): void {
    this.#order.checkResponse(pending.ordinal, zxid);
    this.observeZxid(zxid);
    this.watches.checkResponse(zxid);
    if (outcome.kind === 'error') this.#onError(pending, zxid, outcome.error);
    else this.#onSuccess(pending, zxid, outcome.answer);
  }

  #invoke({ request, purpose }: WorkItem): OpenOperation | null {
    if (!('path' in request)) return null;
    if (purpose.kind === 'register')
      return this.#checkers.history.invoke(this.#name, {
        f: purpose.f,
        key: request.path,
        value: purpose.value,
      });
    if (purpose.kind === 'fresh')
      return this.#checkers.history.invoke(this.#name, { f: purpose.f, key: request.path, value: null });
    return null;
  }

  #onError(pending: PendingRequest, zxid: Zxid, error: ZkError): void {
    const { purpose, operation, request } = pending;
    if (purpose.kind === 'append')
      for (const serial of purpose.serials) this.#checkers.writes.rejected(serial);
    if (sessionErrors.has(error)) {
      if (operation !== null) this.#checkers.history.failed(operation);
      return;
    }
    if (request.kind === 'removeWatches' && error === 'noWatcher') {
      this.#onWatchRemoved(request, false);
      return;
    }
    if (!expectedErrors.has(error)) {
      throw new Violation('workload', `${this.#name}: ${request.kind} failed with ${error}`);
    }
    if (operation !== null) this.#recordError(operation, request, error);
    if (error === 'noNode' && (request.kind === 'getData' || request.kind === 'exists')) {
      this.#checkZnode(pending, request.path, zxid, null);
      if (request.kind === 'exists' && request.watch)
        this.watches.register({ table: 'data', path: request.path, onAbsent: true, zxid });
    }
  }

  #recordError(operation: OpenOperation, { kind }: PendingRequest['request'], error: ZkError): void {
    const { history } = this.#checkers;
    // The parent is missing, so the create had no effect and observed nothing about the znode.
    if (kind === 'create' && error === 'noNode') history.failed(operation);
    else history.ok(operation, kind === 'exists' && error === 'noNode' ? null : { error });
  }

  #onSuccess(pending: PendingRequest, zxid: Zxid, response: ResponseBody): void {
    const { purpose, operation, request } = pending;
    if (purpose.kind === 'append') this.#recordAppend(pending, response);
    if (operation !== null) this.#checkers.history.ok(operation, toHistoryValue(response));
    if (response.kind === 'stat' && request.kind === 'setData')
      this.#checkWrite(pending, request.path, response.stat);
    if (response.kind === 'created' && response.stat !== null)
      this.#checkWrite(pending, response.path, response.stat);
    if (response.kind === 'created' && purpose.kind === 'ephemeral' && this.#session !== 0)
      this.#checkers.ephemerals.created(response.path, this.#session);
    this.#checkRead(pending, zxid, response);
  }

  #recordAppend({ purpose }: PendingRequest, response: ResponseBody): void {
    if (purpose.kind !== 'append') return;
    const failed = response.kind === 'multi' && response.parts.some((part) => part.kind !== 'created');
    for (const serial of purpose.serials) {
      if (failed) this.#checkers.writes.rejected(serial);
      else this.#checkers.writes.acknowledged(serial);
    }
  }

  #checkWrite({ startZxid }: PendingRequest, path: string, { mzxid, version }: Stat): void {
    this.#checkers.order.checkWrite(this.#name, { zxid: mzxid, zxidAtStart: startZxid });
    const expected = this.#checkers.reference.stateAt(path, mzxid);
    this.#checkers.committed.checkRead(this.#name, {
      path,
      zxid: mzxid,
      actual: { data: null, version },
      expected,
    });
  }

  #checkRead(pending: PendingRequest, zxid: Zxid, response: ResponseBody): void {
    const { request } = pending;
    switch (request.kind) {
      case 'getData':
        if (response.kind !== 'data') return;
        this.#checkZnode(pending, request.path, zxid, {
          data: decodeUtf8(response.data),
          version: response.stat.version,
        });
        if (request.watch)
          this.watches.register({ table: 'data', path: request.path, onAbsent: false, zxid });
        return;
      case 'exists':
        if (response.kind !== 'stat') return;
        this.#checkZnode(pending, request.path, zxid, { data: null, version: response.stat.version });
        if (request.watch)
          this.watches.register({ table: 'data', path: request.path, onAbsent: false, zxid });
        return;
      case 'getChildren':
        if (request.watch)
          this.watches.register({ table: 'child', path: request.path, onAbsent: false, zxid });
        return;
      case 'addWatch':
        this.watches.persistent.register({ mode: request.mode, path: request.path, zxid });
        return;
      case 'removeWatches':
        this.#onWatchRemoved(request, true);
        return;
      default:
        return;
    }
  }

  #onWatchRemoved(
    { path, watcherKind }: { readonly path: string; readonly watcherKind: WatcherKind },
    found: boolean,
  ): void {
    if (watcherKind === 'persistent' || watcherKind === 'persistentRecursive')
      this.watches.persistent.checkRemoval({ mode: watcherKind, path }, found);
  }

  #checkZnode(
    { purpose, startZxid }: PendingRequest,
    path: string,
    zxid: Zxid,
    actual: { readonly data: string | null; readonly version: number } | null,
  ): void {
    const expected = this.#checkers.reference.stateAt(path, zxid);
    this.#checkers.committed.checkRead(this.#name, { path, zxid, actual, expected });
    if (purpose.kind === 'fresh' || this.#checkers.linearizableReads)
      this.#checkers.order.checkSyncedRead(this.#name, { zxid, zxidAtStart: startZxid });
  }
}

/** Converts a response to the value format of the linearizability model. */
function toHistoryValue(response: ResponseBody): Value {
  switch (response.kind) {
    case 'stat':
      return { version: response.stat.version };
    case 'data':
      return { data: decodeUtf8(response.data), version: response.stat.version };
    default:
      return {};
  }
}
