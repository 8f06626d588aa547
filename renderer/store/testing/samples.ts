/** Test data factories. The defaults describe a healthy ensemble. */

import type { EnsembleView, MemberReport, MemberView } from '#api/ensemble/ensemble.ts';
import { defaultSettings, redactSettings } from '#api/ensemble/settings.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { LogEntryView, LogPage } from '#api/history/log.ts';
import type { RemoteEnsembleView } from '#api/remote/connections.ts';
import type { ZnodeStat, ZnodeValue } from '#api/tree/znode.ts';
import type { WorkloadView } from '#api/workload/workload.ts';
import { encodeBytes, utf8Bytes } from '#renderer/format/bytes.ts';

/** The reference wall-clock time for all samples, in milliseconds. */
export const noon = 1_800_000_000_000;

export function sampleReport(overrides: Partial<MemberReport> = {}): MemberReport {
  return {
    role: 'follower',
    term: 3,
    leader: 2,
    votedFor: 2,
    first: 1,
    last: 120,
    persisted: 120,
    commit: 118,
    applied: 118,
    zxid: '12884901998',
    digest: 'abc',
    serving: true,
    followers: [],
    links: [1, 2, 3, 4, 5].map((id) => ({ id, heardMsAgo: 20, roundTripMs: 0.4, losses: 0 })),
    connections: 2,
    sessions: 4,
    znodes: 12,
    ephemerals: 2,
    parents: 1,
    watches: 1,
    outstanding: 0,
    received: 900,
    sent: 900,
    receivedBytes: 0,
    sentBytes: 0,
    unanswered: 0,
    fsyncP99Ms: 0.42,
    fsyncTypicalMs: 0.42,
    fsyncs: 20,
    latencyP99Ms: null,
    readTimes: null,
    writeTimes: null,
    requestsPerSecond: 0,
    busiest: [],
    clientsAway: false,
    sessionsExpired: 0,
    knocks: [],
    wallMs: noon,
    latencyMs: { min: 0, average: 1, max: 9 },
    memoryBytes: 60 * 1024 * 1024,
    cpuMs: 0,
    tlsPort: null,
    adminPort: null,
    loopLagMs: 1,
    uptimeMs: 754_000,
    incarnation: 'a1b2c3',
    life: 1,
    membership: {
      voters: [1, 2, 3].map((id) => ({ id, incarnation: `a1b2c${id}` })),
      outgoing: [],
      learners: [],
      removed: [],
    },
    membershipIndex: 1,
    transferTo: null,
    repairing: false,
    fenced: null,
    disk: { kind: 'ok' },
    snapshots: [],
    logBytes: 4_096,
    checkpoint: null,
    ...overrides,
  };
}

export function sampleMember(id: number, overrides: Partial<MemberView> = {}): MemberView {
  return {
    id,
    clientPort: 2180 + id,
    peerPort: 2280 + id,
    adminPort: 0,
    dataFolder: `/data/${id}`,
    logFile: `/data/${id}/member.log`,
    membership: 'voter',
    process: { kind: 'up', pid: 4_700 + id },
    blocked: { to: [], from: [] },
    report: sampleReport(id === 2 ? { role: 'leader' } : {}),
    reportedAtMs: noon,
    ...overrides,
  };
}

export function sampleEnsemble(overrides: Partial<EnsembleView> = {}): EnsembleView {
  const members = overrides.members ?? [1, 2, 3].map((id) => sampleMember(id));
  const total = members.length;
  return {
    name: 'orders',
    engine: 'raft',
    connect: members.map(({ clientPort }) => `127.0.0.1:${clientPort}`).join(),
    leader: 2,
    term: 3,
    health: {
      level: 'healthy',
      working: total,
      total,
      tolerance: Math.floor((total - 1) / 2),
      sinceMs: noon - 60_000,
      reasons: [],
    },
    settings: redactSettings(defaultSettings),
    members,
    change: null,
    autopilot: { policies: [], needsPerson: [] },
    ...overrides,
  };
}

export function sampleEntry(index: number, overrides: Partial<LogEntryView> = {}): LogEntryView {
  const term = index < 40 ? 1 : index < 90 ? 2 : 3;
  const startsTerm = index === 1 || index === 40 || index === 90;
  return {
    index,
    term,
    kind: startsTerm ? 'noop' : 'command',
    operation: startsTerm ? 'noop' : index % 3 === 0 ? 'setData' : 'create',
    session: startsTerm ? null : '4294967297',
    path: startsTerm ? null : `/orders/item-${index}`,
    parts: null,
    zxid: startsTerm ? null : String(term * 2 ** 32 + index),
    sizeBytes: 96,
    membership: null,
    timeMs: startsTerm ? null : noon - 1_000 * (200 - index),
    mode: startsTerm || index % 3 === 0 ? null : 'persistent',
    version: null,
    origin: startsTerm ? null : 1,
    result: { kind: 'done' },
    ...overrides,
  };
}

export function samplePage(member: number, overrides: Partial<LogPage> = {}): LogPage {
  const first = overrides.first ?? 1;
  const last = overrides.last ?? 120;
  const entries = Array.from({ length: last - first + 1 }, (_, at) => sampleEntry(first + at));
  return { member, first, last, commit: 118, applied: 118, entries, ...overrides };
}

export function sampleEvent(sequence: number, overrides: Partial<EnsembleEvent> = {}): EnsembleEvent {
  return {
    sequence,
    atMs: noon + sequence,
    level: 'info',
    kind: 'memberStarted',
    member: 1,
    facts: { pid: 4_701 },
    ...overrides,
  };
}

export function sampleStat(overrides: Partial<ZnodeStat> = {}): ZnodeStat {
  return {
    czxid: '8589934593',
    mzxid: '8589934593',
    pzxid: '8589934593',
    ctimeMs: noon,
    mtimeMs: noon,
    version: 0,
    cversion: 0,
    aversion: 0,
    ephemeralOwner: '0',
    dataLength: 0,
    numChildren: 0,
    ...overrides,
  };
}

export function sampleZnode(path: string, text: string, overrides: Partial<ZnodeStat> = {}): ZnodeValue {
  const data = encodeBytes(utf8Bytes(text));
  return { path, data, stat: sampleStat({ dataLength: data.length, ...overrides }) };
}

export const idleWorkload: WorkloadView = {
  state: 'off',
  problem: null,
  request: null,
  seconds: [],
  totals: { acknowledged: 0, unknown: 0, refused: 0, failed: 0, reads: 0 },
  servers: null,
  historyFile: null,
};

/** A remote production ensemble with two servers, one of them unreachable. */
export function sampleRemote(overrides: Partial<RemoteEnsembleView> = {}): RemoteEnsembleView {
  return {
    connection: {
      id: 'c1',
      name: 'orders',
      servers: 'zk1:2181,zk2:2181/orders',
      environment: 'production',
      protection: 'readOnly',
      tls: null,
      login: null,
    },
    protection: 'readOnly',
    session: { kind: 'connected', server: 'zk1:2181', isReadOnly: false },
    hasRoot: true,
    health: { level: 'degraded', working: 2, total: 3, tolerance: 0, sinceMs: noon },
    findings: [],
    servers: [
      {
        number: 1,
        address: 'zk1:2181',
        atMs: noon,
        sinceMs: noon,
        isObserver: false,
        lastKnown: null,
        state: {
          kind: 'answered',
          tookMs: 2,
          version: '3.8.0',
          mode: 'leader',
          zxid: '0x10000000c',
          latencyMs: { min: 0, average: 1.5, max: 9 },
          connections: 7,
          outstanding: 0,
          znodes: 14,
          product: 'zookeeper',
          perSecond: 12.4,
          more: null,
        },
      },
      {
        number: 2,
        address: 'zk2:2181',
        atMs: noon,
        sinceMs: noon,
        isObserver: false,
        lastKnown: null,
        state: { kind: 'unreachable', problem: 'refused', words: 'connect ECONNREFUSED' },
      },
    ],
    ...overrides,
  };
}
