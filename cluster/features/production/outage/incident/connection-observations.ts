/** Gives an incident what the connections of its servers have observed, and returns its decisions to them. */
import { dirname, join } from 'node:path';
import { epochZxids } from '#api/history/log-ranges.ts';
import type { ConnectionView } from '#api/remote/connections.ts';
import { hex } from '#base/ids.ts';
import { ConnectionStore } from '#features/production/connections/connection-store.ts';
import type { DisplayText } from '#i18n/message.ts';
import { monitoringMessages } from '#i18n/messages/monitoring.en.ts';
import type { ConnectionFacts } from '../diagnosis/situation/observed-signs.ts';
import { connectionsOf } from '../hosts/connection-match.ts';
import type { Host } from '../hosts/host.ts';
import type { ProgramRunner } from '../hosts/program-runner.ts';
import { type Observation, ObservationRecord } from '../observed-data/observation-record.ts';
import { olderDataLoss } from '../repair-plan/older-data.ts';
import { isServing } from '../repair-plan/predicates.ts';
import type { ReachedZxid } from '../repair-plan/reached-zxid.ts';
import type { RepairSituation } from '../repair-plan/situation.ts';
import { verificationFailures } from '../repair-plan/verification.ts';
import type { Incident } from './incident-folder.ts';
import type { RecoveryEnvironment } from './recovery-run.ts';

type Examine = RecoveryEnvironment['examine'];

interface Observer {
  readonly connection: ConnectionView;
  readonly record: ObservationRecord;
  /** The last observation before the first collection of this run. A later one can be ahead of the files. */
  readonly latest: Observation | null;
}

interface Options {
  readonly incident: Incident;
  /** Null if a person has supplied the files, which then belong to the incident's connection at most. */
  readonly reach: { readonly hosts: readonly Host[]; readonly runner: ProgramRunner } | null;
  readonly isDryRun: boolean;
  readonly notify: (text: DisplayText) => void;
}

/** Call it before the first collection. */
export async function withObservations(examine: Examine, options: Options): Promise<Examine> {
  const { incident, reach, notify } = options;
  const all = incident.isOwn ? await readObservers(options) : [];
  const ofHosts = new Set<string>();
  return async (folder, choices) => {
    const others = all
      .map(({ connection }) => connection)
      .filter(({ name }) => name !== incident.state.connection);
    for (const { id } of await connectionsOfHosts(
      folder,
      reach,
      others.filter(({ id }) => !ofHosts.has(id)),
    ))
      ofHosts.add(id);
    const own = all.filter(({ connection }) => !others.includes(connection) || ofHosts.has(connection.id));
    const examined = await examine(folder, { ...choices, observed: own.map((it) => factsOf(it, options)) });
    for (const observer of own) {
      if (examined.ok) reportLoss(observer, examined.value.context, options);
      if (examined.ok) endLoss(observer, examined.value.context, options);
      const { problem } = observer.record;
      if (problem !== null) notify(monitoringMessages.recordUnusable({ problem }));
    }
    return examined;
  };
}

async function readObservers({ incident, notify }: Options): Promise<readonly Observer[]> {
  const home = dirname(dirname(incident.folder));
  const saved = new ConnectionStore(join(home, 'connections.json')).all();
  if (!saved.ok) notify(monitoringMessages.recordUnusable({ problem: saved.error.what }));
  const observers = (saved.ok ? saved.value : []).map(async (connection) => {
    const record = await ObservationRecord.open(home, connection);
    const { latest, addresses } = record.read();
    return addresses.length > 0 || record.isUnreadable ? { connection, record, latest } : [];
  });
  return (await Promise.all(observers)).flat();
}

/** A connection that only may lead to these servers is left out, because its zxid would mean nothing on others. */
async function connectionsOfHosts(
  folder: string,
  reach: Options['reach'],
  connections: readonly ConnectionView[],
): Promise<readonly ConnectionView[]> {
  if (reach === null || connections.length === 0) return [];
  const matches = await Promise.all(
    reach.hosts.map((host) =>
      connectionsOf({ host, collection: join(folder, host.name) }, connections, reach.runner),
    ),
  );
  return connections.filter((it) => matches.some(({ certain }) => certain.includes(it)));
}

/** The decisions of the incident have dealt with everything that was served before it installed other data. */
const isReplaced = ({ atMs }: Observation, { progress }: Incident) =>
  atMs <= (progress.value.restoredAtMs ?? 0);

function signOf({ atMs, zxid, znodes, sample }: Observation, source: string, isLost: boolean): ReachedZxid {
  const [newest] = sample.filter(({ mzxid }) => mzxid > 0).sort((a, b) => b.mzxid - a.mzxid);
  const stamp = newest ? { zxid: newest.mzxid, timeMs: newest.mtimeMs } : null;
  return {
    kind: 'connection',
    // The first zxid of an epoch is no transaction.
    zxid: Number(zxid) % epochZxids === 0 ? (stamp?.zxid ?? 0) : Number(zxid),
    atMs,
    source,
    isResynchronized: false,
    served: { znodes, stamp, isLost },
  };
}

function factsOf(
  { connection: { name }, record, latest }: Observer,
  { incident, reach }: Options,
): ConnectionFacts {
  const { loss, accepted, listedHosts } = record.read();
  const isOpen = (it: Observation | null | undefined): it is Observation =>
    Boolean(it && !isReplaced(it, incident) && it.atMs > (accepted?.before.atMs ?? 0));
  // The verdict names a loss that was accepted during this incident, but not the losses of earlier ones.
  const named = accepted !== null && accepted.atMs >= incident.state.createdAtMs ? [accepted.before] : [];
  const lost = loss?.before;
  return {
    signs: [
      ...named.map((it) => ({ ...signOf(it, name, true), isAccepted: true })),
      ...(isOpen(lost) ? [signOf(lost, name, true)] : []),
      ...(isOpen(latest) && latest.atMs !== lost?.atMs ? [signOf(latest, name, false)] : []),
    ].filter(({ zxid, served }) => zxid > 0 || served?.isLost),
    accepted: accepted && { zxid: Number(accepted.before.zxid), atMs: accepted.foundAtMs },
    listedHosts: reach === null ? listedHosts : null,
  };
}

/** The connection reports a loss that the files have shown, until a person accepts it here or there. */
function reportLoss({ record, latest }: Observer, situation: RepairSituation, { isDryRun }: Options): void {
  const older = olderDataLoss(situation);
  if (older === undefined) return;
  const isAccepted = older.isAccepted && !isDryRun;
  const isLacking = ({ atMs }: Observation) => older.observedAtMs.includes(atMs);
  // Stopped servers have served nothing older, and their volume may only need to be mounted.
  const isEvident = isAccepted || situation.members.some(isServing);
  if (latest !== null && isLacking(latest) && isEvident && record.read().loss === null) {
    const before = { atMs: latest.atMs, znodes: latest.znodes };
    const found = {
      measure: 'history',
      from: latest.zxid,
      to: servedNow(situation)?.zxid ?? hex(0),
    } as const;
    record.addLoss(
      { report: { ...found, atMs: Date.now(), isRestore: false, before }, before: latest },
      null,
    );
  }
  const { loss } = record.read();
  if (isAccepted && loss !== null && isLacking(loss.before)) record.acceptLoss();
}

/** Verified data ends a loss that was compared with it, and what was observed before the incident's own restore. */
function endLoss({ record }: Observer, situation: RepairSituation, { incident, isDryRun }: Options): void {
  if (isDryRun || verificationFailures(situation).length > 0) return;
  const { loss, latest } = record.read();
  const wasCompared = ({ atMs }: Observation) =>
    situation.members.some(({ reached }) => reached?.some((it) => it.served?.isLost && it.atMs === atMs));
  if (loss !== null && (wasCompared(loss.before) || isReplaced(loss.before, incident)))
    record.update({ loss: null });
  if (latest !== null && isReplaced(latest, incident)) record.update({ latest: servedNow(situation) });
}

/** As in `srvr`, the root counts twice. */
function servedNow({ members }: RepairSituation): Observation | null {
  const { memoryZxid, data } = members.find(({ isLeader }) => isLeader) ?? {};
  if (!memoryZxid) return null;
  return {
    atMs: Date.now(),
    zxid: hex(memoryZxid),
    znodes: (data?.files?.znodes ?? 0) + 1,
    ephemerals: null,
    sample: [],
  };
}
