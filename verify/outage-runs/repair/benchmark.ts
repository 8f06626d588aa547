/** Compares `muster recover`, `doctor` and `restart` with the same work by hand. */
import { randomBytes } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { createPart, createZkClient } from '#client/client.ts';
import { until } from '#client/testing/until.ts';
import { median } from '../../bench/samples.ts';
import { address, hostName } from '../sandbox.ts';
import type { RepairCase } from './cases.ts';
import { runWithSsh, sourcesOf } from './command-operator.ts';
import type { Hosts } from './hosts.ts';

const rounds = 3;
const transferLog = '/srv/ssh-transfers.log';

async function fill({ zk }: Hosts, znodes: number): Promise<void> {
  const client = createZkClient({ servers: `${address(zk.leader)}:2181` });
  for (let parent = 0; parent < znodes / 1_000; parent += 1) {
    const parts = Array.from({ length: 1_000 }, (_, index) =>
      createPart({
        path: `/large-${parent}${index === 0 ? '' : `/${index}`}`,
        data: Buffer.from(randomBytes(100).toString('hex')),
      }),
    );
    if (!(await client.multi(parts)).ok) throw new Error('The ensemble did not store the tree');
  }
  await client.close();
}

/** In seconds: until the server serves, and until the command ends. */
async function measure(hosts: Hosts, id: number, command: string): Promise<readonly [number, number]> {
  await hosts.kill(id);
  const startedMs = performance.now();
  const seconds = () => (performance.now() - startedMs) / 1_000;
  const running = runWithSsh(hosts, command);
  while (!(await hosts.zk.srvr(id)).includes('Mode: ') && seconds() < 300) await sleep(100);
  const serving = seconds();
  if (!(await running).isSuccess) throw new Error(`${command} has failed`);
  return [serving, seconds()];
}

const followerBenchmark: RepairCase = {
  name: 'large-follower',
  hasLogVolume: true,
  observers: 1,
  configure: (zk) => zk.configure(zk.ids, { preAllocSize: null }),
  async breakServers(hosts) {
    await fill(hosts, 100_000);
    const id = hosts.zk.leader === 1 ? 2 : 1;
    for (let round = 0; round < rounds; round += 1) {
      const [manual] = await measure(hosts, id, `ssh ${hostName(id)} /opt/zookeeper/bin/zkServer.sh start`);
      const [serving, verified] = await measure(hosts, id, `muster recover --yes ${sourcesOf(hosts.zk.ids)}`);
      const [a, b, ratio, c] = [manual, serving, serving / manual, verified].map((value) => value.toFixed(1));
      console.log(`By hand: ${a} s. With muster recover: ${b} s (${ratio} times), verified after ${c} s.`);
    }
  },
};

/** Writes until each server has this many further snapshots, each with a log of its own. */
async function addSnapshots(hosts: Hosts, count: number): Promise<void> {
  const { zk } = hosts;
  const fewest = () => Math.min(...zk.ids.map((id) => hosts.files(id, 'snapshot').length));
  const wanted = fewest() + count;
  const client = createZkClient({ servers: `${address(zk.leader)}:2181` });
  while (fewest() < wanted) {
    const request = { path: '/large-0', data: Buffer.alloc(0) };
    const results = await Promise.all(Array.from({ length: 100 }, () => client.setData(request)));
    if (!results.every((it) => it.ok)) throw new Error('The ensemble has refused a write');
  }
  await client.close();
  // A snapshot that is still being written would be read in addition to the one before it.
  const isFinished = (path = '') => readFileSync(path).subarray(-5).equals(Buffer.from('\0\0\0\x01/'));
  await until('the snapshots', () => zk.ids.every((id) => isFinished(hosts.files(id, 'snapshot').at(-1))));
}

async function secondsOf(hosts: Hosts, command: string): Promise<number> {
  const startedMs = performance.now();
  const { isSuccess, stdout, stderr } = await runWithSsh(hosts, command);
  if (!isSuccess) throw new Error(`${command} has failed: ${stderr}${stdout}`);
  return (performance.now() - startedMs) / 1_000;
}

/** The median of the rounds. */
async function measureDoctor(hosts: Hosts) {
  const results = [];
  for (let round = 0; round < rounds; round += 1) {
    writeFileSync(transferLog, '');
    const seconds = await secondsOf(hosts, `SSH_LOG=${transferLog} muster doctor ${sourcesOf(hosts.zk.ids)}`);
    const counts = [...readFileSync(transferLog, 'utf8').matchAll(/Transferred: sent \d+, received (\d+)/g)];
    if (counts.length === 0) throw new Error('ssh has not reported its traffic');
    results.push({ seconds, mebibytes: counts.reduce((sum, [, bytes]) => sum + Number(bytes), 0) / 2 ** 20 });
  }
  const snapshots = hosts.zk.ids.flatMap((id) => hosts.files(id, 'snapshot')).length;
  const [seconds, mebibytes] = [
    median(results.map((it) => it.seconds)),
    median(results.map((it) => it.mebibytes)),
  ];
  console.log(
    `muster doctor with ${snapshots} snapshots: ${seconds.toFixed(1)} s, ${mebibytes.toFixed(1)} MiB.`,
  );
  return { seconds, mebibytes };
}

/** The leader comes last, and all servers must serve before the next stop. */
async function restartByHand(hosts: Hosts): Promise<number> {
  const { zk } = hosts;
  const reports = await Promise.all(zk.ids.map((id) => zk.srvr(id)));
  const leads = (id: number) => Number(reports[zk.ids.indexOf(id)]?.includes('Mode: leader'));
  const startedMs = performance.now();
  for (const id of zk.ids.toSorted((a, b) => leads(a) - leads(b))) {
    for (const verb of ['stop', 'start'])
      await secondsOf(hosts, `ssh ${hostName(id)} /opt/zookeeper/bin/zkServer.sh ${verb}`);
    await until('all servers', async () => (await hosts.serving()).length === zk.ids.length, 50);
  }
  return (performance.now() - startedMs) / 1_000;
}

const maintenanceBenchmark: RepairCase = {
  name: 'maintenance',
  hasLogVolume: true,
  configure: (zk) => zk.configure(zk.ids, { preAllocSize: null, snapCount: 1_000 }),
  async breakServers(hosts) {
    // Thirty snapshots must fit on a host's volume of 512 MiB.
    await fill(hosts, 30_000);
    await addSnapshots(hosts, 2);
    const few = await measureDoctor(hosts);
    await addSnapshots(hosts, 27);
    const many = await measureDoctor(hosts);
    const [time, bytes] = [many.seconds / few.seconds, many.mebibytes / few.mebibytes].map((it) =>
      it.toFixed(2),
    );
    console.log(`With ten times the history: ${time} times as long, and ${bytes} times the bytes.`);
    for (let round = 0; round < rounds; round += 1) {
      const manual = await restartByHand(hosts);
      const seconds = await secondsOf(hosts, `muster restart --yes ${sourcesOf(hosts.zk.ids)}`);
      const [a, b, ratio] = [manual, seconds, seconds / manual].map((value) => value.toFixed(1));
      console.log(`Rolling restart by hand: ${a} s. With muster restart: ${b} s (${ratio} times).`);
    }
    // The verification that ends every case copies the whole history, for which the sandbox has no room.
    for (const id of hosts.zk.ids) {
      const obsolete = [...hosts.files(id, 'snapshot').slice(0, -3), ...hosts.files(id, 'log').slice(0, -8)];
      for (const path of obsolete) rmSync(path);
    }
  },
};

export const benchmarkCases = [followerBenchmark, maintenanceBenchmark];
