/** The session and server status of a remote ensemble. Servers are polled only while there are listeners. */
import type { ConnectionView, Protection, RemoteEnsembleView } from '../api/connections.ts';
import type { ApiError } from '../api/errors.ts';
import { formatServer } from '../base/connect-string.ts';
import { remoteMessages } from '../base/i18n/messages/remote.en.ts';
import { fail, ok, type Result } from '../base/result.ts';
import type { Stop } from '../base/scope.ts';
import type { ServingEnsemble } from '../ops/znodes/client/quorum.ts';
import { createZnodes, type OwnedZnodes } from '../ops/znodes/client/znodes.ts';
import type { ConnectionTarget } from './connection-target.ts';
import { invalidConnection } from './failures.ts';
import { ServerPoller } from './server-poller.ts';
import { findVersionWithout, type ServerFeature } from './server-versions.ts';

/** Polling is infrequent because servers log every four-letter word. */
const pollIntervalMs = 5_000;
const sessionPeriodMs = 500;

export class RemoteEnsemble {
  readonly connection: ConnectionView;
  readonly servers: ServerPoller;
  readonly znodes: OwnedZnodes;
  readonly #listeners = new Set<() => void>();
  #protection: Protection;
  #hasRoot: boolean | null = null;
  #stopPolling: Stop | null = null;

  constructor(connection: ConnectionView, target: ConnectionTarget) {
    this.connection = connection;
    this.#protection = connection.environment === 'production' ? 'readOnly' : connection.protection;
    this.servers = new ServerPoller(target);
    this.znodes = createZnodes({
      ensemble: unmonitoredEnsemble(target),
      ownerCredential: null,
      clientOptions: target.clientOptions,
      credential: target.credential,
      supportsWhoAmI: () => this.#isVersionKnown && this.versionWithout('identities') === null,
    });
  }

  /** Returns the version of a server that lacks the feature, or null if none is known to. */
  versionWithout(feature: ServerFeature): string | null {
    return findVersionWithout(feature, this.servers.latest);
  }

  get #isVersionKnown(): boolean {
    return this.servers.latest.some(({ state }) => state.kind === 'answered');
  }

  get protection(): Protection {
    return this.#protection;
  }

  view(): RemoteEnsembleView {
    const state = this.znodes.connection;
    return {
      connection: this.connection,
      protection: this.#protection,
      session:
        state?.kind === 'connected'
          ? { kind: 'connected', server: formatServer(state.server) }
          : { kind: 'connecting', words: state?.kind === 'disconnected' ? state.reason : null },
      hasRoot: this.#hasRoot,
      servers: [...this.servers.latest],
    };
  }

  /** Notifies after `view()` changes. The first listener starts the polling. */
  onChange(listener: () => void): Stop {
    this.#listeners.add(listener);
    this.#stopPolling ??= this.#startPolling();
    return () => {
      if (!this.#listeners.delete(listener) || this.#listeners.size > 0) return;
      this.#stopPolling?.();
      this.#stopPolling = null;
    };
  }

  /** Enabling writes to production requires the connection's `name` as confirmation. */
  protect({
    protection,
    name,
  }: {
    readonly protection: Protection;
    readonly name: string;
  }): Result<null, ApiError> {
    const { environment, name: expectedName } = this.connection;
    const enablesWrites = protection !== 'readOnly' && this.#protection === 'readOnly';
    if (environment === 'production' && enablesWrites && name !== expectedName)
      return fail(invalidConnection(remoteMessages.nameMismatch({ typed: name, name: expectedName })));
    this.#protection = protection;
    this.#changed();
    return ok(null);
  }

  /** Polls every server once and waits until the session connects or fails. */
  async test(): Promise<RemoteEnsembleView> {
    const [, root] = await Promise.all([this.servers.poll(), this.znodes.stat({ path: '/' })]);
    if (root.ok || root.error.code === 'noNode') this.#hasRoot = root.ok;
    return this.view();
  }

  async close(): Promise<void> {
    this.#stopPolling?.();
    await this.znodes.close();
  }

  #startPolling(): Stop {
    let stopped = false;
    const poll = async (): Promise<void> => {
      await this.servers.poll();
      if (stopped) return;
      this.#changed();
      pollTimer = setTimeout(() => void poll(), pollIntervalMs);
    };
    let pollTimer: NodeJS.Timeout | null = null;
    void poll();
    let previous = '';
    const session = setInterval(() => {
      const current = JSON.stringify(this.view().session);
      if (current !== previous) this.#changed();
      previous = current;
    }, sessionPeriodMs);
    // The watch also keeps the session open; each new session would cost the ensemble a transaction.
    const stopWatching = this.znodes.watchZnode('/', (root) => {
      const hidden = !root.ok && root.error.code === 'noAuth';
      if (root.ok) this.#hasRoot = root.value.kind === 'present';
      else if (hidden) this.#hasRoot = true;
      this.#changed();
    });
    return () => {
      stopped = true;
      if (pollTimer !== null) clearTimeout(pollTimer);
      clearInterval(session);
      stopWatching();
    };
  }

  #changed(): void {
    for (const listener of this.#listeners) listener();
  }
}

/** The health of a remote ensemble is unknown, so requests are always attempted. */
function unmonitoredEnsemble({ servers }: ConnectionTarget): ServingEnsemble {
  const connect = servers.map(formatServer).join(',');
  return {
    connect: () => connect,
    onChange: () => () => undefined,
    waitUntilServing: async () => true,
    timeoutCode: () => 'unreachable',
  };
}
