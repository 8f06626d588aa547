/**
 * An ensemble that somebody else runs, as one console sees it: a session for its znodes, and what its servers say. They
 * are asked only while somebody looks.
 */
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

/** Their logs have a line for every word: often enough for a person, and no more. */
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

  /** The version of a server that is too old for it; null: none is known to be. */
  lacks(skill: Skill): string | null {
    return lacking(skill, this.servers.latest);
  }

  /** A server has said how old it is. */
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

  /** Calls back after each change of `view()`, and looks for changes as long as somebody listens. */
  onChange(listener: () => void): Stop {
    this.#listeners.add(listener);
    this.#stopLooking ??= this.#look();
    return () => {
      if (!this.#listeners.delete(listener) || this.#listeners.size > 0) return;
      this.#stopLooking?.();
      this.#stopLooking = null;
    };
  }

  /** `name`: typed by who lowers the protection of a production. */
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
      return fail(noWay(remoteMessages.notNameThis({ typed: name, name: own })));
    this.#protection = protection;
    this.#changed();
    return ok(null);
  }

  /** Looks at every server once, and waits for the session or for the reason why there is none. */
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
    // Holds the session open, too: a new one is a transaction of the ensemble.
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

/** Nobody here knows whether it can serve: asking tells. */
function outOfReach({ servers }: ConnectionTarget): ServingEnsemble {
  const connect = servers.map(formatServer).join(',');
  return {
    connect: () => connect,
    onChange: () => () => undefined,
    untilServing: async () => true,
    silence: () => 'unreachable',
  };
}
