/**
 * Gives an incident or a diagnosis what the connections of its servers have observed, and returns its findings and
 * decisions to them.
 */
import { dirname, join } from 'node:path';
import { epochZxids, includesIndex } from '#api/history/log-ranges.ts';
import type { ConnectionView } from '#api/remote/connections.ts';
import { hex } from '#base/ids.ts';
import { timestampText } from '#base/timestamp.ts';
import { ConnectionStore } from '#features/production/connections/connection-store.ts';
import { defaultSettings } from '#features/production/connections/connection-target.ts';
import type { DisplayText } from '#i18n/message.ts';
import { monitoringMessages } from '#i18n/messages/monitoring.en.ts';
import { type ConnectionFacts, isAboutServers } from '../diagnosis/situation/observed-signs.ts';
import { connectionsOf } from '../hosts/connection-match.ts';
import type { Host } from '../hosts/host.ts';
import type { ProgramRunner } from '../hosts/program-runner.ts';
import {
  newestZnode,
  type Observation,
  ObservationRecord,
  observersOfLosses,
} from '../observed-data/observation-record.ts';
import { olderDataLoss } from '../repair-plan/older-data.ts';
import { isServing } from '../repair-plan/predicates.ts';
import type { ReachedZxid } from '../repair-plan/reached-zxid.ts';
import type { RepairSituation } from '../repair-plan/situation.ts';
import { verificationFailures } from '../repair-plan/verification.ts';
import type { Incident } from './incident-folder.ts';
import type { RecoveryEnvironment } from './recovery-environment.ts';

type Examine = RecoveryEnvironment['examine'];

interface Observer {
  readonly connection: ConnectionView;
  /** The connection has found a loss, and has since been removed or edited to name other servers. */
  readonly isFormer: boolean;
  readonly record: ObservationRecord;
  /** The last observation of each epoch before the first collection. A later one can be ahead of the files. */
  readonly seen: readonly Observation[];
}

export interface Reach {
  readonly hosts: readonly Host[];
  readonly runner: ProgramRunner;
}

interface Options {
  /** Muster's home. */
  readonly home: string;
  /** The name of the connection that a person has chosen. */
  readonly connection: string | null;
  readonly incident: Incident | null;
  /** A dry run or a diagnosis accepts and ends no loss. */
  readonly isDryRun: boolean;
  /** Null if a person has supplied the files, which then belong to the chosen connection at most. */
  readonly reach: Reach | null;
  readonly notify: (text: DisplayText) => void;
}

/** An incident from another home is unrelated to the connections of this home. */
export async function withIncidentObservations(
  examine: Examine,
  options: Omit<Options, 'home' | 'connection'> & { readonly incident: Incident },
): Promise<Examine> {
  const { isOwn, folder, state } = options.incident;
  const home = dirname(dirname(folder));
  return isOwn ? withObservations(examine, { ...options, home, connection: state.connection }) : examine;
}

/** Call this before the first collection. */
export async function withObservations(examine: Examine, options: Options): Promise<Examine> {
  const { reach, notify, incident } = options;
  const all = await readObservers(options);
  const [ofHosts, ofAddresses] = [new Set<Observer>(), new Set<Observer>()];
  return async (folder, choices) => {
    const unmatched = all.filter((it) => !ofHosts.has(it));
    const matched = reach ? await observersOfHosts(unmatched, reach, folder) : [];
    for (const observer of matched) ofHosts.add(observer);
    // After an edit of its addresses, a connection can still list the hosts of its former ensemble.
    for (const observer of reach ? await observersOfHosts(matched, reach, folder, { hosts: [] }) : [])
      ofAddresses.add(observer);
    if (matched.length > 0)
      incident?.update({ observers: [...ofHosts].map(({ connection }) => connection.id) });
    const own = all
      .filter((it) => ofHosts.has(it) || isChosen(it, options))
      .map((observer) => {
        const isCertain = ofAddresses.has(observer) && !observer.isFormer;
        const serverList = isCertain ? [] : observer.record.read().serverList;
        return { observer, facts: { ...factsOf(observer, options), serverList, areFilesSupplied: !reach } };
      });
    const examined = await examine(folder, { ...choices, observed: own.map(({ facts }) => facts) });
    for (const { observer, facts } of own) {
      if (examined.ok && isAboutServers(facts, examined.value.ensemble.servers)) {
        reportLoss(observer, examined.value.context, options);
        endLoss(observer, examined.value.context, options);
      }
      const { problem } = observer.record;
      if (problem !== null) notify(monitoringMessages.recordUnusable({ problem }));
    }
    return examined;
  };
}

/** Without the hosts, an incident uses the connections that it has found when it last reached them. */
const isChosen = (
  { connection: { id, name }, isFormer }: Observer,
  { connection, reach, incident }: Options,
) =>
  (!isFormer && name === connection) || (reach === null && incident?.state.observers.includes(id) === true);

/** Describes the losses that the connections of these collected hosts report. */
export async function reportedLosses(
  options: Pick<Options, 'home' | 'notify'>,
  reach: Reach,
  folder: string,
): Promise<readonly DisplayText[]> {
  const losing = (await readObservers(options)).filter(
    (it) => it.record.read().loss?.report.isRestore === false,
  );
  return (await observersOfHosts(losing, reach, folder)).flatMap(({ connection: { name }, record }) => {
    const before = record.read().loss?.before;
    return before === undefined
      ? []
      : monitoringMessages.lossOfConnection({ name, time: timestampText(before.atMs), count: before.znodes });
  });
}

async function readObservers({
  home,
  notify,
}: Pick<Options, 'home' | 'notify'>): Promise<readonly Observer[]> {
  const saved = new ConnectionStore(join(home, 'connections.json')).all();
  if (!saved.ok) notify(monitoringMessages.recordUnusable({ problem: saved.error.what }));
  async function open(connection: ConnectionView, isFormer: boolean): Promise<Observer> {
    const record = await ObservationRecord.open(home, connection);
    const { latest, earlier } = record.read();
    return { connection, isFormer, record, seen: [...earlier, ...(latest === null ? [] : [latest])] };
  }
  const current = await Promise.all((saved.ok ? saved.value : []).map((it) => open(it, false)));
  const former = await Promise.all(
    observersOfLosses(home).map((it) => open({ ...defaultSettings(it.servers), ...it }, true)),
  );
  return [
    ...current.filter(({ record }) => record.read().identity.addresses.length > 0 || record.isUnreadable),
    ...former.filter(({ record }) => !current.some((it) => it.record.hasSameFile(record))),
  ];
}

/** A connection that is not known to lead to these servers is omitted, because its zxid could be of another ensemble. */
async function observersOfHosts(
  observers: readonly Observer[],
  { hosts, runner }: Reach,
  folder: string,
  changes: Partial<ConnectionView> = {},
): Promise<readonly Observer[]> {
  if (observers.length === 0) return [];
  const connections = observers.map(({ connection }) => ({ ...connection, ...changes }));
  const matches = await Promise.all(
    hosts.map((host) => connectionsOf({ host, collection: join(folder, host.name) }, connections, runner)),
  );
  return observers.filter((_, index) =>
    matches.some(({ certain }) => certain.some((it) => it === connections[index])),
  );
}

/** The decisions of the incident have dealt with everything that was served before it installed other data. */
const isReplaced = ({ atMs }: Observation, incident: Incident | null) =>
  atMs <= (incident?.progress.value.restoredAtMs ?? 0);

function signOf(observation: Observation, source: string, isLost: boolean): ReachedZxid {
  const { atMs, zxid, znodes } = observation;
  const newest = newestZnode(observation);
  const stamp = newest ? { zxid: newest.mzxid, timeMs: newest.mtimeMs } : null;
  return {
    kind: 'connection',
    // The first zxid of an epoch is not a transaction.
    zxid: Number(zxid) % epochZxids === 0 ? (stamp?.zxid ?? 0) : Number(zxid),
    atMs,
    source,
    isResynchronized: false,
    served: { znodes, stamp, isLost },
  };
}

function factsOf(
  { connection: { name }, record, seen }: Observer,
  { incident }: Options,
): Pick<ConnectionFacts, 'signs' | 'accepted'> {
  const { loss, accepted } = record.read();
  const isOpen = (it: Observation) => !isReplaced(it, incident) && it.atMs > (accepted?.before.atMs ?? 0);
  // The verdict names a loss that was accepted during this incident, but not the losses of earlier ones.
  const named = accepted && incident && accepted.atMs >= incident.state.createdAtMs ? [accepted.before] : [];
  const lost = loss?.before;
  return {
    signs: [
      ...named.map((it) => ({ ...signOf(it, name, true), isAccepted: true })),
      ...(lost && isOpen(lost) ? [signOf(lost, name, true)] : []),
      ...seen.filter((it) => isOpen(it) && it.atMs !== lost?.atMs).map((it) => signOf(it, name, false)),
    ].filter(({ zxid, served }) => zxid > 0 || served?.isLost),
    accepted: accepted && { zxid: Number(accepted.before.zxid), atMs: accepted.foundAtMs },
  };
}

/** The connection reports a loss that the files have shown, until a person accepts it here or there. */
function reportLoss({ record, seen }: Observer, situation: RepairSituation, { isDryRun }: Options): void {
  const older = olderDataLoss(situation);
  if (older === undefined) return;
  const isAccepted = older.isAccepted && !isDryRun;
  const isLacking = ({ atMs }: Observation) => older.observedAtMs.includes(atMs);
  // Stopped servers have served nothing older, and their volume may only need to be mounted.
  const isEvident = isAccepted || situation.members.some(isServing);
  const lacking = seen.findLast(isLacking);
  if (lacking !== undefined && isEvident && record.read().loss === null) {
    const now = servedNow(situation);
    const found = { measure: 'history', from: lacking.zxid, to: now?.zxid ?? hex(0) } as const;
    const before = { atMs: lacking.atMs, znodes: lacking.znodes };
    record.addLoss(
      { report: { ...found, atMs: Date.now(), isRestore: false, before }, before: lacking },
      now,
    );
  }
  const { loss } = record.read();
  if (isAccepted && loss !== null && isLacking(loss.before)) record.acceptLoss();
}

/**
 * Verified data ends a loss that was compared with it. It also replaces the compared observations, because it either
 * has their transactions or lacks them by a decision.
 */
function endLoss({ record }: Observer, situation: RepairSituation, { incident, isDryRun }: Options): void {
  if (isDryRun || verificationFailures(situation).length > 0) return;
  const { loss, latest, earlier } = record.read();
  const isSettled = (observation: Observation) =>
    isReplaced(observation, incident) ||
    situation.members.some(({ reached }) => reached?.some((it) => it.served && it.atMs === observation.atMs));
  if (loss !== null && isSettled(loss.before)) record.update({ loss: null });
  if (earlier.some(isSettled)) record.update({ earlier: earlier.filter((it) => !isSettled(it)) });
  const isGivenUp = (it: Observation) =>
    isReplaced(it, incident) || includesIndex(situation.givenUp, Number(it.zxid));
  if (latest !== null && isSettled(latest) && isGivenUp(latest))
    record.update({ latest: servedNow(situation) });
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
