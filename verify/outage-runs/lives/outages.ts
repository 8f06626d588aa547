/** The outage that ends a life. In each, some disk still has every acknowledged write. */
import { faults } from '../repair/faults.ts';
import { hostFolder, shell } from '../sandbox.ts';
import { changesOfMembership, chooseWeighted } from './events.ts';
import { type Life, pick } from './life.ts';
import type { Server } from './membership.ts';

/** `firstList` is the membership with which the life began. */
export type Outage = {
  readonly weight: (life: Life) => number;
  /** Returns what it has chosen. */
  readonly run: (life: Life, firstList: readonly Server[]) => Promise<string>;
};

const follower = ({ members, hosts, random }: Life) =>
  pick(
    random,
    members.voters.filter(({ host }) => host !== hosts.zk.leader),
  );

/** Writes are in flight when the servers end. */
const crash = ({ hosts }: Life, victims: readonly number[]) =>
  hosts.pipeline.writeDuring(hosts.zk.leader, () => hosts.kill(...victims));

const powerCut = (life: Life) => crash(life, life.members.memberHosts);

export const outages = {
  powerCut: { weight: () => 4, run: (life) => powerCut(life).then(() => '') },
  /** One member starts with its host, and so does the last retired server, whose unit nobody has disabled. */
  powerCutWithAutostart: {
    weight: () => 2,
    async run(life) {
      await powerCut(life);
      const started = [pick(life.random, life.members.memberHosts), ...life.members.retired.slice(-1)];
      await life.hosts.launch(...started);
      return `hosts ${started} start`;
    },
  },
  powerCutWithDamage: {
    weight: () => 3,
    async run(life) {
      const { host } = follower(life);
      const fault = pick(life.random, ['badChecksum', 'noData', 'noMyid', 'emptyEpoch', 'badSnapshots']);
      await life.hosts.kill(...life.members.memberHosts);
      faults[fault](life.hosts, host);
      return `${fault} on host ${host}`;
    },
  },
  followerDown: {
    weight: () => 2,
    async run(life) {
      const { host } = follower(life);
      await crash(life, [host]);
      return `host ${host}`;
    },
  },
  majorityDown: {
    weight: () => 2,
    async run(life) {
      const { members, hosts } = life;
      const voters = members.leaderLast(members.voters.map(({ host }) => host)).toReversed();
      const victims = voters.slice(0, Math.ceil(voters.length / 2));
      await crash(life, victims);
      return `hosts ${victims}, of which ${hosts.zk.leader} led`;
    },
  },
  /** A cleaner of old files removes `myid` under every running server. It has stopped only the one that reboots. */
  myidRemoved: {
    weight: () => 2,
    async run(life) {
      const { host } = follower(life);
      for (const member of life.members.memberHosts) shell('rm data/myid', hostFolder(member));
      await life.hosts.kill(host);
      return `host ${host} reboots`;
    },
  },
  /** Configuration management writes the first server list to one host again. */
  outdatedTemplate: {
    weight: ({ members }) => (members.retired.length > 0 && !members.usesReconfig ? 3 : 0),
    async run(life, firstList) {
      const { members } = life;
      const founders = members.voters.filter(({ host }) => firstList.some((it) => it.host === host));
      const target = pick(life.random, founders.length > 0 ? founders : members.voters);
      members.writeList([target], firstList);
      const isPowerCut = life.random.below(2) === 0;
      await life.hosts.kill(...(isPowerCut ? members.memberHosts : [target.host]));
      return `host ${target.host}${isPowerCut ? ', and a power cut' : ' reboots'}`;
    },
  },
  /** A follower is down during one more change of membership, and keeps the list from before. */
  missedChange: {
    weight: ({ members }) => (members.spareHosts > 0 ? 3 : 0),
    async run(life) {
      const { members, hosts } = life;
      const { host } = follower(life);
      await hosts.kill(host);
      const [name, change] = chooseWeighted(changesOfMembership, life);
      await change.run(life, [host]);
      await hosts.write(hosts.zk.leader, 10);
      const isPowerCut = life.random.below(2) === 0;
      if (isPowerCut) await hosts.kill(...members.memberHosts);
      return `host ${host} misses ${name}${isPowerCut ? ', and a power cut' : ''}`;
    },
  },
} satisfies Record<string, Outage>;
