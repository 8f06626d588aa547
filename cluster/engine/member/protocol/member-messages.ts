/**
 * The IPC protocol between the supervisor and a member, validated on both sides. The configuration is sent in
 * a message so that the secret does not appear in the process list.
 *
 *   new:      configure ──► created ──► proceed ──► ready ──► report, event …
 *   existing: configure ──► starting … ──► ready ──► report, event …
 */

import { z } from 'zod';
import { displayText } from '#api/display-text.ts';
import { embeddedEngineName } from '#api/engine/engine-schemas.ts';
import { memberReport } from '#api/ensemble/ensemble.ts';
import { ensembleSettings } from '#api/ensemble/settings.ts';
import { safeguards } from '#api/faults/safeguards.ts';
import { memberEventKinds } from '#api/history/events.ts';
import { logPage } from '#api/history/log.ts';
import { member } from '#api/member-id.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { RecordedStep } from '#engine/observation/observed-step.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';
import { memberFaults } from './fault-messages.ts';
import {
  id48,
  identityRecord,
  memberOperation,
  operationOutcome,
  peer,
  reconfigOutcome,
  reconfigPlan,
} from './member-operations.ts';
import { memberQuery, memberQueryResult } from './member-queries.ts';

const port = z.number().int().min(1).max(65_535);
const milliseconds = z.number().positive();
/** The id that matches a response to its request. */
const request = z.number().int().nonnegative();

export const memberTiming = z.object({
  heartbeatMs: milliseconds,
  electionMinMs: milliseconds,
  electionMaxMs: milliseconds,
});
export type MemberTiming = z.infer<typeof memberTiming>;

export const defaultTiming: MemberTiming = { heartbeatMs: 50, electionMinMs: 250, electionMaxMs: 500 };

const memberConfiguration = z.object({
  engine: embeddedEngineName.default('raft'),
  clusterId: id48,
  /** The shared secret for peer authentication. */
  secret: z.string().regex(/^[0-9a-f]{64}$/),
  member,
  clientPort: port,
  adminPort: port.nullable().default(null),
  /** Null disables TLS. Port 0 picks a free port. */
  tls: z
    .object({ port: z.number().int().min(0).max(65_535), authority: z.string(), server: z.string() })
    .nullable()
    .default(null),
  /** The addresses of all members, including this one. The log determines the actual membership. */
  peers: z.array(peer).min(1),
  /** Removed incarnations. Their data directories and peer connections are rejected. */
  removed: z.array(identityRecord),
  timing: memberTiming,
  settings: ensembleSettings,
  dataFolder: z.string(),
  logFile: z.string(),
  /**
   * `bootstrap` and `join` create the directory once. Later starts use `open`, which requires the
   * same incarnation, so a missing directory is never treated as new. A bootstrap log starts with the initial
   * membership; a joining member learns it from the leader.
   */
  directory: z.discriminatedUnion('kind', [
    z.object({
      kind: z.literal('bootstrap'),
      incarnation: id48,
      initialVoters: z.array(identityRecord).min(1),
      lastBootCount: z.number().int().nonnegative(),
    }),
    z.object({ kind: z.literal('join'), incarnation: id48 }),
    /** A directory whose boot count is below `lastBootCount` is an outdated copy. */
    z.object({ kind: z.literal('open'), incarnation: id48, lastBootCount: z.number().int().nonnegative() }),
  ]),
  /** The faults in effect at startup. */
  faults: memberFaults,
  /** All enabled except in drills. */
  safeguards,
  /** In an unassisted drill, the log must not name the cause. */
  withholdsCauses: z.boolean().optional(),
});
export type MemberConfiguration = z.infer<typeof memberConfiguration>;

const supervisorMessage = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('configure'), configuration: memberConfiguration }),
  /** The new directory (during bootstrap, every directory) is recorded, so the member may start. */
  z.object({ kind: z.literal('proceed') }),
  /** A null `from` reads the last `count` entries. Response: `logPage`. */
  z.object({
    kind: z.literal('readLog'),
    request,
    from: z.number().int().min(1).nullable(),
    count: z.number().int().min(1),
  }),
  /** Runs an inspection query. Response: `queryResult`. */
  z.object({ kind: z.literal('query'), request, query: memberQuery }),
  /** Response: `done`. */
  z.object({
    kind: z.literal('setPeers'),
    request,
    peers: z.array(peer).min(1),
    removed: z.array(identityRecord),
  }),
  /** Client settings apply immediately, the others at the next start. Response: `done`. */
  z.object({ kind: z.literal('setSettings'), request, settings: ensembleSettings }),
  /** Replaces all injected faults. Response: `done`. */
  z.object({ kind: z.literal('setFaults'), request, faults: memberFaults }),
  /** Checks the disk and clock. Response: `probed`. */
  z.object({ kind: z.literal('probe'), request }),
  /** Acknowledged immediately with `operated`; later reports show the result. */
  z.object({ kind: z.literal('operate'), request, operation: memberOperation }),
  /** The response to `reconfigure`. */
  z.object({ kind: z.literal('reconfigured'), question: request, outcome: reconfigOutcome }),
  /** `removed` notifies a member that may not have learned of its own removal. */
  z.object({ kind: z.literal('stop'), removed: z.boolean().default(false) }),
]);
export type SupervisorMessage = z.infer<typeof supervisorMessage>;

/** An event. The supervisor adds the member id and the time. */
const memberEvent = z.object({
  kind: z.enum(memberEventKinds),
  level: z.enum(['info', 'warn', 'error']),
  facts: z.record(z.string(), z.union([displayText, z.number(), z.boolean(), z.null()])),
});
export type MemberEvent = z.infer<typeof memberEvent>;

export const stepsPerMessageMax = 100;

/** The clock of recorded steps. Unlike `performance.now()`, it has the same origin in every process. */
export function machineMonotonicMs(): number {
  return monotonicOriginMs + performance.now();
}

/** `performance.now` reads the same clock from another origin, and allocates nothing. Its first call is slow. */
const monotonicOriginMs = Math.min(
  ...[1, 2, 3].map(() => -performance.now() + Number(process.hrtime.bigint() / 1_000n) / 1_000),
);

/** Steps are only displayed, so only the fields by which the supervisor files them are checked. */
const stepHeader = z.object({ member, monotonicMs: z.number() });
const recordedStep = z.custom<RecordedStep>((value) => stepHeader.safeParse(value).success);

/** Traffic is reported often, so only the header of a report is checked. */
const trafficHeader = z.object({ member, atMs: z.number() });
const trafficReport = z.custom<TrafficReport>((value) => trafficHeader.safeParse(value).success);

/** Why a member cannot run. The text fields are those of `ApiError`. */
const fatalReason = z.object({
  code: z.string(),
  what: displayText,
  meaning: displayText,
  todo: displayText,
});
export type FatalReason = z.infer<typeof fatalReason>;

const memberMessage = z.discriminatedUnion('kind', [
  /** The directory was initialised; the member waits for `proceed`. */
  z.object({ kind: z.literal('created'), incarnation: id48 }),
  /** Snapshot loading progress in bytes. Each message resets the startup timeout. */
  z.object({ kind: z.literal('starting'), done: z.number(), total: z.number() }),
  /** Ports are open; the first report was sent. */
  z.object({ kind: z.literal('ready') }),
  z.object({ kind: z.literal('report'), report: memberReport, isIdle: z.boolean().default(false) }),
  z.object({ kind: z.literal('event'), event: memberEvent }),
  z.object({ kind: z.literal('steps'), steps: z.array(recordedStep).max(stepsPerMessageMax) }),
  z.object({ kind: z.literal('traffic'), report: trafficReport }),
  z.object({ kind: z.literal('logPage'), request, page: logPage }),
  z.object({ kind: z.literal('queryResult'), request, result: memberQueryResult }),
  z.object({ kind: z.literal('done'), request }),
  z.object({
    kind: z.literal('probed'),
    request,
    /** The member's wall-clock time. */
    wallMs: z.number(),
    /** The duration of a small durable write; `problem` is set if it failed. */
    writeMs: z.number(),
    problem: z.string().nullable(),
  }),
  z.object({ kind: z.literal('operated'), request, outcome: operationOutcome }),
  /** Forwards a client's `reconfig` to the supervisor. Response: `reconfigured`. */
  z.object({ kind: z.literal('reconfigure'), question: request, plan: reconfigPlan }),
  /** The last message before an exit that the operator requested without the supervisor. */
  z.object({ kind: z.literal('stoppedExternally') }),
  /** The last message before an error exit. */
  z.object({ kind: z.literal('fatal'), reason: fatalReason }),
]);
export type MemberMessage = z.infer<typeof memberMessage>;
export type MemberSteps = Extract<MemberMessage, { readonly kind: 'steps' }>['steps'];

export function parseSupervisorMessage(value: unknown): Result<SupervisorMessage, string> {
  const parsed = supervisorMessage.safeParse(value);
  return parsed.success ? ok(parsed.data) : fail(z.prettifyError(parsed.error));
}

export function parseMemberMessage(value: unknown): Result<MemberMessage, string> {
  const parsed = memberMessage.safeParse(value);
  return parsed.success ? ok(parsed.data) : fail(z.prettifyError(parsed.error));
}
