/** An explanation service on a scripted ensemble. */

import type { CommandInput } from '#api/commands.ts';
import type { EngineName } from '#api/engine/engines.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { type Fault, type FaultRecord, faultRequest } from '#api/faults/faults.ts';
import type { HealthReason } from '#api/findings/health.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { epochZxids } from '#api/history/log-ranges.ts';
import { lanes, type TimeRange } from '#api/history/timeline.ts';
import { FakeSupervisor } from '#app/testing/fake-supervisor.ts';
import { ok } from '#base/result.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';
import {
  crashedWith,
  follows,
  type SampleMember,
  sampleMembers,
} from '#control/supervisor/testing/sample-ensemble.ts';
import type { ConnectionReport, TrafficReport } from '#engine/observation/traffic-report.ts';
import { WriteRecorder, writeKinds } from '#engine/observation/write-records.ts';
import { encodePacket } from '#engine/store/wire/packet.ts';
import { idleView } from '#features/shared/workload/workload-service.ts';
import type { FaultEnding } from '../../faults/fault-lifecycle.ts';
import { AccountService } from '../account-service.ts';
import type { AccountSource } from '../account-source.ts';

const startMs = 100_000;

export const down = crashedWith();
export const ledIn = (term: number): SampleMember => ({
  report: { role: 'leader', term, zxid: String(term * epochZxids) },
});

/** An ensemble of three that member 1 leads in term 2, with a clock that the test advances. */
export class Scene {
  nowMs = startMs;
  view = new FakeSupervisor().view();
  /** The last transaction of term 2 in the history of term 3. Null if the logs do not show it. */
  keptCounter: number | null = 1_000;
  readonly emitted: NewEvent[] = [];
  /** The process at each client address. */
  readonly owners = new Map<string, { readonly pid: number; readonly program: string }>();
  readonly exitedPids: number[] = [];
  suspendedPid = 0;
  expiryZxid: string | null = null;
  faultId = 'f1';
  isTimingOut = false;
  isVolumeFull = false;
  injecting: readonly FaultRecord[] = [];
  logLines: readonly (readonly [member: number, text: string])[] = [];
  activeFaults: readonly FaultRecord[] = [];
  /** The znodes on the leader, with the session that owns each, or 0. */
  readonly znodes = new Map<string, number>();
  readonly #expiries = new Map<string, number>();
  readonly #invalidated = new Set<string>();
  readonly #tasks: Promise<void>[] = [];
  workload = idleView;
  readonly service: AccountService;

  readonly #source: Omit<AccountSource, 'isDrill'> = {
    nowMs: () => this.nowMs,
    monotonicMs: () => this.nowMs,
    processes: {
      ownerOf: async (address) => this.owners.get(address) ?? null,
      hasExited: (pid) => this.exitedPids.includes(pid),
    },
    view: () => this.view,
    event: (event) => this.emitted.push(event),
    run: (task) => this.#tasks.push(task()),
    isTimingOut: () => this.isTimingOut,
    isVolumeFull: () => this.isVolumeFull,
    workload: () => this.workload,
    activeFaults: () => this.activeFaults,
    exist: async (paths) => ok(paths.map((path) => this.znodes.has(path))),
    hasEarlierData: () => false,
    backups: async () => [],
    hasPastZnode: async () => true,
    query: async (_member, query) => {
      const ids = (query as { only?: string[] }).only ?? [];
      const sessions = ids
        .filter((id) => !this.#expiries.has(id) && !this.#invalidated.has(id))
        .map((id) => ({
          id,
          namingPaths: [...this.znodes.keys()].filter((path) => String(this.znodes.get(path)) === id),
        }));
      return ok({ member: 1, result: { leads: true, applied: 1_000_000, sessions } as never });
    },
    storage: {
      findInLog: async () => ok({ member: 1, index: this.keptCounter === null ? null : 50 }),
      readLog: async () =>
        ok({ entries: [{ index: 49, zxid: String(2 * epochZxids + (this.keptCounter ?? 0)) }] } as never),
      searchLog: async () =>
        ok({
          next: null,
          entries: [...this.#expiries].map(([session, timeMs]) => ({
            session,
            timeMs,
            zxid: this.expiryZxid,
          })),
        } as never),
    },
    isSuspended: (pid) => pid === this.suspendedPid,
    injecting: () => this.injecting,
    readLogs: async () => {
      const entries = this.logLines.map(([member, text], i) => ({
        id: `${i}`,
        member,
        at: 100_001 + i,
        level: 'info' as const,
        text,
      }));
      return ok({ entries, older: {}, newer: {}, hasMore: false, members: [1, 2, 3] });
    },
  };

  constructor(engine: EngineName = 'raft', { isDrill = false } = {}) {
    this.service = new AccountService({ ...this.#source, isDrill });
    if (isDrill) this.service.clear();
    this.view = { ...this.view, engine, term: 2 };
    this.set([ledIn(2), follows, follows], 'healthy');
    this.event('leaderElected', 1, { term: 2 });
  }

  set(
    members: readonly SampleMember[],
    level: EnsembleView['health']['level'],
    findings: readonly HealthReason[] = [],
  ): this {
    const views = sampleMembers(members, this.nowMs);
    const leader = views.find(({ report }) => report?.role === 'leader')?.id ?? null;
    const total = views.filter(({ membership }) => membership === 'voter').length;
    const reasons = findings.map((finding) => ({ ...finding, sinceMs: this.nowMs }));
    this.view = {
      ...this.view,
      members: views,
      leader,
      health: { ...this.view.health, level, total, reasons },
    };
    return this;
  }

  event(kind: EnsembleEvent['kind'], member: number, facts: EnsembleEvent['facts'] = {}, more = {}): this {
    this.service.addEvent({ sequence: 0, atMs: this.nowMs, level: 'info', kind, member, facts, ...more });
    this.service.update();
    return this;
  }

  fault(fault: Fault, member: number, state: 'active' | 'healed' = 'active', ending?: FaultEnding): this {
    const request = faultRequest.parse({ fault, target: `${member}` });
    const times = { injectedAtMs: this.nowMs, endsAtMs: null, healedAtMs: null };
    this.service.faultChanged(
      { id: this.faultId, request, members: [member], state, done: [], undo: [], ...times },
      ending,
    );
    return this;
  }

  wait(ms: number): this {
    this.nowMs += ms;
    return this;
  }

  /** Lets whole seconds pass, in each of which the members that are not suspended report. */
  run(count: number): this {
    for (let done = 0; done < count; done += 1) {
      this.wait(1_000);
      const members = this.view.members.map((member) =>
        member.report === null || ('pid' in member.process && member.process.pid === this.suspendedPid)
          ? member
          : { ...member, reportedAtMs: this.nowMs, report: { ...member.report, wallMs: this.nowMs } },
      );
      this.view = { ...this.view, members };
      this.service.update();
    }
    return this;
  }

  /** Lets enough seconds pass for every read of the logs, and for its repetitions. */
  async settle(): Promise<void> {
    for (let round = 0; round < 7; round += 1) {
      await Promise.all(this.#tasks.splice(0));
      this.run(1);
    }
  }

  traffic(report: Partial<TrafficReport>): this {
    this.service.addTraffic({
      member: 1,
      atMs: this.nowMs,
      connections: [],
      writes: new Uint8Array(),
      logChanges: [],
      isBatching: false,
      ...report,
    });
    return this;
  }

  client(
    session: number,
    member: number,
    { isUnconfirmed = false, ...state }: Partial<ConnectionReport> & { isUnconfirmed?: boolean } = {},
  ): this {
    const idle = {
      waiting: null,
      waited: null,
      writes: 0,
      watches: { count: 0, paths: [] },
      watchChanges: [],
      lostReply: null,
    };
    const open = {
      address: 'client',
      password: new Uint8Array(),
      label: null,
      openedAtMs: 0,
      timeoutMs: 6_000,
      closedAtMs: null,
      cutAtMs: null,
      isClosing: false,
    };
    const reports = [{ session: String(session), role: 'application' as const, ...open, ...idle, ...state }];
    return this.traffic({ member, ...(isUnconfirmed ? { unconfirmed: reports } : { connections: reports }) });
  }

  /** Acknowledges writes. */
  write(
    writes: readonly { session: number; counter: number; path: string; kind?: keyof typeof writeKinds }[],
    { term = 2, member = 1, ...report }: { readonly term?: number } & Partial<TrafficReport> = {},
  ): this {
    const recorder = new WriteRecorder();
    for (const { session, counter, path, kind = 'create' } of writes) {
      if (kind === 'delete') this.znodes.delete(path);
      else this.znodes.set(path, kind === 'createEphemeral' ? session : 0);
      const bytes = encodePacket((writer) => {
        writer.writeInt64(term * epochZxids + counter);
        writer.writeInt64(session);
        writer.writeString(path);
      });
      recorder.add(writeKinds[kind], {
        zxid: { bytes, at: 4 },
        session: { bytes, at: 12 },
        path: { bytes, at: 20 },
      });
    }
    return this.traffic({ member, writes: recorder.take(), ...report });
  }

  expire(sessions: readonly number[]): Promise<void> {
    for (const session of sessions) this.#expiries.set(String(session), this.nowMs);
    for (const [path, owner] of this.znodes) if (sessions.includes(owner)) this.znodes.delete(path);
    return this.settle();
  }

  /** The session is gone, and the log has no entry for that. */
  invalidate(session: number): Promise<void> {
    this.#invalidated.add(String(session));
    return this.settle();
  }

  get account() {
    return this.service.list().at(-1)?.account;
  }

  /** The times are relative to the start of the scene. */
  lanes(input: Partial<CommandInput<'lanes.read'>> = {}) {
    const read = this.service.lanes.read({ failure: null, fromMs: null, toMs: null, clients: 4, ...input });
    if (!read.ok) throw new Error(String(read.error.what));
    const { writes, members, clients, marks } = lanes.parse(read.value);
    const line = <Span extends TimeRange>(
      spans: readonly Span[],
      words: (span: Span) => readonly unknown[],
    ) =>
      spans
        .map((span) => [span.fromMs - startMs, ...words(span).filter((word) => word !== null)].join(' '))
        .join(', ');
    return {
      writes: line(writes, ({ state }) => [state]),
      members: members.map(({ spans }) =>
        line(spans, ({ state, term, condition }) => [state, term, condition]),
      ),
      clients: clients.map(
        ({ name, spans }) =>
          `${name}: ${line(spans, ({ state, count, member, lock }) => [state, count > 1 ? `x${count}` : member, lock && (lock.isHeld ? 'holds' : 'queued')])}`,
      ),
      marks: marks.map(({ atMs, label }) => `${atMs - startMs} ${label}`),
    };
  }

  killLeader(): this {
    this.set([down, follows, follows], 'noQuorum').event('memberKilled', 1).event('leaderLost', 1);
    return this.wait(93)
      .set([down, ledIn(3), follows], 'degraded')
      .event('leaderElected', 2, { term: 3 });
  }

  get texts(): readonly (readonly string[])[] {
    return this.service
      .list()
      .map(({ account: { summary } }) => [summary.headline, summary.service, summary.clients].map(String));
  }
}
