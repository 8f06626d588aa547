/** Collects the hosts of an ensemble, and decides whether each server is safe to restart. It changes none of their files. */

import type { Outcome } from '#api/errors.ts';
import type { CheckedServer } from '#api/outage/restart-check.ts';
import { ok } from '#base/result.ts';
import type { Examination } from '#features/production/outage/diagnosis/analysis/analyze.ts';
import { obstaclesOfKind } from '#features/production/outage/diagnosis/next-start/obstacle.ts';
import { judgeServer, judgeStart } from '#features/production/outage/diagnosis/next-start/verdicts.ts';
import { findRisks } from '#features/production/outage/diagnosis/rules/risks.ts';
import { collected } from '#features/production/outage/diagnosis/servers/running-state.ts';
import { examineCollections } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import { collectHosts, type HostFailure } from '#features/production/outage/hosts/collect-hosts.ts';
import type { Host } from '#features/production/outage/hosts/host.ts';
import type { ProgramRunner } from '#features/production/outage/hosts/program-runner.ts';
import { recordZxids } from '#features/production/outage/incident/collected-zxids.ts';
import { reportedLosses } from '#features/production/outage/incident/connection-observations.ts';
import { processesOf } from '#features/production/outage/incident/restart/compare-processes.ts';
import { saveCheck } from '#features/production/outage/incident/restart/last-check.ts';
import { loggedRejections } from '#features/production/outage/incident/restart/logged-rejections.ts';
import type { CheckedEnsemble } from '#features/production/outage/incident/restart/restart-environment.ts';
import { SeenInputs } from '#features/production/outage/incident/restart/seen-inputs.ts';
import { serviceState } from '#features/production/outage/incident/service-state.ts';
import { addTlsResponses } from '#features/production/outage/incident/use-connection.ts';
import { isServing } from '#features/production/outage/repair-plan/predicates.ts';
import type { Credentials } from '#features/production/outage/runner/member-client.ts';
import { concatText, type DisplayText } from '#i18n/message.ts';
import { restartMessages as messages } from '#i18n/messages/restart.en.ts';
import { addQuorumTransport } from './quorum-transport.ts';
import { addRunningLists } from './running-lists.ts';

interface CheckRequest extends Credentials {
  /** Muster's home, which has the backups and keeps the result for these sources. */
  readonly home: string;
  readonly sources: readonly string[];
  /** Receives copies of the data, which the caller removes. */
  readonly folder: string;
  readonly earlier: readonly string[];
  readonly signal: AbortSignal;
  /** Whether the check may start a trial server. */
  readonly withTrial?: boolean | undefined;
  /** If a runner is given, the risks include any data loss that a saved connection to these hosts reports. */
  readonly runner?: ProgramRunner;
  readonly operator: { report(text: DisplayText): void };
  readonly onProgress?: (text: DisplayText) => void;
}

interface CheckedHosts extends CheckedEnsemble {
  /** Whether each host's server would start again, without regard to the quorum during its restart. */
  readonly starts: readonly CheckedServer[];
}

/** ZooKeeper's default `autopurge.snapRetainCount`. */
const fallbackSnapshots = 3;

const hasDataProblem = ({ check }: CheckedEnsemble): boolean =>
  check.servers.some(({ obstacles }) => obstacles.some((it) => it.kind === 'data' && !it.isConfirmable));

/** Only the whole history shows whether a server that has left the quorum holds writes that the others lack. */
const needsHistory = ({ context }: CheckedEnsemble): boolean =>
  context.members.some((it) => !isServing(it) && it.data.kind !== 'unknown');

/**
 * The check reads what a start reads: the newest snapshot and the logs after it. A start falls back to older
 * snapshots, and a purge, a new log or an election during the copy can look like damage. A problem with data
 * therefore widens the check.
 */
export async function checkHosts(hosts: readonly Host[], request: CheckRequest): Outcome<CheckedHosts> {
  let result = await checkOnce(hosts, request, 1);
  const finds = (test: (checked: CheckedEnsemble) => boolean) =>
    result.ok && !request.signal.aborted && test(result.value);
  if (finds(hasDataProblem) && !finds(needsHistory))
    result = await checkOnce(hosts, request, fallbackSnapshots);
  if (finds(hasDataProblem) || finds(needsHistory)) result = await checkOnce(hosts, request);
  if (!result.ok || request.signal.aborted) return result;
  recordZxids(result.value.context, { ...request, hosts }, { isVerified: false });
  const { home, runner, operator, folder } = request;
  const notify = (text: DisplayText) => operator.report(text);
  const losses = runner ? await reportedLosses({ home, notify }, { hosts, runner }, folder) : [];
  const risks = [
    ...losses.map((what) => ({ risk: 'dataLoss', member: null, what })),
    ...result.value.check.risks,
  ];
  const check = await saveCheck(
    { ...result.value.check, risks },
    {
      ...request,
      backupKeys: hosts.flatMap(({ id, identity }) => [id, identity ?? id]),
    },
  );
  return ok({ ...result.value, check });
}

/** Without `startSnapshots`, it reads all data files. */
async function checkOnce(
  hosts: readonly Host[],
  request: CheckRequest,
  startSnapshots?: number,
): Outcome<CheckedHosts> {
  const { folder, earlier, signal, onProgress } = request;
  const checkedAtMs = Date.now();
  const seen = new SeenInputs(request.home, request.sources);
  const startCheck = {
    fingerprints: seen.fingerprints,
    settings: seen.settings,
    questions: seen.questions,
    withTrial: request.withTrial !== false,
  };
  // A problem with data leads to another attempt, in which the leader is collected last.
  const extent = { withData: true, startSnapshots, isAtOnce: startSnapshots === 1 };
  const failures = await collectHosts(hosts, { folder, earlier, startCheck, ...extent });
  seen.update(
    folder,
    hosts.map(({ name }) => name),
  );
  const onDataProgress = () => onProgress?.(messages.checkingData);
  const examine = () => examineCollections(folder, { signal, onDataProgress });
  let examined = await examine();
  if (examined.ok && (await addTlsResponses(folder, examined.value.context.members, { ...request, hosts })))
    examined = await examine();
  if (examined.ok && (await addRunningLists(examined.value, hosts, request))) examined = await examine();
  if (examined.ok && (await addQuorumTransport(examined.value, hosts, folder))) examined = await examine();
  if (!examined.ok) return examined;
  const { ensemble, context } = examined.value;
  const examination = examined.value;
  const named = hosts.map((host) => judgeHost(host, examination, failures, judgeServer));
  const starts = hosts.map((host) => judgeHost(host, examination, failures, judgeStart));
  const absent = context.members.filter(
    ({ id, site }) => !named.some((it) => it.id === id || it.name === site.name),
  );
  // A host that was not reached may be any of them.
  const unnamed = absent.length > named.filter(({ id }) => id === null).length ? absent : [];
  const servers = [...named, ...unnamed.map(({ id, site }) => unchecked(site.name, id, messages.notNamed))];
  const risks = findRisks(ensemble).map(({ evidence: _, ...risk }) => risk);
  const processes = new Map(
    ensemble.servers.map((it) => [collected(it, 'name') ?? it.name, processesOf(it)]),
  );
  return ok({
    context,
    processes,
    rejections: loggedRejections(ensemble),
    starts,
    check: {
      checkedAtMs,
      isSafe: servers.every(({ safe }) => safe === 'yes'),
      servers,
      risks,
      state: serviceState(context.members, context),
    },
  });
}

const { unknown } = obstaclesOfKind('state');

const unchecked = (name: string, id: number | null, reason: DisplayText): CheckedServer => ({
  name,
  id,
  mode: null,
  safe: 'unknown',
  obstacles: unknown(reason),
  pendingChanges: [],
});

function judgeHost(
  host: Host,
  { ensemble, context, diagnosis }: Examination,
  failures: readonly HostFailure[],
  judge: typeof judgeServer,
): CheckedServer {
  const server = ensemble.servers.find((it) => collected(it, 'name') === host.name);
  const error = failures.find((it) => it.host === host)?.error;
  const reason = error ? concatText`${error.what} ${error.todo}` : messages.noAnswer;
  if (server === undefined || collected(server, 'failed'))
    return unchecked(host.name, server?.id ?? null, reason);
  const judged = judge(server, { ensemble, members: context.members, causes: diagnosis.causes });
  // What a login cannot read looks as if it were missing.
  if (error && (judged.safe !== 'no' || !collected(server, 'startedAt')))
    return { ...judged, basis: undefined, safe: 'unknown', obstacles: unknown(reason) };
  const refusals = [...context.foreign, ...(host.refusal === null ? [] : [host.refusal])].flatMap((text) =>
    unknown(text),
  );
  if (refusals.length === 0) return judged;
  return {
    ...judged,
    basis: undefined,
    safe: judged.safe === 'no' ? 'no' : 'unknown',
    obstacles: [...refusals, ...judged.obstacles],
  };
}
