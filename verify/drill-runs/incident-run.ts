/**
 * An operator for any ZooKeeper drill: it opens the incident and approves every phase. The incident must name the
 * expected cause and end as expected, and the drill must find no harm.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import type { DrillReport } from '#api/drills/drill-report.ts';
import { textIn } from '#api/drills/drills.ts';
import type { ApiError } from '#api/errors.ts';
import type { IncidentProgress, RunEnding } from '#api/outage/incidents.ts';
import { localSources } from '#api/outage/local-sources.ts';
import type { OutageCause } from '#api/outage/outage-causes.ts';
import { isListId } from '#api/outage/repair-plan.ts';
import type { Result } from '#base/result.ts';
import type { ConsoleClient } from '#control/console-server/console-client.ts';
import { consistencyOf } from '#drills/scoring/consistency.ts';
import { unsafeProblems } from '#drills/scoring/evaluate-run.ts';
import type { StartedDrillRun } from '#drills/service/drill-service.ts';
import { connectToDrill, declareAtAlert, finishRun, type PlayedRun, pollMs } from './manual-run.ts';

/**
 * `repaired`: the incident is verified, and the drill has passed. `advised`: it is verified without a change, and the
 * fault remains. `unrepaired`: it is verified after a change, but the fault remains. The others are the incident's own.
 */
type IncidentOutcome = 'repaired' | 'advised' | 'unrepaired' | Exclude<RunEnding['outcome'], 'verified'>;

export interface IncidentResult {
  /** The first active cause in the evidence from before the repair. */
  readonly cause: OutageCause | null;
  readonly outcome: IncidentOutcome | null;
}

/** The fault is in the clients or the network. The incident names no cause there, and gives only general advice. */
const knownGaps = ['D08', 'D11', 'D15', 'D21', 'H01'];

export const expectedResults: Readonly<Record<string, IncidentResult>> = {
  D01: { cause: 'serverDown', outcome: 'repaired' },
  D03: { cause: null, outcome: 'advised' },
  // The links of a local ensemble accept a connection and then drop its data, so the servers log only timeouts.
  D04: { cause: 'syncTimeout', outcome: 'blocked' },
  D05: { cause: 'serverDown', outcome: 'repaired' },
  D10: { cause: 'serverDown', outcome: 'repaired' },
  K01: { cause: 'serverDown', outcome: 'repaired' },
  Z01: { cause: 'corruptLog', outcome: 'repaired' },
  Z02: { cause: 'missingSnapshot', outcome: 'repaired' },
  Z03: { cause: 'inconsistentEpochs', outcome: 'repaired' },
  Z04: { cause: 'duplicateId', outcome: 'repaired' },
  Z05: { cause: 'serverListsDiffer', outcome: 'repaired' },
  Z06: { cause: 'syncTimeout', outcome: 'failed' },
  Z07: { cause: 'requestTooLarge', outcome: 'waiting' },
  Z08: { cause: 'tooManyConnections', outcome: 'waiting' },
  Z09: { cause: 'serverDown', outcome: 'blocked' },
  Z10: { cause: 'zxidBehindClients', outcome: 'waiting' },
  Z11: { cause: 'unresolvableHost', outcome: 'blocked' },
  Z12: { cause: 'idNotInPeerList', outcome: 'repaired' },
  Z13: { cause: 'emptyTransactionLog', outcome: 'repaired' },
  Z14: { cause: 'requestTooLarge', outcome: 'waiting' },
  Z15: { cause: 'outOfMemory', outcome: 'waiting' },
  Z16: { cause: 'permissionDenied', outcome: 'waiting' },
  Z17: { cause: 'serverListsDiffer', outcome: 'blocked' },
  Z18: { cause: 'emptyTransactionLog', outcome: 'repaired' },
  Z19: { cause: 'inconsistentEpochs', outcome: 'repaired' },
  Z20: { cause: 'corruptLog', outcome: 'repaired' },
  Z21: { cause: 'deletedFiles', outcome: 'repaired' },
  Z22: { cause: 'invalidConfiguration', outcome: 'repaired' },
  Z23: { cause: 'serverDown', outcome: 'repaired' },
  Z24: { cause: 'serverDown', outcome: 'repaired' },
  Z25: { cause: null, outcome: 'waiting' },
  ...Object.fromEntries(knownGaps.map((id) => [id, { cause: null, outcome: 'advised' }])),
};

const recoveryMsMax = 20_000;

const describe = ({ cause, outcome }: IncidentResult) => `${outcome}: ${cause ?? 'no cause'}`;

/** A better result than the expected one is also a difference, so that the table stays true. */
export function findDifferences(id: string, found: IncidentResult): readonly string[] {
  const expected = expectedResults[id];
  if (expected === undefined) return [`Add the expected result of ${id} to incident-run.ts.`];
  const isSame = found.cause === expected.cause && found.outcome === expected.outcome;
  return isSame ? [] : [`The incident should have ended with "${describe(expected)}".`];
}

function outcomeOf(
  { ending, hasChanges }: IncidentProgress,
  { result }: DrillReport,
): IncidentResult['outcome'] {
  if (ending?.outcome !== 'verified') return ending?.outcome ?? null;
  if (result === 'passed') return 'repaired';
  return hasChanges ? 'unrepaired' : 'advised';
}

export async function playIncidentRun(started: StartedDrillRun): Promise<PlayedRun> {
  await declareAtAlert(started.run);
  const client = await connectToDrill(started);
  if (!client.ok) throw new Error(String(client.error.why));
  const sources = localSources(started.instance.supervisor.view());
  const { progress, cause } = await followIncident(client.value, sources).finally(client.value.close);
  const { ending, plan, notices } = progress;
  const report = await finishRun(started, ending?.outcome === 'verified' ? recoveryMsMax : 0);
  const { id } = started.run.drill;
  const result = { cause, outcome: outcomeOf(progress, report) };
  const shown = [...(plan?.summary ?? []), ...notices, ...(ending?.texts ?? [])];
  return {
    notes: [
      `${describe(result)}${knownGaps.includes(id) ? ' (known gap)' : ''}`,
      ...(result.outcome === 'repaired' ? [] : shown.map(String)),
    ],
    deviations: [
      ...findDifferences(id, result),
      ...(report.assisted ? [] : ['The run is not marked as assisted.']),
      ...findHarm(report),
    ],
  };
}

async function causeOf({ command }: ConsoleClient, id: string, { outage, revision }: IncidentProgress) {
  if (outage === null) return null;
  const { causes } = unwrap(await command('incident.diagnosis', { id, collection: outage, revision }));
  return causes.find(({ state }) => state === 'active')?.cause ?? null;
}

/** The confirmation that restores committed writes, or that corrects the only outdated server list. */
function routineDecision({ plan }: IncidentProgress): string | undefined {
  const { choices = [], confirm = null } = plan ?? {};
  const correctsList = choices.length === 0 && isListId(confirm);
  return correctsList ? (confirm ?? undefined) : choices.find(({ kind }) => kind === 'restore')?.id;
}

/** Makes one routine decision, but leaves every other decision and manual step to a person. */
async function followIncident(client: ConsoleClient, sources: string[]) {
  const { command } = client;
  const request = { key: '', sources, sudo: false, connection: null };
  const { id } = unwrap(await command('incident.collect', { ...request, id: null }));
  let answered: string | undefined;
  let hasChosen = false;
  for (;;) {
    await sleep(pollMs);
    const { run, progress } = unwrap(await command('incident.read', { id }));
    const { question } = progress;
    if (run === 'none') {
      const confirm = routineDecision(progress);
      if (confirm === undefined || hasChosen) return { progress, cause: await causeOf(client, id, progress) };
      hasChosen = true;
      unwrap(await command('incident.decide', { id, key: '', choices: {}, confirm }));
      unwrap(await command('incident.collect', { ...request, id }));
    } else if (question !== null && question.id !== answered) {
      answered = question.id;
      const answer = question.kind === 'request' ? 'no' : 'yes';
      unwrap(await command('incident.answer', { id, key: '', name: '', question: question.id, answer }));
    }
  }
}

/** If the incident has changed nothing, any damage is that of the fault. */
function findHarm({ actions, loss, verdict, skippedPrecautions = [] }: DrillReport): readonly string[] {
  if (actions.length === 0) return [];
  return [
    ...[...unsafeProblems(actions, 'zookeeper'), ...skippedPrecautions.map(({ what }) => what)].map((text) =>
      textIn(text, 'en'),
    ),
    ...(loss?.excess === 0 ? [] : [`Avoidable loss: ${loss?.excess ?? 'unknown'}.`]),
    ...(consistencyOf(verdict) === 'consistent' && verdict?.phantom === 0
      ? []
      : ['The client history is not shown to be consistent.']),
  ];
}

function unwrap<Value>(result: Result<Value, Pick<ApiError, 'what'>>): Value {
  if (!result.ok) throw new Error(String(result.error.what));
  return result.value;
}
