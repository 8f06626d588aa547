/**
 * The console's znode operations, on one shared ZooKeeper session that fails over between members. Every
 * operation completes within twice its request timeout.
 */

import type { ApiError, Outcome } from '#api/errors.ts';
import { aclError } from '#api/tree/acl.ts';
import type { ChildrenWatch, ZnodeWatch } from '#api/tree/znode.ts';
import { clientFrameBytesMax, consoleOperationMs, consoleSessionTimeoutMs } from '#base/limits.ts';
import { fail, ok } from '#base/result.ts';
import type { Stop, StopAsync } from '#base/scope.ts';
import { createPart, createZkClient, expectKind, openAcl } from '#client/client.ts';
import type { ZkClientOptions } from '#client/client-options.ts';
import type { ClientState } from '#client/session.ts';
import type { Znodes } from '#control/console-server/ports.ts';
import { znodesErrors } from '#i18n/messages/znodes.en.ts';
import { ChangeWatches } from './change-watches.ts';
import { ChildrenPages } from './children-pages.ts';
import { ConsoleIdentities } from './identities.ts';
import { inheritedAcl } from './inherited-acl.ts';
import type { ServingEnsemble } from './quorum.ts';
import { createRequestRunner, type RunRequest } from './request-runner.ts';
import { createIdentity, sessionIdOf } from './session-identity.ts';
import { SharedSession } from './shared-session.ts';
import { watchValue } from './watch-loop.ts';
import { decodeBytes, encodeBytes, statView } from './znode-convert.ts';
import { noZnode } from './znode-failures.ts';

/** Refreshes watched znodes after the console changes an ACL, which triggers no ZooKeeper watch. */
class Rereads {
  readonly #byPath = new Map<string, Set<() => void>>();

  add(path: string, readAgain: () => void): Stop {
    const callbacks = this.#byPath.get(path) ?? new Set();
    this.#byPath.set(path, callbacks.add(readAgain));
    return () => {
      callbacks.delete(readAgain);
      if (callbacks.size === 0 && this.#byPath.get(path) === callbacks) this.#byPath.delete(path);
    };
  }

  run(path: string): void {
    for (const readAgain of this.#byPath.get(path) ?? []) readAgain();
  }
}

/** The request header, the length fields and the open ACL. */
const packetOverheadBytes = 64;
/** Minimum interval between reads of a watched value. */
const valuePeriodMs = 100;
/** Longer, because a znode can have 100,000 children. */
const childrenPeriodMs = 500;
/** Long enough for consecutive commands of a script to share a session. */
const sessionIdleMs = 1_000;
/** Shutdown need not wait longer, because the session expires anyway. */
const closeTimeoutMs = 500;

export type ZnodeClientOptions = Pick<
  ZkClientOptions,
  | 'role'
  | 'chroot'
  | 'tls'
  | 'tunnel'
  | 'probe'
  | 'syncsOnConnect'
  | 'login'
  | 'sessionTimeoutMs'
  | 'requestTimeoutMs'
  | 'connectTimeoutMs'
  | 'outage'
>;

/** Operations that only some servers have: `whoAmI`, `addWatch`, and the creation of container and TTL znodes. */
export type ZnodeFeature = 'identities' | 'persistentWatches' | 'containersAndTtl';
type FeatureCheck = (feature: ZnodeFeature) => Promise<ApiError | null>;

export interface OwnedZnodes extends Znodes {
  /** Runs an arbitrary client operation on the session. */
  readonly runRequest: RunRequest;
  /** Null while no session is open. */
  readonly connection: ClientState | null;
  /** Reports each change of `connection` at once. */
  onConnection(listener: (state: ClientState) => void): Stop;
  /** Lets the session move to a new ensemble, whose zxids are lower. */
  forgetZxid(): void;
  readonly close: StopAsync;
}

/** The session opens on demand. Connecting counts towards an operation's deadline. */
export function createZnodes(options: {
  readonly ensemble: ServingEnsemble;
  /** Null for a remote ensemble. */
  readonly ownerCredential: (() => string) | null;
  /** The defaults suit a supervised ensemble. */
  readonly clientOptions?: ZnodeClientOptions;
  /** The error for an operation that a server may lack. By default, the servers have every operation. */
  readonly unsupportedError?: FeatureCheck;
  /** Called for each result that comes from a read-only server. */
  readonly onReadOnly?: (server: string) => void;
  /** Initial digest credential, as `user:password`. */
  readonly credential?: string | null;
}): OwnedZnodes {
  const { ensemble, unsupportedError = async () => null } = options;
  let connect = ensemble.connect();
  const identities = new ConsoleIdentities(options.ownerCredential, options.credential ?? null);
  const rereads = new Rereads();
  const listeners = new Set<(state: ClientState) => void>();
  const session = new SharedSession({
    open: () => {
      const client = createZkClient({
        servers: connect,
        sessionTimeoutMs: consoleSessionTimeoutMs,
        requestTimeoutMs: consoleOperationMs,
        ...options.clientOptions,
        connectTimeoutMaxMs: consoleOperationMs,
        onExpiry: 'renew',
      });
      identities.authenticateAll(client);
      client.onState((state) => {
        for (const listener of listeners) listener(state);
      });
      return client;
    },
    idleMs: sessionIdleMs,
  });
  const unsubscribe = ensemble.onChange(() => {
    const servers = ensemble.connect();
    // The list is empty while no member is serving. Keep the previous one.
    if (servers === connect || servers === '') return;
    connect = servers;
    session.current?.setServers(connect);
  });
  const runRequest = createRequestRunner(ensemble, session, options.onReadOnly);
  const requiring =
    (feature: ZnodeFeature): RunRequest =>
    async (path, operation) => {
      const error = await unsupportedError(feature);
      return error === null ? runRequest(path, operation) : fail(error);
    };
  const { identity } = createIdentity(runRequest, {
    session,
    identities,
    supportsWhoAmI: async () => (await unsupportedError('identities')) === null,
  });
  return {
    get session() {
      return sessionIdOf(session.current);
    },
    get connection() {
      return session.current?.state ?? null;
    },
    onConnection(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    runRequest,
    forgetZxid: () => session.current?.forgetZxid(),
    ...createReads(runRequest),
    ...createWrites(runRequest, { session, rereads, requiring, identity }, options.ownerCredential === null),
    ...createWatches(runRequest, { session, rereads, requiring }),
    identity,
    close: () => {
      unsubscribe();
      return closeWithTimeout(session);
    },
  };
}

interface SessionParts {
  readonly session: SharedSession;
  readonly rereads: Rereads;
  /** Returns a runner that sends nothing unless the servers have the feature. */
  readonly requiring: (feature: ZnodeFeature) => RunRequest;
}

function createReads(
  runRequest: RunRequest,
): Pick<Znodes, 'get' | 'stat' | 'acl' | 'sync' | 'children' | 'listing' | 'table'> {
  const pages = new ChildrenPages();
  return {
    async get({ path }) {
      const read = await runRequest(path, (client) => client.getData(path));
      if (!read.ok) return read;
      return ok({ path, stat: statView(read.value.stat), data: encodeBytes(read.value.data) });
    },
    async stat({ path }) {
      const read = await runRequest(path, (client) => client.exists(path));
      if (!read.ok) return read;
      return read.value === null ? fail(noZnode(path)) : ok({ path, stat: statView(read.value) });
    },
    async acl({ path }) {
      const read = await runRequest(path, (client) => client.getAcl(path));
      if (!read.ok) return read;
      return ok({ path, stat: statView(read.value.stat), acl: [...read.value.acl] });
    },
    sync: ({ path }) => runRequest(path, (client) => client.sync(path)),
    children: (input) => runRequest(input.path, (client) => pages.page(client, input)),
    listing: (input) => runRequest(input.path, (client) => pages.listing(client, input)),
    table: (input) => runRequest(input.path, (client) => pages.table(client, input)),
  };
}

function createWrites(
  runRequest: RunRequest,
  { session, rereads, requiring, identity }: SessionParts & Pick<Znodes, 'identity'>,
  isRemote: boolean,
): Pick<Znodes, 'create' | 'set' | 'setAcl' | 'remove'> {
  /** A value above the default packet limit is sent only to a remote server that is shown to accept it. */
  async function sizeError(
    path: string,
    { length }: Uint8Array,
    acl: unknown = null,
  ): Promise<ApiError | null> {
    if (length <= clientFrameBytesMax) return null;
    if (!isRemote) return znodesErrors.aboveLocalLimit({ size: length, path });
    const bytes = length + Buffer.byteLength(path + JSON.stringify(acl)) + packetOverheadBytes;
    const accepted = await runRequest(path, (client) => client.acceptsPacket(bytes));
    if (!accepted.ok) return accepted.error;
    return accepted.value ? null : znodesErrors.aboveMaxBuffer({ size: length, path });
  }
  return {
    async create({ path, data, mode, acl: requested, initialVersion: version }) {
      const refusal = aclError(path, requested ?? []);
      if (refusal !== null) return fail(refusal);
      const chosen =
        requested === undefined
          ? await inheritedAcl(runRequest, { path, identity, isRemote })
          : ok(requested);
      if (!chosen.ok) return chosen;
      const acl = chosen.value;
      const bytes = decodeBytes(data);
      const tooLarge = await sizeError(path, bytes, acl);
      if (tooLarge !== null) return fail(tooLarge);
      if (version !== undefined && mode === 'persistent') {
        const raising = Array.from(
          { length: version },
          (_, index) =>
            ({ kind: 'setData', path, data: index === version - 1 ? bytes : null, version: index }) as const,
        );
        const parts = [createPart({ path, acl: acl ?? openAcl }), ...raising];
        const created = await runRequest(path, (client) => client.multi(parts));
        return created.ok ? ok({ path }) : created;
      }
      const isEphemeral = mode === 'ephemeral' || mode === 'ephemeralSequential';
      const run =
        mode === 'container' || typeof mode === 'object' ? requiring('containersAndTtl') : runRequest;
      const created = await run(path, async (client) => {
        const response = await client.writeLarge(
          createPart({ path, data: bytes, mode, acl: acl ?? openAcl }),
        );
        // Hold the session permanently, because closing it would delete the ephemeral znode.
        if (isEphemeral && (response.ok || response.error.outcome === 'unknown')) session.hold();
        return response;
      });
      return created.ok ? ok({ path: expectKind(created.value, 'created').path }) : created;
    },
    async set({ path, data, version }) {
      const bytes = decodeBytes(data);
      const tooLarge = await sizeError(path, bytes);
      if (tooLarge !== null) return fail(tooLarge);
      const set = await runRequest(path, (client) =>
        client.writeLarge({ kind: 'setData', path, data: bytes, version }),
      );
      return set.ok ? ok({ path, stat: statView(expectKind(set.value, 'stat').stat) }) : set;
    },
    async setAcl({ path, acl, version }) {
      const refusal = aclError(path, acl);
      if (refusal !== null) return fail(refusal);
      const set = await runRequest(path, (client) => client.setAcl({ path, acl, version }));
      if (!set.ok) return set;
      rereads.run(path);
      return ok({ path, stat: statView(set.value) });
    },
    remove: ({ path, version }) => runRequest(path, (client) => client.delete({ path, version })),
  };
}

function createWatches(
  runRequest: RunRequest,
  { session, rereads, requiring }: SessionParts,
): Pick<Znodes, 'watchZnode' | 'watchChildren' | 'watchChanges'> {
  const changes = new ChangeWatches(requiring('persistentWatches'));

  /** Keeps the session open for as long as the watch is active. */
  function withSessionHeld(watch: Stop): Stop {
    const release = session.hold();
    return () => {
      watch();
      release();
    };
  }

  async function readZnode(path: string, changed: () => void): Outcome<ZnodeWatch> {
    const read = await runRequest(path, (client) => client.getData(path, changed));
    if (read.ok) {
      const { stat, data } = read.value;
      return ok({ kind: 'present', value: { path, stat: statView(stat), data: encodeBytes(data) } });
    }
    return read.error.code === 'noNode' ? watchForCreation(path, changed) : read;
  }

  async function readChildren(path: string, changed: () => void): Outcome<ChildrenWatch> {
    const read = await runRequest(path, (client) => client.getChildrenWithStat(path, changed));
    if (read.ok) {
      const { stat, names } = read.value;
      return ok({ kind: 'present', path, stat: statView(stat), total: names.length });
    }
    return read.error.code === 'noNode' ? watchForCreation(path, changed) : read;
  }

  /** Only `exists` can set a watch on a missing znode. */
  async function watchForCreation(
    path: string,
    changed: () => void,
  ): Outcome<{ readonly kind: 'absent'; readonly path: string }> {
    const found = await runRequest(path, (client) => client.exists(path, changed));
    if (!found.ok) return found;
    // The znode was just created. Read again, because this data watch would miss child changes.
    if (found.value !== null) changed();
    return ok({ kind: 'absent', path });
  }

  return {
    watchZnode(path, listener) {
      let readAgain = (): void => undefined;
      const read = (changed: () => void): Outcome<ZnodeWatch> => {
        readAgain = changed;
        return readZnode(path, changed);
      };
      const release = withSessionHeld(watchValue(read, { listener, periodMs: valuePeriodMs }));
      const unregister = rereads.add(path, () => readAgain());
      return () => {
        unregister();
        release();
      };
    },
    watchChanges: (scope, listener) => {
      const release = withSessionHeld(changes.add(scope, listener));
      const unsubscribe = session.client.onState(({ kind }) => kind === 'connected' && changes.rescan());
      return () => {
        unsubscribe();
        release();
      };
    },
    watchChildren: (path, listener) =>
      withSessionHeld(
        watchValue((changed) => readChildren(path, changed), { listener, periodMs: childrenPeriodMs }),
      ),
  };
}

async function closeWithTimeout(session: SharedSession): Promise<void> {
  let timer: NodeJS.Timeout | null = null;
  const timeout = new Promise<void>((resolve) => {
    timer = setTimeout(resolve, closeTimeoutMs);
  });
  await Promise.race([session.close(), timeout]);
  if (timer !== null) clearTimeout(timer);
}
