/** Outages in which no disk loses anything: kills, pauses, partitions and reboots under pipelined writes. */
import { rmSync } from 'node:fs';
import { createSeededRandom } from '#base/seeded-random.ts';
import { until } from '#client/testing/until.ts';
import { address, shell, userId } from '../sandbox.ts';
import type { RepairCase } from './cases.ts';
import type { Hosts } from './hosts.ts';

interface Failure {
  /** `crash` is a partition, after which the server is killed. `reboot` kills all servers. */
  readonly kind: 'kill' | 'pause' | 'partition' | 'crash' | 'reboot';
  readonly ofLeader: boolean;
  /** What the remaining quorum does. With `idle`, no client connects. */
  readonly next: 'idle' | 'read' | 'write' | 'purge';
}

const signal = (id: number, name: 'STOP' | 'CONT') =>
  shell(`kill -${name} $(pgrep -u ${userId(id)} -x java)`);

function isolate({ zk }: Hosts, id: number): void {
  const rule = (from: number, to: number) =>
    `ip rule add pref 5 uidrange ${userId(from)}-${userId(from)} to ${address(to)} blackhole`;
  shell(zk.ids.flatMap((other) => (other === id ? [] : [rule(id, other), rule(other, id)])).join(';'));
}

/** Keeps three snapshots and their logs, as `autopurge` does. */
export function purge(hosts: Hosts, id: number): void {
  const zxidOf = (path = '.0') => Number(`0x${path.split('.').at(-1)}`);
  const snapshots = hosts.files(id, 'snapshot');
  const logs = hosts.files(id, 'log').filter((path) => zxidOf(path) <= zxidOf(snapshots.at(-3)));
  for (const path of [...snapshots.slice(0, -3), ...logs.slice(0, -1)]) rmSync(path);
}

async function readFromLeader({ pipeline, zk }: Hosts): Promise<void> {
  const contradiction = await pipeline.read(zk.leader);
  if (contradiction !== null) throw new Error(`ZooKeeper itself has diverged: ${contradiction}`);
}

/** Returns the servers that it has killed. A paused or isolated server returns by itself. */
async function inject(hosts: Hosts, { kind, ofLeader, next }: Failure): Promise<readonly number[]> {
  const { zk, pipeline } = hosts;
  const id = ofLeader ? zk.leader : (zk.leader % hosts.voters.length) + 1;
  const others = zk.ids.filter((other) => other !== id);
  await pipeline.writeDuring(zk.leader, () => {
    if (kind === 'kill' || kind === 'reboot') return hosts.kill(...(kind === 'kill' ? [id] : zk.ids));
    return kind === 'pause' ? signal(id, 'STOP') : isolate(hosts, id);
  });
  if (kind === 'reboot') return zk.ids;
  if (kind === 'crash') await hosts.kill(id);
  await until('another leader', () => zk.untilServing(others).then(() => zk.leader !== id));
  if (next !== 'idle') await readFromLeader(hosts);
  if (next === 'write') await pipeline.writeDuring(zk.leader, () => undefined);
  if (next === 'purge') await hosts.write(zk.leader, 150);
  for (const other of next === 'purge' ? others : []) purge(hosts, other);
  shell('while ip rule del pref 5; do :; done');
  if (kind === 'pause') signal(id, 'CONT');
  return kind === 'kill' || kind === 'crash' ? [id] : [];
}

/** The last failure is left to the repair. With `endsDown`, the remaining servers are then killed too. */
function ordinary(
  name: string,
  failures: readonly Failure[],
  endsDown: boolean,
  rest: Partial<RepairCase>,
): RepairCase {
  return {
    name,
    evidence: 'archivesWithData',
    ...(!endsDown && failures.at(-1)?.kind !== 'reboot' && { keepsServing: true }),
    description: JSON.stringify({ failures, endsDown, ...rest }),
    configure: (zk) => zk.configure(zk.ids, { syncLimit: 16 }),
    async breakServers(hosts) {
      for (const failure of failures) {
        const killed = await inject(hosts, failure);
        if (failure === failures.at(-1)) break;
        await hosts.start(...killed);
        await until('one leader', async () => {
          const reports = await Promise.all(hosts.zk.ids.map((id) => hosts.zk.srvr(id)));
          return reports.filter((it) => /Mode: (?:follower|observer)/.test(it)).length === reports.length - 1;
        });
        await hosts.zk.untilServing();
        await readFromLeader(hosts);
      }
      if (endsDown) await hosts.kill(...hosts.zk.ids);
    },
    ...rest,
  };
}

export const leaderCrashes: readonly RepairCase[] = (['idle', 'read', 'write', 'purge'] as const).map(
  (next) =>
    ordinary(`leader-crash-${next}`, [{ kind: 'crash', ofLeader: true, next }], false, {
      snapshotsOften: next === 'purge',
    }),
);

export function ordinaryCase(seed: number): RepairCase {
  const random = createSeededRandom(String(seed));
  const pick = <const Item>(...items: readonly Item[]) => items[random.below(items.length)] as Item;
  const failures = Array.from({ length: pick(2, 2, 3) }, () => ({
    kind: pick('kill', 'pause', 'partition', 'crash', 'crash', 'reboot'),
    ofLeader: pick(true, true, true, false),
    next: pick('idle', 'read', 'write', 'purge'),
  }));
  return ordinary(`ordinary-${seed}`, failures, pick(true, false, false), {
    voters: pick(3, 3, 3, 3, 3, 5),
    hasLogVolume: pick(true, false),
    snapshotsOften: pick(true, false),
    release: pick('3.4.14', '3.5.9', '3.8.0-debian', '3.9.3'),
  });
}
