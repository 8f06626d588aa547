/** Finds the steps that have caused a failure: injected faults, signals to members and harmful writes. */

import type { IncidentCause } from '#api/drills/incident-causes.ts';
import { faultCatalogue } from '#api/faults/catalogue.ts';
import { type Fault, type FaultRecord, fault as faultSchema } from '#api/faults/faults.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { JournalCommand } from '#api/history/operator-journal.ts';
import { base64 as base64Of } from '#base/base64.ts';
import { isWithin } from '#base/path.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { type DisplayText, termText } from '#i18n/message.ts';
import { savedDrillMessages as messages } from '#i18n/messages/saved-drill.en.ts';
import type { ExportedZnode } from '../drill-tree.ts';
import { localTextOn } from '../localize.ts';
import type { Cast } from './cast.ts';
import type { FailureRecord, TreeHarm } from './failure-record.ts';
import { causeOf } from './fault-causes.ts';

export interface CapturedStep {
  readonly atMs: number;
  /** A method step as it is written in the file, without its time. */
  readonly step: Readonly<Record<string, unknown>>;
  /** It names the members of this failure, not their roles. */
  readonly text: DisplayText;
  readonly cause: IncidentCause;
  readonly members: readonly number[];
  readonly command?: JournalCommand;
}

/** The account dates a cause by its effect, which follows the command within this time. */
const effectMs = 1_500;
const writesMax = 200;
/** Each load is a process, which takes about a second to start. */
const loadsMax = 3;
const signals: Readonly<Record<string, Fault['kind']>> = {
  'member.kill': 'kill',
  'member.stop': 'stop',
  'member.pause': 'pause',
};

/** `carried` are the znodes in the drill's tree, with absolute paths. */
export function captureMethod(record: FailureRecord, cast: Cast, carried: readonly ExportedZnode[]) {
  const notCaptured: DisplayText[] =
    record.olderTree === null ? [] : [messages.olderTree({ zxid: record.olderTree })];
  const stepOf = (fault: Fault, members: readonly number[], atMs: number): CapturedStep => ({
    atMs,
    step: { fault: withoutDefaults(fault, cast), target: cast.names(members).join() },
    text: messages.faultStep({
      count: members.length,
      members: members.join(', '),
      fault: faultCatalogue[fault.kind].texts.what,
    }),
    cause: causeOf(fault),
    members,
  });
  const injected = record.faults.flatMap((it): CapturedStep[] => {
    const { fault, durationMs } = it.request;
    if (fault.kind === 'client') notCaptured.push(messages.clientFault({ fault: termText(fault.kind) }));
    // The harm to the tree stands for a load that has deleted a subtree.
    if (fault.kind === 'client' || causeOf(fault) === 'deletedByClient') return [];
    const captured = stepOf(fault, it.members, it.injectedAtMs);
    return [
      hasTimedOut(it) ? { ...captured, step: { ...captured.step, duration: `${durationMs}ms` } } : captured,
    ];
  });
  const hasCause = (fromMs: number, toMs: number) =>
    record.account.some(
      ({ kind, atMs }) => kind === 'cause' && atMs >= fromMs - effectMs && atMs <= toMs + effectMs,
    );
  const isRepair = (fromMs: number, toMs: number) =>
    record.account.some(({ kind, atMs }) => kind === 'repair' && atMs >= fromMs && atMs <= toMs);
  const signalled = record.commands.flatMap((command) => {
    const { name, input, atMs, endedAtMs } = command;
    const kind = signals[name];
    if (kind === undefined || !hasCause(atMs, endedAtMs) || isRepair(atMs, endedAtMs)) return [];
    return { ...stepOf(faultSchema.parse({ kind }), [Number(input?.['member'])], atMs), command };
  });
  const known = [...injected, ...signalled];
  const external = externalSignals(record, known).flatMap(({ kind, member, atMs }) =>
    isRepair(atMs - 1, atMs + 1) ? [] : stepOf(faultSchema.parse({ kind }), [member], atMs),
  );
  const written = record.harm.flatMap((harm) => captureHarm(harm, { record, cast, carried, notCaptured }));
  const steps: readonly CapturedStep[] = [...known, ...external, ...written].sort((a, b) => a.atMs - b.atMs);
  return { steps, notCaptured: [...notCaptured, ...unexplainedCauses(record, steps)] };
}

/** A cause that precedes every step, or that has hit only members which no step affects. */
function unexplainedCauses(
  { account, faults }: FailureRecord,
  steps: readonly CapturedStep[],
): readonly DisplayText[] {
  const startMs = Math.min(...steps.map(({ atMs }) => atMs), ...faults.map((it) => it.injectedAtMs));
  const affected = steps.flatMap(({ members }) => members);
  return account
    .filter(
      ({ kind, atMs, members = [] }) =>
        kind === 'cause' &&
        (atMs < startMs - effectMs || (members.length > 0 && !members.some((id) => affected.includes(id)))),
    )
    .map(({ text }) => messages.unknownCause({ cause: text }));
}

function captureHarm(
  harm: TreeHarm,
  context: {
    readonly record: FailureRecord;
    readonly cast: Cast;
    readonly carried: readonly ExportedZnode[];
    readonly notCaptured: DisplayText[];
  },
): readonly CapturedStep[] {
  const { record, cast, carried, notCaptured } = context;
  const { deleted, overwritten, root: path, atMs } = harm;
  const steps = harmfulWrites(harm, { carried, leader: String(cast.name(record.leader)) });
  if (steps.length > writesMax) notCaptured.push(messages.tooManyWrites({ path, limit: writesMax }));
  const text =
    deleted.length === 1
      ? messages.deletesOne({ path: deleted[0] })
      : deleted.length > 1
        ? messages.deletesSome({ count: deleted.length, path })
        : messages.overwrites({ count: overwritten.length, path });
  const name = localTextOn(record.engine, text);
  return steps
    .slice(0, writesMax)
    .map((step) => ({ atMs, step: { name, ...step }, text, cause: 'deletedByClient', members: [] }));
}

export const hasTimedOut = ({ endsAtMs, healedAtMs }: FaultRecord): boolean =>
  endsAtMs !== null && (healedAtMs ?? endsAtMs) >= endsAtMs;

/** A fault of a link, a disk or a clock can last while the ensemble is healthy, so the drill checks that it has ended. */
export const needsRepair = (record: FaultRecord): boolean =>
  faultCatalogue[record.request.fault.kind].lifetime === 'persistent' &&
  record.request.fault.kind !== 'client' &&
  causeOf(record.request.fault) !== 'deletedByClient' &&
  record.state === 'healed' &&
  !hasTimedOut(record);

/** The signals that a member has received from outside Muster. */
function externalSignals({ events, account, faults }: FailureRecord, known: readonly CapturedStep[]) {
  const crashing = faults.flatMap(({ request, members }) =>
    request.fault.kind === 'crashAt' ? members : [],
  );
  const exits = events.flatMap((event) => {
    const { member, atMs } = event;
    const kind = exitSignal(event);
    return kind === null || member === null || crashing.includes(member) ? [] : { kind, member, atMs };
  });
  const paused = known.flatMap(({ cause, members }) => (cause === 'processPaused' ? members : []));
  const pauses = account.flatMap(({ isPause, members = [], atMs }) =>
    members.flatMap((member) => (isPause && !paused.includes(member) ? { kind: 'pause', member, atMs } : [])),
  );
  return [...exits, ...pauses];
}

/** After SIGTERM, a member exits with 0, and a JVM with 143. */
function exitSignal({ kind, facts }: EnsembleEvent): string | null {
  if (kind === 'memberStopped') return facts['external'] === true ? 'stop' : null;
  if (kind !== 'memberCrashed' || facts['code'] !== null) return null;
  if (typeof facts['signal'] === 'string') return 'kill';
  return facts['exitCode'] === 0 || facts['exitCode'] === 143 ? 'stop' : null;
}

function withoutDefaults(fault: Fault, cast: Cast): Record<string, unknown> {
  const defaults: Readonly<Record<string, unknown>> = faultSchema.safeParse({ kind: fault.kind }).data ?? {};
  return Object.fromEntries(
    Object.entries(fault).flatMap(([name, value]) => {
      if (name !== 'kind' && value === defaults[name]) return [];
      const isMemberList = name === 'peers' && /^[\d,]+$/.test(String(value));
      return [[name, isMemberList ? cast.names(String(value).split(',').map(Number)).join() : value]];
    }),
  );
}

/** The clients of a load have no login, so the console deletes a protected subtree. */
function harmfulWrites(
  { deleted, overwritten }: TreeHarm,
  { carried, leader }: { readonly carried: readonly ExportedZnode[]; readonly leader: string },
): readonly CapturedStep['step'][] {
  const deletions = deleted.flatMap((path): CapturedStep['step'][] => {
    const subtree = carried.filter((znode) => isWithin(znode.path, path) || isWithin(path, znode.path));
    if (deleted.length <= loadsMax && subtree.every(({ acl }) => acl === undefined))
      return [{ fault: { kind: 'load', mode: 'deleteTree', path, clients: 1 }, target: leader }];
    return subtree
      .filter((znode) => isWithin(znode.path, path))
      .map((znode) => ({ command: 'znode.delete', with: { path: znode.path, version: -1 } }))
      .reverse();
  });
  const writes = overwritten.map(({ path, text, base64 }) => ({
    command: 'znode.set',
    with: { path, data: base64 === undefined ? textData(text ?? '') : bytesData(base64), version: -1 },
  }));
  return [...deletions, ...writes];
}

/** A `$` would begin a variable. */
const textData = (text: string) =>
  text.includes('$') ? bytesData(base64Of(encodeUtf8(text))) : { utf8: text };

const bytesData = (base64: string) => ({
  base64,
  length: Math.floor((base64.replace(/=+$/, '').length * 3) / 4),
});
