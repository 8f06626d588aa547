/** Applies committed entries to the store and notifies the affected components. */
import type { Entry } from '#base/entry.ts';
import type { SessionId } from '#base/ids.ts';
import type { Origin } from '#engine/store/command.ts';
import { isSameOrigin } from '#engine/store/sessions.ts';
import type { Store } from '#engine/store/store.ts';
import type { LoadedState } from '#engine/store/store-loader.ts';
import type { Forwarder } from './forwarding/forwarder.ts';
import type { LogReader } from './log-reader.ts';
import type { Checkpoints } from './maintenance/checkpoints.ts';
import type { Clients } from './requests/clients.ts';
import type { SessionTracker } from './sessions/session-tracker.ts';
import type { Snapshots } from './snapshots/snapshots.ts';
import type { Vitals } from './vitals.ts';

export interface ApplierOptions {
  readonly origin: Origin;
  readonly store: Store;
  readonly clients: Clients;
  readonly forwarder: Forwarder;
  readonly sessionTracker: SessionTracker;
  readonly logReader: LogReader;
  readonly checkpoints: Checkpoints;
  readonly snapshots: Snapshots;
  readonly vitals: Vitals;
  /** Once a leader applies its own no-op, all entries of earlier terms are applied too. */
  readonly noopApplied: (noop: Entry) => void;
  readonly membershipApplied: (entry: Entry) => void;
}

export class Applier {
  readonly #options: ApplierOptions;

  constructor(options: ApplierOptions) {
    this.#options = options;
  }

  apply(entry: Entry): void {
    const { store, origin, clients, forwarder, logReader, checkpoints, snapshots } = this.#options;
    const applied = store.apply(entry);
    logReader.applied(entry, applied);
    if (entry.kind === 'noop') this.#options.noopApplied(entry);
    if (entry.kind === 'membership') this.#options.membershipApplied(entry);
    if (applied.command !== null) this.#options.vitals.commandApplied(applied.command);
    if (applied.events.length > 0) clients.fire(applied.events, applied.zxid);
    const isLocal = applied.command !== null && isSameOrigin(applied.command.origin, origin);
    if (isLocal) forwarder.applied(applied.command.sequence, applied);
    if (applied.openedSession !== null) this.#sessionOpened(applied.openedSession, isLocal);
    for (const session of applied.closedSessions) this.#sessionClosed(session);
    checkpoints.applied(entry.index);
    snapshots.applied(entry);
  }

  /**
   * Installs the leader's snapshot. Clients are disconnected because the skipped entries may have produced
   * responses or watch events for them. They restore their watches when they reconnect.
   */
  replace(loaded: LoadedState): void {
    const { store, origin, clients, forwarder, sessionTracker, logReader, checkpoints } = this.#options;
    clients.closeAll();
    store.install(loaded);
    forwarder.snapshotInstalled(store.lastSequence(origin));
    sessionTracker.reset(store.sessions());
    logReader.snapshotInstalled(loaded);
    checkpoints.replaced();
  }

  #sessionOpened(session: SessionId, isLocal: boolean): void {
    const { store, sessionTracker, clients } = this.#options;
    const timeoutMs = store.session(session)?.timeoutMs;
    if (timeoutMs !== undefined) sessionTracker.opened(session, timeoutMs);
    if (!isLocal) clients.sessionMoved(session);
  }

  #sessionClosed(session: SessionId): void {
    this.#options.sessionTracker.closed(session);
    this.#options.clients.sessionClosed(session);
  }
}
