/** Steps that set an outage up. A step throws if the servers do not reach the state that its case is about. */
import { assert } from '#base/assert.ts';
import { createZkClient } from '#client/client.ts';
import { until } from '#client/testing/until.ts';
import { conf, debianClassPath } from '../ensemble.ts';
import { address, hostFolder, shell } from '../sandbox.ts';
import { issueCertificate } from '../steps.ts';
import { faults, saveVolumes } from './faults.ts';
import type { Hosts } from './hosts.ts';
import { collectFirst } from './operator.ts';

export type Fault = keyof typeof faults;
export type Damage = readonly [id: number, fault: Fault, position?: number];

/** Kills the servers, damages their files and starts some of them. */
export const failure =
  (damage: readonly Damage[], started: readonly number[], killed?: readonly number[]) =>
  async (hosts: Hosts): Promise<void> => {
    await hosts.kill(...(killed ?? hosts.zk.ids));
    for (const [id, fault, position] of damage) faults[fault](hosts, id, position);
    await hosts.start(...started.filter((id) => !hosts.isOff(id)));
  };

/** The servers miss 40 writes. */
export const stale =
  (...ids: number[]) =>
  async (hosts: Hosts) => {
    await hosts.kill(...ids);
    await hosts.zk.untilServing(hosts.zk.ids.filter((id) => !ids.includes(id)));
    await hosts.write(hosts.zk.leader, 40, '/w0');
  };

export const writeIfServing = async (hosts: Hosts) => {
  for (const id of (await hosts.serving()).slice(0, 1)) await hosts.write(id, 10);
};

export const onEach = (ids: readonly number[], fault: Fault) => ids.map((id): Damage => [id, fault]);

/** Each restart on the full volume leaves another empty snapshot. */
export async function fillSnapshotVolume(hosts: Hosts): Promise<void> {
  for (let round = 0; round < 4; round += 1) {
    faults.fullDisk(hosts, 1);
    if ((await hosts.serving()).length > 0) await hosts.write(1, 35);
    await failure([], [1])(hosts);
  }
}

export async function scaleDownHalfway(hosts: Hosts): Promise<void> {
  await hosts.kill(...hosts.zk.ids);
  hosts.zk.configure([1, 2], { 'server.4': null, 'server.5': null });
  await hosts.form(1, 2);
  // Without a route to the first two, the others elect their own leader.
  shell(
    'for user in 1003 1004 1005; do for peer in 1 2; do ip rule add pref 5 uidrange $user-$user to 10.0.0.$peer prohibit; done; done',
  );
  await hosts.form(3, 4, 5);
  await hosts.write(1, 20, '/w0');
  await hosts.write(3, 30);
  shell('while ip rule del pref 5; do :; done');
}

export async function closeLargeSession(hosts: Hosts): Promise<void> {
  const client = createZkClient({ servers: `${address(1)}:2181` });
  for (let index = 0; index < 24; index += 1)
    await client.create({ path: `/e${index}-`.padEnd(100_000, 'x'), mode: 'ephemeral' });
  await client.close();
  await hosts.write(1, 10);
}

export const deleteSome = (hosts: Hosts) => hosts.delete(1, [...hosts.acknowledged.keys()].slice(10));

/** The files keep changing while they are collected. The writer ends with the sandbox. */
export function keepWriting({ zk }: Hosts): void {
  const client = createZkClient({ servers: zk.ids.map((id) => `${address(id)}:2181`).join() });
  setInterval(async () => {
    const created = await client.create({ path: '/load-', mode: 'ephemeralSequential' });
    if (created.ok) await client.delete({ path: created.value });
  }, 250);
}

export const expectServing =
  (...ids: number[]) =>
  (hosts: Hosts) =>
    until(`only servers [${ids}] to serve`, async () => String(await hosts.serving()) === String(ids));

export const expectLogged = (pattern: RegExp) => (hosts: Hosts) =>
  until(String(pattern), () => hosts.zk.ids.some((id) => pattern.test(hosts.log(id))));

/** The servers keep writing to their deleted logs. */
export const deleteWhileRunning =
  (files: 'logs' | 'all', ids?: readonly number[]) => async (hosts: Hosts) => {
    for (const id of ids ?? hosts.zk.ids) {
      faults.noLogs(hosts, id);
      if (files === 'all') shell(`rm -f ${hosts.volume(id, 'snapshot')}/version-2/*`);
    }
    hosts.dependsOnMemory = true;
    await writeIfServing(hosts);
  };

/** Servers 1 and 2 return from old images, and take writes and deletions. Only server 3 has the writes in between. */
export async function restoreOldImages(hosts: Hosts): Promise<void> {
  for (const id of [1, 2]) saveVolumes(id);
  await hosts.write(3, 80, '/w0');
  await hosts.delete(3, ['/w1']);
  await failure(onEach([1, 2], 'oldVolumes'), [1, 2])(hosts);
  await hosts.zk.untilServing([1, 2]);
  await hosts.write(1, 15, '/w2');
  await hosts.delete(1, ['/w5', '/w6', '/w7']);
}

/** Clients have read the tree of server 1, so the repair must leave exactly that. */
export async function expectServedTree(hosts: Hosts): Promise<void> {
  hosts.acknowledged.clear();
  hosts.deleted.clear();
  for (const [path, value] of await hosts.read(1)) hosts.acknowledged.set(path, [value]);
  hosts.attempted.clear();
}

export async function expireCertificates(hosts: Hosts): Promise<void> {
  for (const id of hosts.zk.ids) issueCertificate(id, { days: -1 });
  await failure([], hosts.zk.ids)(hosts);
}

/** The server lines have IP addresses, and that of server 1 is no longer its own. */
export async function changeAddress(hosts: Hosts): Promise<void> {
  const { zk } = hosts;
  for (const id of zk.ids)
    zk.configure(zk.ids, { [`server.${id}`]: `${address(id === 1 ? 11 : id)}:2888:3888` });
  await failure([], zk.ids)(hosts);
}

/** From 3.4, which needs no snapshot, to Debian's release. Only server 3 has a snapshot. */
export async function upgrade(hosts: Hosts): Promise<void> {
  const { zk } = hosts;
  assert(hosts.files(3, 'snapshot').length > 0, 'server 3 has written no snapshot');
  zk.configure(zk.ids, { 'admin.enableServer': 'false' });
  for (const id of zk.ids) zk.writeConf(id, 'java.env', `CLASSPATH=${debianClassPath}\n`);
  await failure(onEach([1, 2], 'noSnapshots'), zk.ids)(hosts);
}

/** As in a second container, which lacks the configuration that the image generates. */
export const collectWithoutConfiguration =
  (variables: string) =>
  async ({ zk }: Hosts) => {
    for (const id of zk.ids) {
      shell('mv conf/zoo.cfg .', hostFolder(id));
      await collectFirst(id, `--with-data --config ${conf}/zoo.cfg --data-dir /var/lib/zookeeper`, variables);
      shell('mv zoo.cfg conf', hostFolder(id));
    }
  };
