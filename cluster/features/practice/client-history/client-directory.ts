/**
 * Gives each client one identity and one name. A session begins as a client of its own. It is merged into an earlier
 * client once its process and its name show that it continues that one.
 */

import { hexId } from '#base/ids.ts';
import { withoutIds } from '#base/path-pattern.ts';
import { take } from '#base/take.ts';
import type { DisplayText } from '#i18n/message.ts';
import { accountMessages } from '#i18n/messages/account.en.ts';
import { requestsMessages as messages } from '#i18n/messages/requests.en.ts';
import type { ClientProcess } from '../client-processes/find-owners.ts';
import type { ObservedSession } from './observed-client.ts';
import { Client } from './observed-client.ts';

type Role = ObservedSession['role'];

const endedClientsMax = 1_000;
/** A new session is compared with this many of the latest clients of its process. */
const siblingsMax = 200;
/** A session that its client closes within this time is short. */
const shortSessionMs = 2_000;
/** For this long, the identifier in a lock replaces a name that comes from a registration. */
const namingMs = 2_000;

interface DirectoryHost {
  nowMs(): number;
  /** Finds the process of a new session, if the system tells it. */
  lookUp(session: ObservedSession, found: (process: ClientProcess | null) => void): void;
  merged(client: Client, successor: Client): void;
}

export class ClientDirectory {
  readonly #host: DirectoryHost;
  readonly #clients = new Set<Client>();
  /** Those without a session, in the order in which they have lost it. */
  readonly #ended = new Set<Client>();
  readonly #byProcess = new Map<string, { count: number; readonly clients: Set<Client> }>();
  readonly #collections = new Map<string, Client>();
  #lastId = 0;

  constructor(host: DirectoryHost) {
    this.#host = host;
  }

  get all(): Iterable<Client> {
    return this.#clients;
  }

  /** The client of a new session. Call `opened` once the session refers to it. */
  create(role: Role, session: string, atMs: number): Client {
    return this.#add({ role, name: accountMessages[role]({ id: hexId(session) }), atMs });
  }

  opened(session: ObservedSession): void {
    const { client, role } = session;
    client.sessions.add(session);
    if (role !== 'application') return;
    this.#host.lookUp(session, (process) => {
      if (process !== null && client.successor === null) this.#identify(client, process);
    });
  }

  /** The session's znodes give it this name. A client keeps the first name that it gets. */
  named(session: ObservedSession, name: { readonly text: DisplayText; readonly isLabel: boolean }): void {
    const atMs = this.#host.nowMs();
    const client = session.client.current;
    const { ownName } = client;
    const isFirst = session.client.ownName === null;
    if (!isFirst) {
      const isBetter = name.isLabel && !ownName?.isLabel && atMs - (ownName?.atMs ?? 0) < namingMs;
      if (!isBetter) return;
    }
    session.client.ownName = { ...name, atMs };
    if (client === session.client) this.#continueByName(client);
    else if (ownName === null || !isFirst) client.ownName = session.client.ownName;
    else if (ownName.isLabel === name.isLabel && !isSameName(ownName.text, name.text))
      this.#separate(session, client);
  }

  ended(session: ObservedSession): void {
    const client = session.client.current;
    client.sessions.delete(session);
    const lifetimeMs = Math.max(0, (session.end?.atMs ?? 0) - session.openedAtMs);
    addEnded(client, { count: 1, totalMs: lifetimeMs, last: session });
    this.#settle(client);
  }

  /** The client of requests whose session is not known. */
  withoutSession(role: Role): Client {
    return role === 'application' ? this.#collection(role, messages.withoutSession) : this.#endedOf(role);
  }

  #add(start: ConstructorParameters<typeof Client>[1]): Client {
    this.#lastId += 1;
    const client = new Client(this.#lastId, start);
    this.#clients.add(client);
    return client;
  }

  #siblingsOf({ process }: Client) {
    const key = `${process?.pid} ${process?.program}`;
    const siblings = this.#byProcess.get(key) ?? { count: 0, clients: new Set<Client>() };
    this.#byProcess.set(key, siblings);
    return { key, siblings };
  }

  #identify(client: Client, process: ClientProcess): void {
    client.process = process;
    if (this.#continueByName(client)) return;
    const { siblings } = this.#siblingsOf(client);
    // A client that has got its name is not the continuation of one with another name.
    const earlier = [...siblings.clients].filter(
      (other) =>
        !other.isConnected &&
        (client.ownName === null || other.ownName === null) &&
        lastHeardMs(other) <= client.sinceMs,
    );
    const closed = earlier.find(
      ({ ownName, sessions }) => ownName === null && [...sessions].every(isClosing),
    );
    const hasClosed = closed !== undefined && closed.ended?.last.end?.kind !== 'expired';
    const predecessor = earlier.length === 1 ? earlier[0] : hasClosed ? closed : undefined;
    if (predecessor === undefined) this.#register(client);
    else this.#merge(client, predecessor);
  }

  #register(client: Client): void {
    const { siblings } = this.#siblingsOf(client);
    siblings.clients.add(client);
    if (siblings.clients.size > siblingsMax)
      for (const oldest of take(siblings.clients, 1)) siblings.clients.delete(oldest);
    siblings.count += 1;
    const facts = { program: client.process?.program ?? '', pid: String(client.process?.pid) };
    client.givenName =
      siblings.count === 1
        ? messages.program(facts)
        : messages.furtherClient({ ...facts, number: String(siblings.count) });
    this.#settle(client);
  }

  #continueByName(client: Client): boolean {
    const { ownName, process } = client;
    if (ownName === null || process === null) return false;
    const predecessor = [...this.#siblingsOf(client).siblings.clients].find(
      (other) =>
        other !== client &&
        other.ownName !== null &&
        !other.isConnected &&
        isSameName(other.ownName.text, ownName.text),
    );
    if (predecessor !== undefined) this.#merge(client, predecessor);
    return predecessor !== undefined;
  }

  /** The session was taken for a continuation of `assumed`, but has given itself another name. */
  #separate(session: ObservedSession, assumed: Client): void {
    const client = session.client;
    client.successor = null;
    assumed.sessions.delete(session);
    client.sessions.add(session);
    this.#clients.add(client);
    this.#settle(assumed);
    if (!this.#continueByName(client)) this.#register(client);
  }

  #merge(client: Client, successor: Client): void {
    client.successor = successor;
    if (!successor.isCollection) successor.ownName ??= client.ownName;
    successor.sinceMs = Math.min(successor.sinceMs, client.sinceMs);
    for (const session of client.sessions) successor.sessions.add(session);
    client.sessions.clear();
    if (client.ended !== null) addEnded(successor, client.ended);
    client.ended = null;
    this.#clients.delete(client);
    this.#ended.delete(client);
    const { key, siblings } = this.#siblingsOf(client);
    siblings.clients.delete(client);
    if (siblings.clients.size === 0) this.#byProcess.delete(key);
    this.#host.merged(client, successor);
    this.#settle(successor);
  }

  /** Files a client by whether it has a session. */
  #settle(client: Client): void {
    this.#ended.delete(client);
    const { role, ended, process, ownName } = client;
    if (client.sessions.size > 0 || client.isCollection) return;
    const isShort = ended?.last.end?.kind === 'closed' && ended.totalMs < shortSessionMs;
    if (role !== 'application' && role !== 'example') this.#merge(client, this.#endedOf(role));
    else if (isShort && role === 'application' && process === null && ownName === null)
      this.#merge(client, this.#collection(role, messages.shortSessions));
    else if (this.#ended.add(client).size > endedClientsMax)
      for (const oldest of take(this.#ended, 1)) this.#merge(oldest, this.#endedOf('application'));
  }

  #endedOf(role: Role): Client {
    const names = {
      workload: messages.endedWorkload,
      load: messages.endedLoad,
      console: messages.endedConsole,
    };
    return this.#collection(
      role,
      role === 'application' || role === 'example' ? messages.earlierClients : names[role],
    );
  }

  #collection(role: Role, name: DisplayText): Client {
    const key = `${role} ${name}`;
    const client = this.#collections.get(key) ?? this.#add({ role, name, atMs: this.#host.nowMs() });
    client.isCollection = true;
    this.#collections.set(key, client);
    return client;
  }
}

const isClosing = ({ connection }: ObservedSession): boolean => connection.isClosing;

/** A registration can contain the id of its session. */
const isSameName = (first: DisplayText, second: DisplayText): boolean =>
  withoutIds(String(first)) === withoutIds(String(second));

/** The client has used a connection until this time or later. */
const lastHeardMs = ({ sessions, ended }: Client): number =>
  Math.max(
    ...[...sessions, ...(ended === null ? [] : [ended.last])].map(
      ({ connection }) => connection.heardAtMs ?? connection.openedAtMs,
    ),
  );

function addEnded(client: Client, added: NonNullable<Client['ended']>): void {
  const { count = 0, totalMs = 0, last = added.last } = client.ended ?? {};
  client.ended = {
    count: count + added.count,
    totalMs: totalMs + added.totalMs,
    last: (last.end?.atMs ?? 0) > (added.last.end?.atMs ?? 0) ? last : added.last,
  };
}
