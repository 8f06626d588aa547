/** Collects the hosts of an ensemble, and decides whether each server is safe to restart. It changes nothing. */
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Outcome } from '../../../../api/errors.ts';
import type { CheckedServer } from '../../../../api/restart-check.ts';
import { configPath } from '../../../../base/path.ts';
import { ok } from '../../../../base/result.ts';
import { decodeUtf8 } from '../../../../base/utf8.ts';
import { createZkClient } from '../../../../client/client.ts';
import { concatText, type DisplayText } from '../../../../i18n/message.ts';
import { restartMessages as messages } from '../../../../i18n/messages/restart.en.ts';
import type { Examination } from '../../diagnosis/analysis/analyze.ts';
import { obstaclesOfKind } from '../../diagnosis/next-start/obstacle.ts';
import { judgeServer } from '../../diagnosis/next-start/verdicts.ts';
import { findRisks } from '../../diagnosis/rules/risks.ts';
import { hasResponded } from '../../diagnosis/servers/queries.ts';
import { collected, runningList } from '../../diagnosis/servers/running-state.ts';
import { examineCollections } from '../../diagnosis/worker/diagnose.ts';
import { collectHosts, type HostFailure } from '../../hosts/collect-hosts.ts';
import type { Host } from '../../hosts/host.ts';
import { isServing } from '../../repair-plan/predicates.ts';
import { type Credentials, withMemberClient } from '../../runner/member-client.ts';
import { hostOf } from '../../runner/step-runner.ts';
import { saveCheck } from '../restart/last-check.ts';
import type { CheckedEnsemble } from '../restart/rolling-restart.ts';
import { SeenInputs } from '../restart/seen-inputs.ts';
import { addTlsResponses } from '../use-connection.ts';

interface CheckRequest extends Credentials {
  /** Muster's home, which has the backups and keeps the result for these sources. */
  readonly home: string;
  readonly sources: readonly string[];
  /** Receives copies of the data, which the caller removes. */
  readonly folder: string;
  readonly earlier: readonly string[];
  readonly signal: AbortSignal;
  readonly operator: { report(text: DisplayText): void };
  readonly onProgress?: (text: DisplayText) => void;
}

/** ZooKeeper's default `autopurge.snapRetainCount`. */
const fallbackSnapshots = 3;

const hasDataProblem = ({ check }: CheckedEnsemble): boolean =>
  check.servers.some(({ obstacles }) => obstacles.some((it) => it.kind === 'data' && !it.isConfirmable));

/** Only the whole history shows whether a server that has left the quorum holds writes that the others lack. */
const needsHistory = ({ context }: CheckedEnsemble): boolean =>
  context.members.some((it) => !isServing(it) && it.data.kind !== 'unknown');

/**
 * It reads what a start reads: the newest snapshot and the logs after it. A start falls back to older snapshots, and a
 * purge, a new log or an election during the copy can look like damage. A problem with data therefore widens the check.
 */
export async function checkHosts(hosts: readonly Host[], request: CheckRequest): Outcome<CheckedEnsemble> {
  let result = await checkOnce(hosts, request, 1);
  const finds = (test: (checked: CheckedEnsemble) => boolean) =>
    result.ok && !request.signal.aborted && test(result.value);
  if (finds(hasDataProblem) && !finds(needsHistory))
    result = await checkOnce(hosts, request, fallbackSnapshots);
  if (finds(hasDataProblem) || finds(needsHistory)) result = await checkOnce(hosts, request);
  if (!result.ok || request.signal.aborted) return result;
  const check = await saveCheck(result.value.check, {
    ...request,
    backupKeys: hosts.flatMap(({ id, identity }) => [id, identity ?? id]),
  });
  return ok({ ...result.value, check });
}

/** Without `startSnapshots`, it reads all data files. */
async function checkOnce(
  hosts: readonly Host[],
  request: CheckRequest,
  startSnapshots?: number,
): Outcome<CheckedEnsemble> {
  const { folder, earlier, signal, onProgress } = request;
  const checkedAtMs = Date.now();
  const seen = new SeenInputs(request.home, request.sources);
  const seenInputs = seen.fingerprints;
  // A problem with data leads to another attempt, in which the leader is collected last.
  const extent = { withData: true, startSnapshots, isAtOnce: startSnapshots === 1 };
  const failures = await collectHosts(hosts, { folder, earlier, seenInputs, ...extent });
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
  if (!examined.ok) return examined;
  const { ensemble, context } = examined.value;
  const examination = examined.value;
  const named = hosts.map((host) => judgeHost(host, examination, failures));
  const absent = context.members.filter(
    ({ id, site }) => !named.some((it) => it.id === id || it.name === site.name),
  );
  // A host that was not reached may be any of them.
  const unnamed = absent.length > named.filter(({ id }) => id === null).length ? absent : [];
  const servers = [...named, ...unnamed.map(({ id, site }) => unchecked(site.name, id, messages.notNamed))];
  const risks = findRisks(ensemble).map(({ evidence: _, ...risk }) => risk);
  const processes = new Map(
    ensemble.servers.map((it) => [
      collected(it, 'name') ?? it.name,
      `${collected(it, 'pid')} ${collected(it, 'startedAt')}`,
    ]),
  );
  return ok({
    context,
    processes,
    check: { checkedAtMs, isSafe: servers.every(({ safe }) => safe === 'yes'), servers, risks },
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
): CheckedServer {
  const server = ensemble.servers.find((it) => collected(it, 'name') === host.name);
  const error = failures.find((it) => it.host === host)?.error;
  const reason = error ? concatText`${error.what} ${error.todo}` : messages.noAnswer;
  if (server === undefined || collected(server, 'failed'))
    return unchecked(host.name, server?.id ?? null, reason);
  const judged = judgeServer(server, { ensemble, members: context.members, causes: diagnosis.causes });
  // What a login cannot read looks as if it were missing.
  if (error && (judged.safe !== 'no' || !collected(server, 'startedAt')))
    return { ...judged, safe: 'unknown', obstacles: unknown(reason) };
  const refusals = [...context.foreign, ...(host.refusal === null ? [] : [host.refusal])].flatMap(unknown);
  if (refusals.length === 0) return judged;
  return {
    ...judged,
    safe: judged.safe === 'no' ? 'no' : 'unknown',
    obstacles: [...refusals, ...judged.obstacles],
  };
}

/**
 * After an edit, only the process knows the server list in use, and by default it refuses `conf`. If it does not
 * return the znode either, the verdict says that the list is unknown. Returns whether the evidence has gained a list.
 */
async function addRunningLists(
  { ensemble, context }: Examination,
  hosts: readonly Host[],
  request: CheckRequest,
): Promise<boolean> {
  const added = context.members.map(async (member) => {
    const [{ site }, host] = [member, hostOf(member, hosts)];
    const server = ensemble.servers.find((it) => collected(it, 'name') === site.name);
    // A release whose `conf` has no list does not have the znode either.
    if (
      !host ||
      !server ||
      !hasResponded(server) ||
      runningList(server) ||
      collected(server, 'runningSettings')
    )
      return false;
    const read = await withMemberClient(
      { ...request, host, site },
      async ({ address, clientOptions, credential }) => {
        const client = createZkClient({ ...clientOptions, servers: address });
        const [, znode] = await Promise.all([
          credential && client.addAuth({ scheme: 'digest', credential: Buffer.from(credential) }),
          client.getData(configPath),
        ]);
        await client.close();
        return ok(znode.ok ? decodeUtf8(znode.value.data).replace(/\s/g, '\t') : '');
      },
    );
    if (read.ok)
      appendFileSync(join(request.folder, site.name, 'result.txt'), `runningServers=${read.value}\n`);
    else request.operator.report(read.error.what);
    return read.ok;
  });
  return (await Promise.all(added)).includes(true);
}
