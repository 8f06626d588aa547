/** Records what every client of a local ensemble experiences, and finds the sessions that have expired. */

import type { CommandOutput } from '#api/commands.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import type { LogEntryView } from '#api/history/log.ts';
import type { MemberClients } from '#api/history/observed-sessions.ts';
import type { SessionView } from '#api/tree/sessions.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';
import { AcknowledgedWrites } from './acknowledged-writes.ts';
import { ApplicationRecovery, type RecoveryListener } from './application-recovery.ts';
import { ClientDirectory } from './client-directory.ts';
import { ClientLanes } from './client-lanes.ts';
import type { ClientSource } from './client-source.ts';
import { findEndedSessions } from './ended-sessions.ts';
import type { ObservedSession } from './observed-client.ts';
import { RequestLog } from './request-log.ts';
import { type HoldingsListener, type Interruption, SessionHistory } from './session-history.ts';
import { listByMember } from './session-lists.ts';
import { UnobservedSessions } from './unobserved-sessions.ts';

/** An idle member reports more often than this. */
const silentMs = 1_000;
const checkPeriodMs = 400;

interface ClientListener extends RecoveryListener {
  interrupted(interruption: Interruption): void;
  expired(sessions: readonly ObservedSession[]): void;
  /** Whether no failure affected the clients of the member at that time. */
  wasUndisturbed(moment: { readonly member: number; readonly atMs: number }): boolean;
}

export const isListed = ({ role }: ObservedSession): boolean => role !== 'console';

export class ClientService {
  readonly writes = new AcknowledgedWrites();
  readonly lanes = new ClientLanes();
  readonly unobserved = new UnobservedSessions();
  readonly directory: ClientDirectory;
  readonly requests: RequestLog;
  readonly sessions: SessionHistory;
  readonly recovery: ApplicationRecovery;
  /** When the latest recovery, rebuild or restore began. */
  replacedAtMs = 0;
  readonly source: ClientSource;
  readonly #listener: ClientListener;
  #view: EnsembleView | null = null;
  #checkDueMs = 0;
  #isChecking = false;

  constructor(source: ClientSource, listener: ClientListener) {
    this.source = source;
    this.#listener = listener;
    this.recovery = new ApplicationRecovery(source, () => this.sessions, listener);
    this.directory = new ClientDirectory({
      nowMs: source.nowMs,
      lookUp: (session, found) =>
        source.run(async () => {
          const isOpen = () => session.connection.closedAtMs === null;
          found(await source.processes.ownerOf(session.connection.address, isOpen));
        }),
      merged: (client, successor) => this.requests.merge(client, successor),
    });
    this.requests = new RequestLog(
      source,
      ({ session, role }) =>
        (this.sessions.get(session ?? '')?.client ?? this.directory.withoutSession(role)).current,
    );
    this.sessions = new SessionHistory({
      directory: this.directory,
      hasQuit: ({ client, member, connection: { closedAtMs }, cutAtMs }) => {
        const { process } = client.current;
        if (process === null || closedAtMs === null || cutAtMs !== null) return false;
        return (
          source.processes.hasExited(process.pid) && listener.wasUndisturbed({ member, atMs: closedAtMs })
        );
      },
      ended: (session, deleted) => {
        this.requests.sessionEnded(session);
        this.writes.addEnd(deleted);
      },
      holdings: this.#holdingsListener(),
      silentSinceMs: (member) => this.#silentSinceMs(member),
      promotedAtMs: (session, lock) => this.lanes.locks.promotedAtMs(session, lock),
      connected: (session) => {
        if (isListed(session)) this.lanes.connected(session);
      },
      interrupted: (interruption) => {
        this.lanes.interrupted(interruption);
        if (interruption.move !== null && interruption.session.role === 'application')
          this.recovery.markDisturbed();
        if (isListed(interruption.session)) listener.interrupted(interruption);
      },
    });
  }

  #holdingsListener(): HoldingsListener {
    const { missing } = this.recovery;
    const { lanes } = this;
    return {
      created(znode) {
        missing.created(znode);
        lanes.locks.set(znode.path, znode.session, znode.atMs);
      },
      deleted(path, atMs) {
        missing.deleted(path);
        lanes.locks.set(path, null, atMs);
      },
      watched: (session, path) => missing.watched(session, path),
      reconnected: (interruption) => missing.reconnected(interruption),
      ended(sessions) {
        missing.ended(sessions);
        lanes.ended(sessions);
      },
    };
  }

  add(report: TrafficReport): void {
    this.writes.add(report);
    this.sessions.add(report);
    this.requests.add(report);
  }

  memberExited(member: number, atMs: number): void {
    // The proxy of a ZooKeeper server outlives it.
    if (this.#view?.engine !== 'zookeeper') this.sessions.confirmAll(member);
    const connected = this.sessions.live.filter(
      (it) => it.member === member && it.connection.closedAtMs === null,
    );
    this.requests.memberExited(member, { atMs, connected });
    this.writes.memberExited(member);
    this.sessions.memberExited(member, atMs);
  }

  check(path: string): CommandOutput<'account.check'> {
    const isApplication = (id: string) => this.sessions.identify(id).role === 'application';
    return this.recovery.check(path, () => this.writes.has(path, isApplication));
  }

  byMember(): readonly MemberClients[] {
    return listByMember(
      this.sessions.live.filter(isListed),
      (member) => this.#silentSinceMs(member) !== null,
    );
  }

  /** Gives each observed session the name of its client, in place of one that changes with its znodes. */
  withClient(view: SessionView): SessionView {
    const session = this.sessions.get(view.id);
    if (session === undefined) return view;
    const { name, writes, client } = session;
    return { ...view, name, writes, owner: client.reference };
  }

  /** Adds the name of its client to each log entry whose session was observed. */
  withClients<Page extends { readonly entries: readonly LogEntryView[] }>(page: Page): Page {
    const entries = page.entries.map((entry) => {
      const client = this.sessions.get(entry.session ?? '')?.name;
      return client === undefined ? entry : { ...entry, client };
    });
    return { ...page, entries };
  }

  /** Call after each change of the ensemble's view. The leader is asked only while a session is without service. */
  update(view: EnsembleView): void {
    this.#view = view;
    this.unobserved.update(view, this.sessions.liveCount);
    this.requests.update(view, this.unobserved.count);
    this.recovery.update(view);
    this.lanes.locks.flush();
    const { leader, members } = view;
    const nowMs = this.source.nowMs();
    if (this.#isChecking || nowMs < this.#checkDueMs || leader === null || !isEnsembleServing(view)) return;
    const silent = members.filter(({ id }) => this.#silentSinceMs(id) !== null).map(({ id }) => id);
    const suspects = this.sessions.live.filter(
      ({ unserved, member }) => unserved !== null || silent.includes(member),
    );
    if (suspects.length === 0) return;
    this.#isChecking = true;
    this.#checkDueMs = nowMs + checkPeriodMs;
    this.source.run(async () => {
      try {
        const context = {
          source: this.source,
          history: this.sessions,
          view,
          leader,
          replacedAtMs: this.replacedAtMs,
        };
        this.#report((await findEndedSessions(context, suspects)).filter(isListed));
      } finally {
        this.#isChecking = false;
      }
    });
  }

  #report(expired: readonly ObservedSession[]): void {
    if (expired.length === 0) return;
    this.recovery.markDisturbed();
    this.#listener.expired(expired);
    // The workload reports the expiry of its own sessions.
    const [first, ...others] = expired.filter(({ role }) => role !== 'workload');
    if (first === undefined) return;
    const facts = { sessions: others.length + 1, client: first.name };
    this.source.event({ kind: 'sessionsExpired', level: 'warn', member: null, facts });
  }

  /** An embedded member observes its own clients, so nothing is known of them while it does not run. */
  #silentSinceMs(member: number): number | null {
    if (this.#view?.engine === 'zookeeper') return null;
    const reportedAtMs = this.#view?.members.find(({ id }) => id === member)?.reportedAtMs ?? null;
    return reportedAtMs !== null && this.source.nowMs() - reportedAtMs > silentMs ? reportedAtMs : null;
  }
}
