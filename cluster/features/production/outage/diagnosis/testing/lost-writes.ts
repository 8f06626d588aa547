/** Generates an outage in which disks go back, and records what the clients were told and which signs it leaves. */
import type { SeededRandom } from '#base/seeded-random.ts';
import {
  type Change,
  endAt,
  FileEnsemble,
  hexOf,
  historyOf,
  load,
  type Server,
  type Transaction,
} from './file-ensemble.ts';

export interface LostWrites {
  readonly ensemble: FileEnsemble;
  readonly acknowledged: readonly Transaction[];
  /** The evidence for which the manual promises a decision. */
  readonly signs: readonly string[];
  /** No disk has lost anything. */
  readonly isOrdinary: boolean;
  readonly settings: string;
  readonly description: string;
}

/** With these settings, a leader without a quorum steps down after at most 11 seconds. */
const timing = 'tickTime=2000\n';
const leaderTimeoutMs = 11_000;

function drawOutage(random: SeededRandom) {
  const pick = <const Item>(...items: readonly Item[]) => items[random.below(items.length)] as Item;
  const loss = pick('image', 'image', 'image', 'unsynced', 'unsynced', 'cut', 'none');
  return {
    size: pick(3, 3, 3, 5),
    loss,
    /** The followers restart before the writes, so that their text logs announce a new log. */
    startsNewLog: pick(false, false, true),
    hasTextLogs: pick(true, true, false),
    count: pick(1, 2, 5, 12, 30),
    pauseMs: loss === 'none' ? pick(1, 100) : pick(1, 1, 100, 3_000, 60_000),
    opensSession: loss !== 'none' && pick(false, false, false, true),
    hasEphemerals: pick(false, false, false, true),
    elections: pick(0, 1, 1, 1, 2, 2),
    refusesClient: loss !== 'none' && pick(false, false, true),
    laterWrites: pick(0, 0, 1, 4, 40),
    rejoin: pick('no', 'no', 'snapshot', 'snapshot', 'either'),
    endsDown: pick(false, false, false, true),
  };
}

export function loseWrites(random: SeededRandom): LostWrites {
  const outage = drawOutage(random);
  const { size, loss, count, pauseMs } = outage;
  const ensemble = new FileEnsemble(size);
  const { servers } = ensemble;
  const acknowledged: Transaction[] = [];
  let order = 0;
  function nextChange(isEphemeral = false): Change {
    order += 1;
    const last = new Map(historyOf(ensemble.tree).map((it) => [it.path, it.kind]));
    const existing = [...last].flatMap(([path, kind]) => (kind === 'create' || kind === 'set' ? path : []));
    const [path, draw] = [existing[random.below(Math.max(1, existing.length))], random.below(8)];
    if (isEphemeral || path === undefined || draw > 2)
      return { kind: isEphemeral ? 'ephemeral' : 'create', path: `/n${order}`, order };
    return { kind: draw === 0 ? 'delete' : 'set', path, order };
  }
  const write = (times: number) => {
    for (let index = 0; index < times; index += 1) acknowledged.push(ensemble.propose(nextChange()));
  };
  ensemble.start(...servers);
  ensemble.propose({ kind: 'session', path: '', order });
  write(6);
  for (const server of servers) if (random.below(3) === 0) ensemble.takeSnapshot(server);
  write(2);
  const holder = ensemble.leader as Server;
  const others = servers.filter((it) => it !== holder);
  const followers = others.slice(0, random.below(3) === 0 ? size - 1 : (size - 1) / 2);
  ensemble.stop(...others.filter((it) => !followers.includes(it)));
  write(random.below(3));
  for (const server of outage.startsNewLog ? followers : []) ensemble.takeSnapshot(server);
  const images = followers.map(({ disk }) => disk);
  const before = ensemble.tree?.zxid ?? 0;
  if (outage.opensSession) ensemble.propose({ kind: 'session', path: '', order });
  const tail = Array.from({ length: count }, (_, index) => {
    ensemble.timeMs += index === 0 ? 0 : pauseMs;
    return ensemble.propose(
      nextChange(outage.hasEphemerals && index % 2 === 0),
      loss === 'none' ? [holder] : undefined,
    );
  });
  if (loss !== 'none') acknowledged.push(...tail);
  ensemble.stop(...servers);
  for (const [index, server] of followers.entries())
    server.disk =
      loss === 'image' ? (images[index] ?? server.disk) : endAt(server.disk, before, loss === 'cut');
  goOn(ensemble, { ...outage, holder, seen: tail.at(-1)?.zxid ?? 0 }, write);
  if (!outage.hasTextLogs) for (const server of servers) server.text = '';
  const signs = {
    unsynced: loss === 'unsynced',
    cut: loss === 'cut' && !outage.startsNewLog,
    restored: loss !== 'none' && outage.startsNewLog && outage.hasTextLogs,
    outlasted: (count - 1) * pauseMs > leaderTimeoutMs,
    answered: outage.opensSession && tail[0]?.kind !== 'ephemeral',
    refused: servers.some(({ text }) => text.includes('Refusing')),
  };
  return {
    ensemble,
    acknowledged,
    signs: Object.entries(signs).flatMap(([name, isPresent]) => (isPresent ? name : [])),
    isOrdinary: loss === 'none',
    settings: loss === 'unsynced' ? `${timing}forceSync=no\n` : timing,
    description: JSON.stringify(outage),
  };
}

/** What happens between the loss and the arrival of Muster. */
function goOn(
  ensemble: FileEnsemble,
  outage: ReturnType<typeof drawOutage> & { readonly holder: Server; readonly seen: number },
  write: (times: number) => void,
): void {
  const { holder, seen, elections, rejoin } = outage;
  const others = ensemble.servers.filter((it) => it !== holder);
  if (elections === 0) return;
  for (let election = 0; election < elections; election += 1) {
    ensemble.stop(...others);
    ensemble.start(...others);
  }
  const follower = others.find((it) => it !== ensemble.leader) as Server;
  if (outage.refusesClient)
    ensemble.log(
      follower,
      `Refusing session request for client /10.0.0.9:40000 as it has seen zxid ${hexOf(seen)} our last zxid is ${hexOf(load(follower.disk).zxid)} client must try another server`,
    );
  // The servers accept the client again by the time of the collection.
  ensemble.timeMs += 900_000;
  write(outage.laterWrites);
  ensemble.prefersSnapshots = rejoin === 'snapshot';
  if (rejoin !== 'no') ensemble.start(holder);
  for (const server of others) ensemble.log(server, 'Committing global session 0x1');
  if (outage.endsDown) ensemble.stop(...ensemble.servers);
}
