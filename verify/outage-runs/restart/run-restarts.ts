/** Compares the verdicts of `muster doctor` with real restarts, and runs `muster restart` under writes. */
import { deepEqual, equal } from 'node:assert/strict';
import { copyFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { epochOf } from '#api/history/log-ranges.ts';
import { restartCheck } from '#api/outage/restart-check.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { createZkClient } from '#client/client.ts';
import type { Release } from '../releases.ts';
import { runWithSsh } from '../repair/command-operator.ts';
import { Hosts, runOn, workFolder } from '../repair/hosts.ts';
import { address, hostFolder, shell, userId } from '../sandbox.ts';
import { changes } from './changes.ts';
import { runDividedRestarts } from './divided-restarts.ts';

export interface RestartTrials {
  readonly seed: number;
  /** With 0, only the rolling restart runs. */
  readonly count: number;
  /** The trials are rolling restarts in several commands. */
  readonly isDivided: boolean;
}

const sources = 'ssh://zk-1 ssh://zk-2 ssh://zk-3';
const rejoinMsMax = 45_000;

/** One ensemble serves all trials. Throws after a wrong "yes", or if the rolling restart loses anything. */
export async function runRestarts(
  release: Release,
  { seed, count, isDivided }: RestartTrials,
  output: string,
): Promise<void> {
  const hosts = new Hosts(release, { snapshotsOften: true });
  // The first call gives the configurations to their users, which would undo a change.
  await runWithSsh(hosts, ':');
  await hosts.form(1, 2, 3);
  await hosts.write(1, 100);
  mkdirSync(output, { recursive: true });
  if (isDivided || count === 0) {
    try {
      return await (isDivided ? runDividedRestarts(hosts, { seed, count }) : restartUnderWrites(hosts));
    } finally {
      copyFileSync(join(workFolder, 'transcript.txt'), join(output, `restart-${release.name}.txt`));
    }
  }
  const names = Object.keys(changes);
  const wrong = { yes: [] as string[], no: [] as string[] };
  for (let trial = seed; trial < seed + count; trial += 1) {
    const name = names[trial % names.length] ?? '';
    const { verdict, hasRejoined } = await runTrial(hosts, name, trial);
    const [safe, truth] = [verdict?.safe, hasRejoined ? 'rejoined' : 'failed'];
    console.log(`${trial} ${name}: ${safe}, ${truth}. ${verdict?.obstacles[0]?.what ?? ''}`);
    if ((safe === 'yes') !== hasRejoined) wrong[hasRejoined ? 'no' : 'yes'].push(name);
  }
  console.log(
    `Wrong "yes": ${wrong.yes.join(', ') || 'none'}. Wrong "no" or "unknown": ${wrong.no.join(', ') || 'none'}.`,
  );
  equal(wrong.yes.length, 0);
}

async function askDoctor(hosts: Hosts) {
  const { stdout, stderr } = await runWithSsh(hosts, `muster doctor --json ${sources}`);
  if (!stdout.includes('"servers"')) throw new Error(stdout + stderr);
  return restartCheck.parse(JSON.parse(stdout));
}

/** Changes a follower and restarts it. A second start restores its files, unless the change was harmless. */
async function runTrial(hosts: Hosts, name: string, seed: number) {
  const random = createSeededRandom(String(seed));
  await hosts.zk.untilServing();
  const { leader, ids } = hosts.zk;
  const id = ((leader + random.below(2)) % ids.length) + 1;
  await hosts.write(leader, 3 + random.below(20));
  // Muster takes a file that is at most a second newer than the JVM to have been read by it.
  await sleep(1_000);
  const [folder, log, snapshot] = [
    hostFolder(id),
    hosts.files(id, 'log').at(-1),
    hosts.files(id, 'snapshot').at(-1),
  ];
  shell(
    `rm -rf saved; mkdir saved; cp -a conf data saved
    ID=${id} LEADER=${leader} LOG=${log} SNAPSHOT=${snapshot} N=${random.below(100)}; ${changes[name]}`,
    folder,
  );
  const verdict = (await askDoctor(hosts)).servers.find((it) => it.name === `zk-${id}`);
  await hosts.kill(id);
  const hasRejoined = await rejoins(hosts, id);
  if (!hasRejoined || verdict?.safe !== 'yes' || /SNAPSHOT|filler/.test(changes[name] ?? '')) {
    await hosts.kill(id);
    shell('rm -rf conf/* data/* txlog/*; cp -a saved/conf saved/data .', folder);
    equal(await rejoins(hosts, id), true, hosts.log(id));
  }
  shell('cmp -s saved/conf/zoo.cfg conf/zoo.cfg || cat saved/conf/zoo.cfg > conf/zoo.cfg', folder);
  return { verdict, hasRejoined };
}

async function rejoins(hosts: Hosts, id: number): Promise<boolean> {
  await runOn(id, 'bin/zkServer.sh start');
  const deadline = Date.now() + rejoinMsMax;
  while (!(await hosts.zk.srvr(id)).includes('Mode: ')) {
    if (Date.now() > deadline || shell(`pgrep -u ${userId(id)} -x java || :`) === '') return false;
    await sleep(200);
  }
  if (!(await hosts.zk.srvr(id)).includes('Mode: follower')) return false;
  const before = hosts.acknowledged.size;
  await hosts.write(id, 1);
  if (hosts.acknowledged.size === before || !(await hosts.serving()).includes(id)) return false;
  const values = await hosts.read(id);
  return [...hosts.acknowledged].every(([path, written]) => values.get(path) === written.at(-1));
}

async function restartUnderWrites(hosts: Hosts): Promise<void> {
  const { zk } = hosts;
  const epoch = async () => epochOf(Number(/Zxid: (\w+)/.exec(await zk.srvr(zk.leader))?.[1]));
  const processes = () => shell('pgrep -x java').trim().split('\n');
  const [firstEpoch, firstProcesses] = [await epoch(), processes()];
  const client = createZkClient({
    servers: zk.ids.map((id) => `${address(id)}:2181`).join(),
    sessionTimeoutMs: 10_000,
  });
  equal((await client.create({ path: '/session', data: Buffer.alloc(0), mode: 'ephemeral' })).ok, true);
  const written: string[] = [];
  let isWriting = true;
  const writing = (async () => {
    for (let index = 0; isWriting; index += 1) {
      const path = `/w-rolling-${index}`;
      if ((await client.create({ path, data: Buffer.from(path) })).ok) written.push(path);
      if (index % 100 === 0) for (const id of zk.ids) purge(hosts, id);
      await sleep(50);
    }
  })();
  zk.configure(zk.ids, { initLimit: 70 });
  shell(`${changes['largerHeap']}`, hostFolder(1));
  // No check has seen the former configuration. The restart must not need a confirmation for that.
  deepEqual(
    (await askDoctor(hosts)).servers.map(({ safe }) => safe),
    ['unknown', 'unknown', 'unknown'],
  );
  const { isSuccess, stdout, stderr } = await runWithSsh(
    hosts,
    // The first run is killed while it has a server stopped.
    `muster restart --yes ${sources} &
    while [ $(pgrep -c -x java) -ge 3 ]; do kill -0 $! || exit; sleep 0.1; done
    kill -9 $!; wait; muster restart --yes ${sources}`,
  );
  isWriting = false;
  await writing;
  equal(isSuccess, true, stdout + stderr);
  equal(
    processes().filter((pid) => !firstProcesses.includes(pid)).length,
    3,
    'every server has a new process',
  );
  equal((await client.getData('/session')).ok, true, 'the session has survived');
  await client.close();
  for (const id of zk.ids) {
    const values = await hosts.read(id);
    equal(written.filter((path) => values.get(path) !== path).length, 0, `server ${id} has every write`);
  }
  await zk.untilServing();
  equal(await epoch(), firstEpoch + 1, 'there was one election');
  console.log(`The rolling restart kept all ${written.length} writes and the session, with one election.`);
}

/** Like ZooKeeper's purge, it keeps the newest snapshots and the logs that they need. */
function purge(hosts: Hosts, id: number): void {
  const zxidOf = (path = '') => Number(`0x${path.split('.').at(-1)}`);
  const snapshots = hosts.files(id, 'snapshot');
  const logs = hosts.files(id, 'log').filter((path) => zxidOf(path) <= zxidOf(snapshots.at(-8)));
  shell(`rm -f ${[...logs.slice(0, -1), ...snapshots.slice(0, -8)].join(' ')}`);
}
