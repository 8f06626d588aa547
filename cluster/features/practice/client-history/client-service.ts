/** Records what every client of a local ensemble experiences, and finds the sessions that have expired. */

import type { CommandOutput } from '../../../api/commands.ts';
import type { EnsembleView } from '../../../api/ensemble/ensemble.ts';
import { isEnsembleServing } from '../../../api/findings/findings.ts';
import { type LogEntryView, logFilter, logSearchResultsMax } from '../../../api/history/log.ts';
import type { EndedSession, MemberClients } from '../../../api/history/observed-sessions.ts';
import type { SessionList } from '../../../api/tree/sessions.ts';
import type { TrafficReport } from '../../../engine/observation/traffic-report.ts';
import { AcknowledgedWrites } from './acknowledged-writes.ts';
import { ApplicationRecovery, type RecoveryListener } from './application-recovery.ts';
import { ClientLanes } from './client-lanes.ts';
import type { ClientSource } from './client-source.ts';
import {
  type HoldingsListener,
  type Interruption,
  type ObservedSession,
  SessionHistory,
} from './session-history.ts';
import { endText } from './session-text.ts';

/** An idle member reports more often than this. */
const silentMs = 1_000;
const checkPeriodMs = 400;
const searchPagesMax = 40;
const namedPerMemberMax = 8;

interface ClientListener extends RecoveryListener {
  interrupted(interruption: Interruption): void;
  expired(sessions: readonly ObservedSession[]): void;
}

export const isListed = ({ role }: ObservedSession): boolean => role !== 'console';

export class ClientService {
  readonly writes = new AcknowledgedWrites();
  readonly lanes = new ClientLanes();
  readonly sessions: SessionHistory;
  readonly recovery: ApplicationRecovery;
  readonly #source: ClientSource;
  readonly #listener: ClientListener;
  #view: EnsembleView | null = null;
  #checkDueMs = 0;
  #isChecking = false;

  constructor(source: ClientSource, listener: ClientListener) {
    this.#source = source;
    this.#listener = listener;
    this.recovery = new ApplicationRecovery(source, () => this.sessions, listener);
    this.sessions = new SessionHistory({
      holdings: this.#holdingsListener(),
      silentSinceMs: (member) => this.#silentSinceMs(member),
      linksCutAtMs: (member) =>
        source
          .activeFaults()
          .find(
            ({ request: { fault }, members }) =>
              fault.kind === 'clientLinks' && fault.how === 'cut' && members.includes(member),
          )?.injectedAtMs ?? null,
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
  }

  check(path: string): CommandOutput<'explanation.check'> {
    const isApplication = (id: string) => this.sessions.identify(id).role === 'application';
    return this.recovery.check(path, () => this.writes.has(path, isApplication));
  }

  /** The clients of each member, the applications first. A disconnected client stays with its last member. */
  byMember(): readonly MemberClients[] {
    const rank = ({ role }: ObservedSession) => Number(role !== 'application');
    const listed = this.sessions.live.filter(isListed).sort((a, b) => rank(a) - rank(b));
    return [...new Set(listed.map(({ member }) => member))].map((member) => {
      const isSilent = this.#silentSinceMs(member) !== null;
      const clients = listed
        .filter((session) => session.member === member)
        .map(({ id, name, role, unserved }) => ({
          session: id,
          name,
          role,
          isServed: unserved === null && !isSilent,
        }));
      const unserved = clients.filter(({ isServed }) => !isServed).length;
      return { member, total: clients.length, unserved, clients: clients.slice(0, namedPerMemberMax) };
    });
  }

  withWrites(list: SessionList): SessionList {
    const sessions = list.sessions.map((session) => {
      const writes = this.sessions.get(session.id)?.writes;
      return writes === undefined ? session : { ...session, writes };
    });
    return { ...list, sessions };
  }

  /** Adds the name of its client to each log entry whose session was observed. */
  withClients<Page extends { readonly entries: readonly LogEntryView[] }>(page: Page): Page {
    const entries = page.entries.map((entry) => {
      const client = this.sessions.get(entry.session ?? '')?.name;
      return client === undefined ? entry : { ...entry, client };
    });
    return { ...page, entries };
  }

  ended(count: number): { readonly total: number; readonly sessions: readonly EndedSession[] } {
    const rank = ({ end, role }: ObservedSession) =>
      2 * Number(end?.kind === 'closed') + Number(role !== 'application');
    const all = this.sessions
      .ended(this.#source.nowMs())
      .filter(isListed)
      .sort((a, b) => rank(a) - rank(b));
    const sessions = all
      .slice(0, count)
      .flatMap(({ id, name, role, member, end }) =>
        end === null ? [] : { session: id, name, role, member, end, text: endText(end) },
      );
    return { total: all.length, sessions };
  }

  /** Call after each change of the ensemble's view. The leader is asked only while a session is without service. */
  update(view: EnsembleView): void {
    this.#view = view;
    this.recovery.update(view);
    this.lanes.locks.flush();
    const { leader, members } = view;
    const nowMs = this.#source.nowMs();
    if (this.#isChecking || nowMs < this.#checkDueMs || leader === null || !isEnsembleServing(view)) return;
    const silent = members.filter(({ id }) => this.#silentSinceMs(id) !== null).map(({ id }) => id);
    const suspects = this.sessions.live.filter(
      ({ unserved, member }) => unserved !== null || silent.includes(member),
    );
    if (suspects.length === 0) return;
    this.#isChecking = true;
    this.#checkDueMs = nowMs + checkPeriodMs;
    this.#source.run(() =>
      this.#findEnded(leader, suspects).finally(() => {
        this.#isChecking = false;
      }),
    );
  }

  /** A query that fails is repeated at a later update, because the sessions are still without service then. */
  async #findEnded(leader: number, suspects: readonly ObservedSession[]): Promise<void> {
    const only = suspects.map(({ id }) => id);
    const commit = this.#view?.members.find(({ id }) => id === leader)?.report?.commit ?? 0;
    const listed = await this.#source.query(leader, {
      kind: 'listSessions',
      after: null,
      count: only.length,
      only,
    });
    // A leader that has not applied its whole log yet does not know all sessions.
    if (!listed.ok || !listed.value.result.leads || listed.value.result.applied < commit) return;
    const existing = new Set<string>();
    for (const { id, namingPaths } of listed.value.result.sessions) {
      existing.add(id);
      const session = this.sessions.get(id);
      // The leader also knows the znodes whose creation was never acknowledged.
      if (session?.end === null && session.connection.closedAtMs !== null)
        for (const path of namingPaths)
          this.sessions.ephemerals.add({
            session: id,
            path,
            atMs: this.#source.nowMs(),
            isAcknowledged: false,
          });
    }
    const gone = suspects.filter(({ id }) => !existing.has(id));
    const times = await this.#expiryTimes(leader, gone);
    if (times === null) return;
    const nowMs = this.#source.nowMs();
    const ends = gone.flatMap((session) => {
      const atMs = times.get(session.id);
      // Without an entry in the log, an open connection is evidence that the session exists elsewhere.
      if (atMs === undefined && session.connection.closedAtMs === null) return [];
      const kind = atMs === undefined ? 'invalidated' : 'expired';
      return { session, kind, atMs: Math.min(atMs ?? nowMs, nowMs) } as const;
    });
    this.#report(this.sessions.end(ends).filter(isListed));
  }

  #report(expired: readonly ObservedSession[]): void {
    if (expired.length === 0) return;
    this.recovery.markDisturbed();
    this.#listener.expired(expired);
    // The workload reports the expiry of its own sessions.
    const [first, ...others] = expired.filter(({ role }) => role !== 'workload');
    if (first === undefined) return;
    const facts = { sessions: others.length + 1, client: first.name };
    this.#source.event({ kind: 'sessionsExpired', level: 'warn', member: null, facts });
  }

  /** Reads the times from the leader's log, and corrects them for its clock. Returns null if the log is unreadable. */
  async #expiryTimes(
    member: number,
    sessions: readonly ObservedSession[],
  ): Promise<ReadonlyMap<string, number> | null> {
    const { report, reportedAtMs } = this.#view?.members.find(({ id }) => id === member) ?? {};
    const offsetMs = report?.wallMs && reportedAtMs ? report.wallMs - reportedAtMs : 0;
    const skewMs = Math.abs(offsetMs) > silentMs ? offsetMs : 0;
    const wanted = new Set(sessions.map(({ id }) => id));
    const times = new Map<string, number>();
    const filter = logFilter.parse({ operations: ['expireSession', 'closeSession'] });
    let from: number | null = null;
    for (let pages = 0; pages < searchPagesMax && wanted.size > 0; pages += 1) {
      const page = await this.#source.storage.searchLog({
        member,
        filter,
        from,
        direction: 'older',
        count: logSearchResultsMax,
        data: false,
      });
      if (!page.ok) return null;
      for (const { session, timeMs } of page.value.entries)
        if (session !== null && timeMs !== null && wanted.delete(session))
          times.set(session, timeMs - skewMs);
      from = page.value.next;
      if (from === null) break;
    }
    return times;
  }

  /** An embedded member observes its own clients, so nothing is known of them while it does not run. */
  #silentSinceMs(member: number): number | null {
    if (this.#view?.engine === 'zookeeper') return null;
    const reportedAtMs = this.#view?.members.find(({ id }) => id === member)?.reportedAtMs ?? null;
    return reportedAtMs !== null && this.#source.nowMs() - reportedAtMs > silentMs ? reportedAtMs : null;
  }
}
