/** Manages the saved and open remote connections for all consoles of a process. */

import { isDeepStrictEqual } from 'node:util';
import type { CommandInput, CommandOutput } from '#api/commands.ts';
import type { Outcome } from '#api/errors.ts';
import { isOutage } from '#api/remote/connection-rules.ts';
import type { ConnectionSettings, ConnectionView } from '#api/remote/connections.ts';
import { fail, ok } from '#base/result.ts';
import { connectConsole } from '#control/console-server/console-client.ts';
import { apiFailure } from '#control/console-server/failures.ts';
import { type Instance, readInstances } from '#control/console-server/instance-file.ts';
import { monitoredElsewhere } from '#control/console-server/local-instances.ts';
import type { ConnectionSource, ConsoleConnections } from '#control/console-server/ports.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import { requiredPassphrases } from '#features/production/connections/access/tls-files.ts';
import type { ConnectionStore } from '#features/production/connections/connection-store.ts';
import {
  type ConnectionSecrets,
  connectionTarget,
  openTarget,
} from '#features/production/connections/connection-target.ts';
import { invalidConnection } from '#features/production/connections/failures.ts';
import { findConnectionBackups } from '#features/production/outage/backups/connection-backups.ts';
import { checkSources } from '#features/production/outage/hosts/sources.ts';
import { authorizeHosts } from '#features/shared/terminal/host-access.ts';
import { restoreMessages } from '#i18n/envelope.ts';
import type { DisplayText } from '#i18n/message.ts';
import { remoteMessages } from '#i18n/messages/remote.en.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { tryHosts } from './hosts/read-hosts.ts';
import { RemoteEnsemble } from './remote-ensemble.ts';
import { openRemote, type RemoteContext, type RemoteInstance } from './remote-instance.ts';

const otherProcessTimeoutMs = 5_000;
/** Another process can edit a connection that is open in this one. */
const editCheckMs = 1_000;
const reopeningMsMax = 30_000;

export interface ConnectionServiceOptions extends RemoteContext {
  readonly store: ConnectionStore;
}

interface OpenConnection extends RemoteInstance {
  /** The settings with which it was opened. */
  readonly connection: ConnectionView;
  readonly secrets: ConnectionSecrets;
  /** Its own console has saved an edit, and has until this monotonic time to open the new settings itself. */
  reopensUntilMs: number;
}

export class ConnectionService implements ConnectionSource {
  readonly #options: ConnectionServiceOptions;
  readonly #open = new Map<string, OpenConnection>();
  readonly #startProblems = new Map<string, DisplayText>();
  readonly #closing = new AbortController();
  #editCheck: NodeJS.Timeout | undefined;
  #following: Promise<void> = Promise.resolve();

  constructor(options: ConnectionServiceOptions) {
    this.#options = options;
  }

  forConsole(currentId: string | null): ConsoleConnections {
    const { store, instancesFolder, terminal } = this.#options;
    return {
      list: async () => {
        const saved = store.all();
        if (!saved.ok) return saved;
        const instances = readInstances(instancesFolder);
        return ok(
          saved.value.map((connection) => ({
            ...connection,
            address: this.#isOutdated(connection) ? null : addressOf(this.#find(connection.id, instances)),
            isAsked: connection.id === currentId,
            isElsewhere: instances.some((it) => it.connection === connection.id && it.pid !== process.pid),
            startProblem: this.#startProblems.get(connection.id),
          })),
        );
      },
      health: async ({ scope }) => {
        const others = scope === 'computer' ? await monitoredElsewhere(instancesFolder) : [];
        return ok([...[...this.#open.values()].map((it) => it.status()), ...others]);
      },
      lastBackup: ({ id }) => this.#lastBackup(id),
      testHosts: async (request) => {
        const access = authorizeHosts(terminal, request.key);
        return access.ok ? tryHosts(request, this.#closing.signal) : access;
      },
      save: async ({ id, connection, key }) => {
        const access = this.#authorize(connection, key);
        if (!access.ok) return access;
        const sources = checkSources(connection.hosts);
        if (!sources.ok) return sources;
        const target = connectionTarget({ ...connection, tls: null }, '');
        const saved = target.ok ? store.save(id, connection) : target;
        const own =
          saved.ok && id === currentId && this.#isOutdated(saved.value) && this.#open.get(saved.value.id);
        if (own) {
          own.reopensUntilMs = performance.now() + reopeningMsMax;
          own.forbidWrites();
        }
        await this.#followEdits();
        return saved;
      },
      remove: async ({ id }) => {
        const removed = store.remove(id);
        return removed.ok ? this.#closeConnection(id) : removed;
      },
      passphrases: async ({ tls }) => ok(requiredPassphrases(tls)),
      test: async ({ key, ...input }) => {
        const access = this.#authorize(input.connection, key);
        return access.ok ? testConnection(input) : access;
      },
      open: (input) => this.open(input),
      // An edit that is being followed would open the connection again.
      close: ({ id }) => this.#following.then(() => this.#closeConnection(id)),
    };
  }

  #authorize(connection: ConnectionSettings, key = '') {
    const tunnel = this.#authorizeTunnel(connection.ssh, key);
    return tunnel.ok ? this.#authorizeTicket(connection, key) : tunnel;
  }

  /** With a whole principal, the user's ticket for any service would go to any server, so the token alone cannot name one. */
  #authorizeTicket({ login, servers }: ConnectionSettings, key: string) {
    if (login?.scheme !== 'kerberos' || !/[/@]/.test(login.service ?? '')) return ok(null);
    return this.#requireKeyUnlessSaved(
      (other) => other.servers === servers && isDeepStrictEqual(other.login, login),
      key,
    );
  }

  /** `ssh` logs in with the user's own credentials, so the token alone reaches only the saved destinations. */
  #authorizeTunnel(destination: string | undefined, key: string) {
    return destination ? this.#requireKeyUnlessSaved(({ ssh }) => ssh === destination, key) : ok(null);
  }

  #requireKeyUnlessSaved(matches: (saved: ConnectionSettings) => boolean, key: string) {
    const { store, terminal } = this.#options;
    const saved = store.find(matches);
    return !saved.ok || saved.value !== undefined ? saved : authorizeHosts(terminal, key);
  }

  /**
   * Reuses the connection's console if any process has it open with the saved settings. With `anew`, it does so only if
   * another attempt could change nothing, because the timeline would be lost.
   */
  async open({
    id,
    anew,
    ...secrets
  }: CommandInput<'connection.open'>): Outcome<CommandOutput<'connection.open'>> {
    const saved = this.#options.store.find((candidate) => candidate.id === id);
    if (!saved.ok) return saved;
    const connection = saved.value;
    if (connection === undefined) return fail(invalidConnection(remoteMessages.connectionNotFound));
    const address = this.#isOutdated(connection) ? null : addressOf(this.#find(id));
    if (address !== null && (!anew || isCurrent(this.#open.get(id), secrets))) return ok({ address });
    const target = await openTarget(connection, secrets);
    if (!target.ok) return target;
    const connections = this.forConsole(id);
    if (!this.#open.has(id)) await this.#closeInOtherProcess(id);
    const opened = await openRemote(this.#options, { connection, target: target.value, connections });
    if (this.#closing.signal.aborted) {
      await opened.close();
      return fail(supervisorErrors.shuttingDown());
    }
    this.#startProblems.delete(id);
    const previous = this.#open.get(id);
    this.#open.set(id, { ...opened, connection, secrets, reopensUntilMs: 0 });
    this.#editCheck ??= setInterval(() => void this.#followEdits(), editCheckMs).unref();
    if (previous !== undefined) this.#closeSoon(previous);
    return ok({ address: opened.console.openUrl });
  }

  #isOutdated(saved: ConnectionView): boolean {
    const open = this.#open.get(saved.id)?.connection;
    return open !== undefined && !isDeepStrictEqual(settingsInUse(open), settingsInUse(saved));
  }

  /** Opens each edited connection with its new settings. One that needs its secrets again is closed. */
  #followEdits(): Promise<void> {
    const follow = async () => {
      const saved = this.#options.store.all();
      for (const connection of saved.ok ? saved.value.filter((it) => this.#isOutdated(it)) : []) {
        const { id } = connection;
        const open = this.#open.get(id);
        if (open === undefined || performance.now() < open.reopensUntilMs) continue;
        open.forbidWrites();
        // A password goes only to the servers for which it was typed.
        const hasSameAccess = isDeepStrictEqual(accessOf(open.connection), accessOf(connection));
        const secrets = hasSameAccess ? open.secrets : { password: null };
        const opened = await this.open({ id, ...secrets, anew: true });
        if (opened.ok) continue;
        this.#startProblems.set(id, opened.error.what);
        await this.#closeConnection(id);
      }
    };
    this.#following = this.#following.then(follow).catch(this.#options.onDefect);
    return this.#following;
  }

  /** Opens the connections that the user has marked. The list reports each failure, and an unreadable file. */
  async openAtStart(): Promise<void> {
    const saved = this.#options.store.all();
    const marked = saved.ok ? saved.value.filter(({ opensAtStart }) => opensAtStart) : [];
    await Promise.all(
      marked.map(async ({ id }) => {
        const opened = await this.open({ id, password: null, anew: false });
        if (!opened.ok) this.#startProblems.set(id, opened.error.what);
      }),
    );
  }

  /** The time of the first failed probe, if this process monitors the connection and it has an outage. */
  outageStartOf(id: string): number | null {
    const health = this.#open.get(id)?.status().health;
    return health !== undefined && isOutage(health.level) ? health.sinceMs : null;
  }

  async #lastBackup(id: string): Outcome<CommandOutput<'connection.lastBackup'>> {
    const { store, backupHost } = this.#options;
    const saved = store.find((it) => it.id === id);
    if (!saved.ok) return saved;
    const connection = saved.value;
    if (connection === undefined || backupHost === undefined)
      return fail(invalidConnection(remoteMessages.connectionNotFound));
    return tryFileOperation(async () => {
      const { backups, unreadable } = await findConnectionBackups(backupHost.home, connection);
      const last = backups.findLast(({ incomplete }) => incomplete === undefined);
      return { takenAtMs: last?.takenAtMs ?? null, unreadable: unreadable.length };
    });
  }

  /** Those with which this process has opened the connection. */
  secretsOf(id: string): ConnectionSecrets | undefined {
    return this.#open.get(id)?.secrets;
  }

  /** Resolves when the connection is not open in this process. An edit only opens it again at another address. */
  async untilClosed(id: string, onReopened: (address: string) => void): Promise<void> {
    const open = this.#open.get(id);
    await open?.closed;
    const next = this.#open.get(id);
    if (next === undefined || next === open) return;
    onReopened(next.console.openUrl);
    return this.untilClosed(id, onReopened);
  }

  /** Closes the connections that this process opened. */
  async close(): Promise<void> {
    this.#closing.abort();
    clearInterval(this.#editCheck);
    const open = [...this.#open.values()];
    this.#open.clear();
    await Promise.all(open.map((instance) => instance.close()));
    await this.#options.diagnosis?.close();
    await this.#options.rehearsals?.close();
  }

  async #closeConnection(id: string): Outcome<null> {
    const instance = this.#open.get(id);
    if (instance === undefined) return this.#closeInOtherProcess(id);
    this.#open.delete(id);
    this.#closeSoon(instance);
    return ok(null);
  }

  /** Deferred so that the response is sent first: the request may have come from this console. */
  #closeSoon(instance: RemoteInstance): void {
    setImmediate(() => void instance.close().catch(this.#options.onDefect));
  }

  /** Closes a connection that another Muster process opened. */
  async #closeInOtherProcess(id: string): Outcome<null> {
    const instance = this.#find(id);
    if (instance === undefined || instance.pid === process.pid) return ok(null);
    const closed = await requestClose(instance, id);
    // The other process restarts its console after an edit, so retry if the address has changed.
    return closed.ok || this.#find(id)?.url === instance.url ? closed : this.#closeInOtherProcess(id);
  }

  #find(id: string, instances = readInstances(this.#options.instancesFolder)): Instance | undefined {
    // While a connection is reopened, the previous instance briefly remains listed.
    return instances.findLast(({ connection }) => connection === id);
  }
}

async function requestClose({ url, token }: Instance, id: string): Outcome<null> {
  const limits = { connectTimeoutMs: otherProcessTimeoutMs, commandTimeoutMs: otherProcessTimeoutMs };
  const client = await connectConsole({ url, token, ...limits, revive: restoreMessages });
  if (!client.ok)
    return fail(
      apiFailure('operationFailed', remoteMessages.consoleUnresponsive({ problem: client.error.why })),
    );
  const result = await client.value.command('connection.close', { id });
  client.value.close();
  return result;
}

const accessOf = ({ servers, login, tls, ssh }: ConnectionSettings) => ({
  servers,
  login,
  tls,
  ssh: ssh || '',
});

/** The hosts are read from the saved connection whenever they are needed. */
const settingsInUse = (settings: ConnectionSettings) => {
  const { name, environment, protection, adminPorts, savesUndo } = settings;
  const optional = { adminPorts: adminPorts || '', savesUndo: savesUndo !== false };
  return { ...accessOf(settings), name, environment, protection, ...optional };
};

/** A login, a tunnel or a TLS file that has failed may work at another attempt. */
function isCurrent(open: OpenConnection | undefined, secrets: ConnectionSecrets): boolean {
  if (open === undefined) return false;
  const { login, tls, ssh } = open.connection;
  const isPlain = login === null && tls === null && !ssh;
  return isPlain || (open.hasSession() && isDeepStrictEqual(open.secrets, secrets));
}

function addressOf(instance: Instance | undefined): string | null {
  return instance === undefined ? null : `${instance.url}#token=${instance.token}`;
}

async function testConnection({
  connection,
  ...secrets
}: CommandInput<'connection.try'>): Outcome<CommandOutput<'connection.try'>> {
  const target = await openTarget(connection, secrets);
  if (!target.ok) return target;
  const ensemble = new RemoteEnsemble({ ...connection, id: '' }, target.value);
  try {
    return ok(await ensemble.test());
  } finally {
    await ensemble.close();
    await target.value.tunnel?.close();
  }
}
