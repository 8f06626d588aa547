/** The session and server status of a remote ensemble. Servers are polled only while there are listeners. */
import type { ConnectionView, ForeignView, Protection } from '../api/connections.ts';
import type { ApiError } from '../api/errors.ts';
import { formatServer } from '../base/connect-string.ts';
import { remoteMessages } from '../base/i18n/messages/remote.en.ts';
import { fail, ok, type Result } from '../base/result.ts';
import type { Stop } from '../base/scope.ts';
import type { ServingEnsemble } from '../ops/znodes/client/quorum.ts';
import { createZnodes, type OwnedZnodes } from '../ops/znodes/client/znodes.ts';
import type { ConnectionTarget } from './connection-target.ts';
import { noWay } from './refusals.ts';
import { ServerLooks } from './server-looks.ts';
import { lacking, type Skill } from './server-versions.ts';

/** Polling is infrequent because servers log every four-letter word. */
const askPeriodMs = 5_000;
const sessionPeriodMs = 500;

export class RemoteEnsemble {
  readonly connection: ConnectionView;
  readonly servers: ServerLooks;
  readonly znodes: OwnedZnodes;
  readonly #listeners = new Set<() => void>();
  #protection: Protection;
  #hasRoot: boolean | null = null;
  #stopLooking: Stop | null = null;

  constructor(connection: ConnectionView, way: ConnectionTarget) {
    this.connection = connection;
    this.#protection = connection.environment === 'production' ? 'readOnly' : connection.protection;
    this.servers = new ServerLooks(way);
    this.znodes = createZnodes({
      ensemble: outOfReach(way),
      ownerCredential: null,
      manner: way.manner,
      credential: way.credential,
      tellsIdentities: () => this.#hasSpoken && this.lacks('identities') === null,
    });
  }

  /** Returns the version of a server that lacks the feature, or null if none is known to. */
  lacks(skill: Skill): string | null {
    return lacking(skill, this.servers.latest);
  }

  get #hasSpoken(): boolean {
    return this.servers.latest.some(({ state }) => state.kind === 'answered');
  }

  get protection(): Protection {
    return this.#protection;
  }

  view(): ForeignView {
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
    this.#stopLooking ??= this.#look();
    return () => {
      if (!this.#listeners.delete(listener) || this.#listeners.size > 0) return;
      this.#stopLooking?.();
      this.#stopLooking = null;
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
    const { environment, name: own } = this.connection;
    const isLower = protection !== 'readOnly' && this.#protection === 'readOnly';
    if (environment === 'production' && isLower && name !== own)
      return fail(noWay(remoteMessages.nameMismatch({ typed: name, name: own })));
    this.#protection = protection;
    this.#changed();
    return ok(null);
  }

  /** Polls every server once and waits until the session connects or fails. */
  async attempt(): Promise<ForeignView> {
    const [, root] = await Promise.all([this.servers.look(), this.znodes.stat({ path: '/' })]);
    if (root.ok || root.error.code === 'noNode') this.#hasRoot = root.ok;
    return this.view();
  }

  async close(): Promise<void> {
    this.#stopLooking?.();
    await this.znodes.close();
  }

  #look(): Stop {
    let stopped = false;
    const ask = async (): Promise<void> => {
      await this.servers.look();
      if (stopped) return;
      this.#changed();
      asking = setTimeout(() => void ask(), askPeriodMs);
    };
    let asking: NodeJS.Timeout | null = null;
    void ask();
    let known = '';
    const session = setInterval(() => {
      const now = JSON.stringify(this.view().session);
      if (now !== known) this.#changed();
      known = now;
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
      if (asking !== null) clearTimeout(asking);
      clearInterval(session);
      stopWatching();
    };
  }

  #changed(): void {
    for (const listener of this.#listeners) listener();
  }
}

/** The health of a remote ensemble is unknown, so requests are always attempted. */
function outOfReach({ servers }: ConnectionTarget): ServingEnsemble {
  const connect = servers.map(formatServer).join(',');
  return {
    connect: () => connect,
    onChange: () => () => undefined,
    untilServing: async () => true,
    silence: () => 'unreachable',
  };
}
