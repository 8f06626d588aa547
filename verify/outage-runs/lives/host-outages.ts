/** Outages that a host or a repair by hand causes. A measured fact decides each, so none needs a text log. */
import { appendFileSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { runOn } from '../repair/hosts.ts';
import { address, hostFolder, hostName, shell } from '../sandbox.ts';
import { moveAside } from './host-variations.ts';
import { type Life, pick } from './life.ts';
import type { Outage } from './outages.ts';

/** Returns the hosts of a random smallest majority of the voters. */
function majority({ members, random }: Life): readonly number[] {
  const voters = members.voters.map(({ host }) => host);
  const first = random.below(voters.length);
  return [...voters.slice(first), ...voters.slice(0, first)].slice(0, (voters.length >> 1) + 1);
}

/** Restarts the servers, and waits long enough for an election. */
async function reboot({ hosts }: Life, ids: readonly number[]): Promise<void> {
  await hosts.kill(...ids);
  await hosts.launch(...ids);
  await sleep(8_000);
}

export const hostOutages = {
  /** The servers end at their next new file, or lose their quorum. */
  fullDisks: {
    weight: () => 4,
    async run(life) {
      const full = majority(life);
      for (const host of full)
        shell('mount -o remount,size=8m "$PWD"; ! cat /dev/zero >> other.log', `${hostFolder(host)}/data`);
      await reboot(life, full);
      life.remedies.push({
        name: 'enlarged the volumes',
        request: /Enlarge|[Ff]ree space/,
        apply: () => full.map((host) => shell(`mount -o remount,size=512m ${hostFolder(host)}/data`)),
      });
      return `hosts ${full}`;
    },
  },
  /** After a reboot, each host's own name resolves to a loopback address. */
  ownNamesOnLoopback: {
    weight: () => 4,
    async run(life) {
      const { memberHosts } = life.members;
      const fileOf = (host: number) => `${hostFolder(host)}/conf/hosts`;
      const correct = readFileSync(fileOf(memberHosts[0] ?? 1), 'utf8');
      for (const host of memberHosts) {
        writeFileSync(fileOf(host), correct.replace(`${address(host)} `, `127.0.1.${host} `));
        appendFileSync(`${hostFolder(host)}/mounts`, `mount --bind ${fileOf(host)} /etc/hosts\n`);
      }
      await reboot(life, memberHosts);
      life.remedies.push({
        name: 'corrected /etc/hosts',
        request: /\/etc\/hosts/,
        apply: () => memberHosts.map((host) => writeFileSync(fileOf(host), correct)),
      });
      return '';
    },
  },
  /** After a power cut, someone deletes or renames the newest log on a majority, and starts it. The others are intact. */
  newestLogsRemoved: {
    weight: () => 4,
    async run(life) {
      const { hosts, members, random } = life;
      await hosts.kill(...members.memberHosts);
      await hosts.launch(...members.memberHosts);
      await members.untilServing();
      // Without a whole session in the removed logs, no file shows that their writes were committed.
      const newestLogs = () => members.memberHosts.map((host) => hosts.files(host, 'log').at(-1)).join();
      await hosts.write(hosts.zk.leader, 25);
      for (let before = ''; before !== newestLogs(); await hosts.write(hosts.zk.leader, 2))
        before = newestLogs();
      await hosts.kill(...members.memberHosts);
      const started = majority(life);
      const ways = started.map((host) => {
        const [log = '', way] = [hosts.files(host, 'log').at(-1), pick(random, ['deleted', 'renamed'])];
        if (way === 'deleted') rmSync(log);
        else renameSync(log, `${log}.bak`);
        return `${way} on ${host}`;
      });
      await hosts.launch(...started);
      await hosts.zk.untilServing(started);
      await hosts.write(hosts.zk.leader, 4);
      life.needsDecision = true;
      life.remedies.push({
        name: 'ran the printed commands',
        request: /On its host/,
        async apply(lastLines) {
          for (const [, name, command = ''] of lastLines.matchAll(/\((zk-\d|[\d.]+)\).*On its host.*`(.*)`/g))
            await runOn(started.find((it) => [hostName(it), address(it)].includes(name ?? '')) ?? 0, command);
        },
      });
      return ways.join(', ');
    },
  },
  /** After a power cut, someone moves the data aside on every server, and may start them empty. */
  allMovedAside: {
    weight: () => 2,
    async run(life) {
      const { hosts, members, random } = life;
      await hosts.kill(...members.memberHosts);
      for (const host of members.memberHosts) moveAside(life, host);
      life.needsDecision = true;
      if (random.below(2) === 0) return '';
      await hosts.launch(...members.memberHosts);
      await members.untilServing();
      return 'started empty';
    },
  },
  /** A template puts the client port on a loopback address, and every server is restarted. */
  clientPortsOnLoopback: {
    weight: ({ members }) => (members.usesReconfig ? 0 : 2),
    async run(life) {
      const { hosts, members } = life;
      const restartOn = (addressOf: (host: number) => string) => {
        for (const host of members.memberHosts)
          hosts.zk.configure([host], { clientPortAddress: addressOf(host) });
        return reboot(life, members.memberHosts);
      };
      await restartOn((host) => `127.0.1.${host}`);
      life.remedies.push({
        name: 'corrected clientPortAddress',
        request: /clientPortAddress/,
        apply: () => restartOn(address),
      });
      return '';
    },
  },
} satisfies Record<string, Outage>;
