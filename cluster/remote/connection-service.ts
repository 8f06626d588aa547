/** Manages the saved and open remote connections for all consoles of a process. */
import type { CommandInput, CommandOutput } from '../api/commands.ts';
import { remoteMessages } from '../base/i18n/messages/remote.en.ts';
import { fail, ok } from '../base/result.ts';
import { connectConsole } from '../server/console-client.ts';
import { apiFailure } from '../server/failures.ts';
import { type Instance, readInstances } from '../server/instance-file.ts';
import type { ConnectionSource, ConsoleConnections, Outcome } from '../server/ports.ts';
import type { ConnectionStore } from './connection-store.ts';
import { connectionTarget } from './connection-target.ts';
import { noWay } from './refusals.ts';
import { RemoteEnsemble } from './remote-ensemble.ts';
import { openRemote, type RemoteContext, type RemoteInstance } from './remote-instance.ts';

const otherProcessMs = 5_000;

export interface ConnectionServiceOptions extends RemoteContext {
  readonly store: ConnectionStore;
}

export class ConnectionService implements ConnectionSource {
  readonly #options: ConnectionServiceOptions;
  readonly #open = new Map<string, RemoteInstance>();

  constructor(options: ConnectionServiceOptions) {
    this.#options = options;
  }

  seenFrom(own: string | null): ConsoleConnections {
    const { store } = this.#options;
    return {
      list: async () =>
        ok(
          store.all().map((connection) => ({
            ...connection,
            address: addressOf(this.#find(connection.id)),
            isAsked: connection.id === own,
          })),
        ),
      save: async ({ id, connection }) => {
        const way = connectionTarget({ ...connection, tls: null, login: null }, null);
        return way.ok ? store.save(id, connection) : way;
      },
      forget: async ({ id }) => {
        const forgotten = store.forget(id);
        return forgotten.ok ? this.#end(id) : forgotten;
      },
      attempt: (input) => attempt(input),
      open: (input) => this.open(input),
      close: (input) => this.#end(input.id),
    };
  }

  /** Reuses the connection's console if any process has it open, unless `anew` is set. */
  async open({
    id,
    password,
    anew,
  }: CommandInput<'connection.open'>): Outcome<CommandOutput<'connection.open'>> {
    const address = addressOf(this.#find(id));
    if (address !== null && !anew) return ok({ address });
    const connection = this.#options.store.all().find((one) => one.id === id);
    if (connection === undefined) return fail(noWay(remoteMessages.connectionNotFound));
    const way = connectionTarget(connection, password);
    if (!way.ok) return way;
    const connections = this.seenFrom(id);
    if (!this.#open.has(id)) await this.#askToEnd(id);
    const opened = await openRemote(this.#options, { connection, way: way.value, connections });
    const before = this.#open.get(id);
    this.#open.set(id, opened);
    if (before !== undefined) this.#closeSoon(before);
    return ok({ address: opened.console.openUrl });
  }

  /** Resolves when the connection is not open in this process. */
  untilClosed(id: string): Promise<void> {
    return this.#open.get(id)?.closed ?? Promise.resolve();
  }

  /** Closes the connections that this process opened. */
  async close(): Promise<void> {
    const open = [...this.#open.values()];
    this.#open.clear();
    await Promise.all(open.map((instance) => instance.close()));
  }

  async #end(id: string): Outcome<null> {
    const own = this.#open.get(id);
    if (own === undefined) return this.#askToEnd(id);
    this.#open.delete(id);
    this.#closeSoon(own);
    return ok(null);
  }

  /** Deferred so that the response is sent first: the request may have come from this console. */
  #closeSoon(instance: RemoteInstance): void {
    setImmediate(() => void instance.close().catch(this.#options.onDefect));
  }

  /** Closes a connection that another Muster process opened. */
  async #askToEnd(id: string): Outcome<null> {
    const instance = this.#find(id);
    if (instance === undefined || instance.pid === process.pid) return ok(null);
    const { url, token } = instance;
    const limits = { connectTimeoutMs: otherProcessMs, commandTimeoutMs: otherProcessMs };
    const client = await connectConsole({ url, token, ...limits });
    if (!client.ok)
      return fail(
        apiFailure('operationFailed', remoteMessages.consoleUnresponsive({ problem: client.error.why })),
      );
    const ended = await client.value.command('connection.close', { id });
    client.value.close();
    return ended;
  }

  #find(id: string): Instance | undefined {
    // While a connection is reopened, the previous instance briefly remains listed.
    return readInstances(this.#options.instancesFolder).findLast(({ connection }) => connection === id);
  }
}

function addressOf(instance: Instance | undefined): string | null {
  return instance === undefined ? null : `${instance.url}#token=${instance.token}`;
}

async function attempt({
  connection,
  password,
}: CommandInput<'connection.try'>): Outcome<CommandOutput<'connection.try'>> {
  const way = connectionTarget(connection, password);
  if (!way.ok) return way;
  const ensemble = new RemoteEnsemble({ ...connection, id: '' }, way.value);
  try {
    return ok(await ensemble.attempt());
  } finally {
    await ensemble.close();
  }
}
