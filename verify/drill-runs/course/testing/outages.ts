/** The outages in which operators follow the printed routine. Each returns how to remove its cause. */
import { expect } from 'vitest';
import type { LeafName } from '#drills/course/routine.ts';
import { type Host, type Hosts, patience } from './hosts.ts';

interface Outage {
  readonly servers?: 1;
  /** Where an operator without a slip ends. */
  readonly leaf: LeafName;
  cause(hosts: Hosts): Promise<void>;
  removeCause?(hosts: Hosts): Promise<void>;
}

const databases = '$(ls -d data/version-2/ txlog/version-2/ 2>/dev/null)';
const wipe = (host: Host) => host.must(`find ${databases} -type f -delete`);
const saveImage = (host: Host, name: string) => host.must(`tar -cf ${name}.tar ${databases}`);
const restoreImage = (host: Host, name: string) =>
  host.must(`find ${databases} -type f -delete; tar --keep-directory-symlink -xf ${name}.tar`);

async function crashAll({ all }: Hosts): Promise<void> {
  await Promise.all(all.map((host) => host.crash()));
}

/** Server 1 misses the last writes, and server 2 loses its disk. */
async function leaveOneCopy(hosts: Hosts): Promise<void> {
  await hosts.at(1).crash();
  await hosts.write(hosts.at(3));
  await crashAll(hosts);
  await wipe(hosts.at(2));
}

export const outages = {
  crashedServer: {
    leaf: 'rejoin',
    async cause(hosts) {
      await hosts.at(2).crash();
      await hosts.write(hosts.at(3));
    },
  },
  corruptLog: {
    leaf: 'rejoin',
    async cause(hosts) {
      await hosts.at(1).crash();
      await hosts.at(1).must("sed -i 's,</order-5>,</order-?>,' database/log.*");
      await hosts.at(1).start();
      await hosts.write(hosts.at(3));
    },
  },
  emptyMajority: {
    leaf: 'newestFirst',
    async cause(hosts) {
      await crashAll(hosts);
      for (const id of [1, 3]) await wipe(hosts.at(id));
    },
  },
  oldImages: {
    leaf: 'newestFirst',
    async cause(hosts) {
      for (const id of [1, 2]) await saveImage(hosts.at(id), 'old');
      await hosts.write(hosts.at(3));
      await crashAll(hosts);
      for (const id of [1, 2]) await restoreImage(hosts.at(id), 'old');
    },
  },
  higherEpoch: {
    leaf: 'newestFirst',
    async cause(hosts) {
      await leaveOneCopy(hosts);
      await hosts.at(1).must('printf 9 | tee data/version-2/currentEpoch >data/version-2/acceptedEpoch');
    },
  },
  staleQuorum: {
    leaf: 'compare',
    async cause(hosts) {
      await leaveOneCopy(hosts);
      await hosts.serve(hosts.at(1), hosts.at(2));
    },
  },
  runningWithoutLeader: {
    leaf: 'newestFirst',
    async cause(hosts) {
      await crashAll(hosts);
      for (const host of hosts.all) {
        await host.must(`cp servers right; sed -i '/^server.${host.id}/!s/=127.0.0.1/=127.0.0.9/' servers`);
        await host.start();
      }
      for (const host of hosts.all)
        await expect.poll(() => host.type('ask'), patience).toContain('not currently serving');
    },
    async removeCause({ all }) {
      for (const host of all) await host.must('cp right servers');
    },
  },
  /** The files that are visible are those below the mount point. */
  volumeNotMounted: {
    leaf: 'compare',
    async cause(hosts) {
      for (const host of hosts.all) await saveImage(host, 'below');
      await hosts.write(hosts.at(3));
      await crashAll(hosts);
      for (const host of hosts.all) {
        await saveImage(host, 'volume');
        await restoreImage(host, 'below');
        await host.must('echo "/dev/sdb1 $PWD ext4 nofail 0 2" >fstab');
      }
    },
  },
  singleServer: { servers: 1, leaf: 'newestFirst', cause: crashAll },
} as const satisfies Record<string, Outage>;

export type OutageName = keyof typeof outages;
export const outageNamed = (name: OutageName): Outage => outages[name];
