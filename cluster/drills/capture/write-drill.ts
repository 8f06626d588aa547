/** Writes the drill file of a repaired failure. */

import { parseDocument, stringify } from 'yaml';
import type { IncidentCause } from '#api/drills/incident-causes.ts';
import { isWithin } from '#base/path.ts';
import type { DisplayText } from '#i18n/message.ts';
import { uniqueTexts } from '#i18n/message.ts';
import { savedDrillMessages as messages } from '#i18n/messages/saved-drill.en.ts';
import { fieldOf } from '../actions/action-context.ts';
import { localTextOn } from '../localize.ts';
import { type CapturedStep, captureMethod, needsRepair } from './capture-method.ts';
import { RepairCapture } from './capture-repair.ts';
import { exportOf, type SourceZnode, withoutSecrets } from './carried-tree.ts';
import { Cast } from './cast.ts';
import type { FailureRecord } from './failure-record.ts';
import { rankOf } from './fault-causes.ts';

export interface DrillChoices {
  readonly id: string;
  readonly title: string;
  readonly alert: string;
  readonly cause?: IncidentCause | undefined;
  readonly subtrees: readonly string[];
  readonly withProtected: boolean;
  readonly application?: string | undefined;
}

export interface WrittenDrill {
  readonly text: string;
  readonly cause: IncidentCause;
  readonly method: readonly DisplayText[];
  readonly repair: RepairCapture['commands'];
  readonly notCaptured: readonly DisplayText[];
}

const firstStepMs = 3_000;
/** A longer pause between two faults is shortened. */
const pauseMsMax = 5_000;

/** Null if none of the causes can be captured. */
export function writeDrill(
  failure: FailureRecord,
  znodes: readonly SourceZnode[],
  choices: DrillChoices,
): WrittenDrill | { readonly text: null; readonly notCaptured: readonly DisplayText[] } {
  const { id, title, alert, subtrees, withProtected, application } = choices;
  const roots = subtrees.filter(
    (path, at) =>
      !subtrees.some((other, position) => isWithin(path, other) && (path !== other || position < at)),
  );
  const carried = znodes
    .filter(({ path }) => roots.some((root) => isWithin(path, root)))
    .map((znode) => (withProtected ? znode : withoutSecrets(znode)));
  const record = withProtected ? failure : withoutSecretWrites(failure, znodes);
  const cast = new Cast(record);
  const method = captureMethod(record, cast, carried);
  const [root] = method.steps.toSorted((a, b) => rankOf(a.cause) - rankOf(b.cause));
  if (root === undefined) return { text: null, notCaptured: method.notCaptured };
  const repair = new RepairCapture(
    record,
    cast,
    method.steps.map(({ command }) => command),
  );
  const diagnosisOf = (cause: IncidentCause) => ({
    members: cast.names([
      ...new Set(method.steps.flatMap((step) => (step.cause === cause ? step.members : []))),
    ]),
    cause,
  });
  const answer = { ...diagnosisOf(root.cause), cause: choices.cause ?? root.cause };
  const secondary = [...new Set(method.steps.map(({ cause }) => cause))]
    .filter((cause) => cause !== root.cause)
    .map(diagnosisOf);
  const preparation = [
    ...(needsSnapshot(record)
      ? [{ command: 'action.run', with: { action: { kind: 'snapshot', member: null } } }]
      : []),
    ...(repair.needsBackup || record.hadBackup ? [{ command: 'backup.take', as: 'backup' }] : []),
    ...repair.preparation,
  ];
  const drill = {
    format: 2,
    id,
    title: asText(title),
    alert: asText(alert),
    ...(root.cause === 'directoryLost' && {
      keywords: localTextOn(record.engine, diskKeywords(answer.members.length)),
    }),
    level: Math.min(5, 2 + secondary.length + (repair.expectedLoss === undefined ? 0 : 2)),
    mode: repair.steps.length > 0 ? 'manual' : 'automatic',
    engines: [record.engine],
    ensemble: { size: record.voters.length },
    ...(application !== undefined && { application: { command: application } }),
    roles: cast.roles,
    variation: {},
    ...(preparation.length > 0 && { preparation }),
    method: schedule(method.steps),
    diagnosis: { answer, ...(secondary.length > 0 && { secondary }) },
    success: successChecks(record),
    ...(repair.expectedLoss && { expectedLoss: repair.expectedLoss }),
    hold: '10s',
    limit: '15min',
    operators: {
      reference: [
        ...awaitDeletions(method.steps),
        { sleep: '3s' },
        { declare: true },
        { diagnose: answer },
        ...repair.steps,
      ],
      ...(repair.writesByHand > 0 && { extraActions: repair.writesByHand }),
    },
    ...(roots.length > 0 && { tree: roots.map((path) => exportOf(path, carried)) }),
  };
  const text = stringify(drill, { lineWidth: 0, aliasDuplicateObjects: false });
  return {
    text,
    cause: root.cause,
    method: uniqueTexts(method.steps.map((step) => step.text)),
    repair: repair.commands,
    notCaptured: [...method.notCaptured, ...repair.notCaptured],
  };
}

/** Keeps the comments and the layout of the file. */
export function withId(text: string, id: string): string {
  const document = parseDocument(text);
  document.set('id', id);
  return document.toString({ lineWidth: 0 });
}

/**
 * Whether the preparation must take a snapshot for a fault that damages one. A new Raft or Paxos member has no snapshot,
 * whereas a ZooKeeper server writes one at startup.
 */
const needsSnapshot = ({ engine, faults }: FailureRecord): boolean =>
  engine !== 'zookeeper' &&
  faults.some(
    ({ request: { fault } }) =>
      (fault.kind === 'flipBits' && fault.part === 'newestSnapshot') ||
      (fault.kind === 'deleteFiles' && fault.files === 'snapshots'),
  );

const diskKeywords = (count: number) => (count === 2 ? messages.twoDisksKeywords : messages.diskKeywords);

/** A word joiner keeps `$name` from being a variable. */
const asText = (text: string) => text.replace(/\$(?=[a-z])/g, '$\u2060');

function withoutSecretWrites(record: FailureRecord, znodes: readonly SourceZnode[]): FailureRecord {
  const secrets = new Set(znodes.flatMap(({ path, isProtected }) => (isProtected ? path : [])));
  const harm = record.harm.map((it) => ({
    ...it,
    overwritten: it.overwritten.map((znode) =>
      secrets.has(znode.path) || znode['isProtected'] === true
        ? { path: znode.path, text: 'changed' }
        : znode,
    ),
  }));
  return { ...record, harm };
}

function schedule(steps: readonly CapturedStep[]): readonly object[] {
  let afterMs = firstStepMs;
  return steps.map(({ atMs, step }, position) => {
    afterMs += Math.min(pauseMsMax, atMs - (steps[position - 1]?.atMs ?? atMs));
    return { after: `${Math.round(afterMs / 100) / 10}s`, ...step };
  });
}

/** After a large deletion, the health stays degraded for some minutes. */
function successChecks({ harm, faults, votersAfter }: FailureRecord): readonly object[] {
  const lasting = new Set(faults.filter(needsRepair).map(({ request }) => request.fault.kind));
  return [
    ...(harm.length === 0 ? [{ probe: 'health', tolerance: 'healthy' }] : []),
    ...harm.map(({ root }) => ({ probe: 'subtree', with: { path: root }, tolerance: 'same' })),
    { probe: 'healthyVoters', tolerance: votersAfter },
    ...[...lasting].map((kind) => ({ probe: 'faults', with: { kind }, tolerance: 0 })),
    { probe: 'service', tolerance: { min: 3 } },
  ];
}

/** A load goes on deleting after its injection. */
function awaitDeletions(steps: readonly CapturedStep[]): readonly object[] {
  return steps.flatMap(({ step, cause }) => {
    const path = cause === 'deletedByClient' ? fieldOf(step['fault'], 'path') : undefined;
    return typeof path === 'string' ? { wait: { probe: 'znode', with: { path }, tolerance: null } } : [];
  });
}
