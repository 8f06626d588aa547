/** A session of a local ensemble, and the client that one or more sessions make up. */

import type { SessionEnd } from '#api/history/observed-sessions.ts';
import type { ClientReference } from '#api/traffic/clients.ts';
import type { ConnectionReport, WaitStart } from '#engine/observation/traffic-report.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { ClientProcess } from '../client-processes/find-owners.ts';
import type { FiredWatches } from './fired-watches.ts';

type Role = ConnectionReport['role'];

export interface ObservedSession {
  readonly id: string;
  readonly role: ConnectionReport['role'];
  /** The client as which it has begun. */
  readonly client: Client;
  readonly name: DisplayText;
  readonly openedAtMs: number;
  /** The latest connection, and its member. */
  connection: ConnectionReport;
  member: number;
  writes: number;
  /** The paths that the latest connection of an application watches, with their `watchBits`. */
  readonly watched: Map<string, number>;
  /** Null until a watch has fired. */
  fired: FiredWatches | null;
  /** Its program has exited while nothing was wrong, so its expiry is no failure. */
  hasQuit: boolean;
  /** The start of the present time without service. */
  unserved: WaitStart | null;
  /** When a fault has cut the links of the latest connection. The client notices that only after a timeout. */
  cutAtMs: number | null;
  /** It has expired after its client had sent nothing on an open connection, as a suspended process does. */
  isSilent: boolean;
  end: SessionEnd | null;
}

export class Client {
  readonly id: number;
  readonly role: Role;
  process: ClientProcess | null = null;
  /** The name from its own znodes. */
  ownName: { readonly text: DisplayText; readonly isLabel: boolean; readonly atMs: number } | null = null;
  /** It applies while the client has no name of its own. */
  givenName: DisplayText;
  sinceMs: number;
  readonly sessions = new Set<ObservedSession>();
  ended: { readonly count: number; readonly totalMs: number; readonly last: ObservedSession } | null = null;
  /** The client that has taken over its sessions and its requests. A collection stands for unrelated clients. */
  successor: Client | null = null;
  isCollection = false;

  constructor(id: number, start: { readonly role: Role; readonly name: DisplayText; readonly atMs: number }) {
    this.id = id;
    this.role = start.role;
    this.givenName = start.name;
    this.sinceMs = start.atMs;
  }

  get current(): Client {
    return this.successor?.current ?? this;
  }

  get name(): DisplayText {
    if (this.successor?.isCollection === false) return this.successor.name;
    return this.ownName?.text ?? this.givenName;
  }

  rename(text: DisplayText): void {
    if (this.successor?.isCollection === false) this.successor.rename(text);
    else this.ownName = { text, isLabel: true, atMs: this.sinceMs };
  }

  get reference(): ClientReference {
    const { id, name, role, process } = this.current;
    return { id, name, role, process };
  }

  get isConnected(): boolean {
    return [...this.sessions].some(
      ({ connection }) => connection.closedAtMs === null && !connection.isClosing,
    );
  }
}
