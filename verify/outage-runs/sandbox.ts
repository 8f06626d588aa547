/**
 * Makes private Linux namespaces look like several hosts. Each host has a loopback address, a user id whose
 * connections originate from that address, and its own view of the configuration and data directories.
 */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { openSync, writeFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { assert } from '#base/assert.ts';

/** The arguments of `unshare`. The PID namespace ends every server with its scenario, and its shell reaps orphans. */
export const namespaces = [
  '--net',
  '--mount',
  '--uts',
  '--pid',
  '--fork',
  '--kill-child',
  '--mount-proc',
  'sh',
  '-c',
  '"$@"; exit',
  'sh',
];

export const clientHost = 50;
export const serverHosts: readonly number[] = [1, 2, 3, 4, 5, 6, 7];
const hosts = [...serverHosts, clientHost];

export const hostName = (host: number): string => (host === clientHost ? 'app-1' : `zk-${host}`);
export const address = (host: number): string => `10.0.0.${host}`;
export const userId = (host: number): number => 1000 + host;
/** Contains `conf`, the volumes `data`, `txlog` and `large`, the file `log` and the folders `logs` and `tmp`. */
export const hostFolder = (host: number): string => `/srv/${hostName(host)}`;
export const hostsFile = hosts.map((host) => `${address(host)} ${hostName(host)}\n`).join('');

export const systemPath = '/usr/sbin:/usr/bin:/sbin:/bin';

/**
 * `onHost NAME USER COMMAND...` runs a command with the folders of a host, and shows it only that user's processes. The
 * host's script `mounts` can add further folders.
 */
export const onHost = '/srv/bin/on-host';
const onHostScript = `#!/bin/sh
exec unshare --mount --uts sh -ec 'hostname $0; user=$1; shift; mount --rbind /srv/opt /opt; cd /opt/zookeeper
  mount --bind /srv/$0/conf conf; mount --bind /srv/$0/logs logs; mount -t proc -o hidepid=2 proc /proc
  mount --bind /srv/$0/data /var/lib/zookeeper; mount --bind /srv/$0/txlog /var/lib/zookeeper-log
  mount --bind /srv/$0/passwd /etc/passwd; mount --bind /srv/$0/tmp /tmp
  [ ! -f /srv/$0/mounts ] || . /srv/$0/mounts
  exec setpriv --reuid $user --regid 1000 --clear-groups "$@"' "$@"
`;

export function shell(script: string, cwd = '/'): string {
  return execFileSync('sh', ['-ec', script], { cwd, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
}

/** `mounts` maps folders under `/opt/zookeeper` to their sources. */
export function prepareSandbox(mounts: Readonly<Record<string, string>>): void {
  assert(process.ppid === 1 && Object.keys(networkInterfaces()).length === 0, 'not in private namespaces');
  shell(`mount -t tmpfs tmpfs /srv; mkdir -p /srv/bin /srv/opt/zookeeper/conf /srv/opt/zookeeper/logs; ip link set lo up
    ip rule add pref 100 lookup local; ip rule del pref 0`);
  for (const [name, source] of Object.entries(mounts)) {
    const target = `/srv/opt/zookeeper/${name}`;
    execFileSync('mount', ['--bind', '--mkdir', source, target]);
  }
  const users = hosts.map((host) => `zookeeper:x:${userId(host)}:1000::/var/lib/zookeeper:/bin/false\n`);
  writeFileSync('/srv/passwd', `root:x:0:0::/root:/bin/sh\n${users.join('')}`);
  writeFileSync('/srv/group', 'root:x:0:\nzookeeper:x:1000:\n');
  writeFileSync('/srv/hosts', `127.0.0.1 localhost\n${hostsFile}`);
  writeFileSync(onHost, onHostScript, { mode: 0o755 });
  shell(`mount --bind /srv/hosts /etc/hosts; mount --bind /srv/passwd /etc/passwd; mount --bind /srv/group /etc/group
    mount -t tmpfs tmpfs /var/lib; mkdir /var/lib/zookeeper /var/lib/zookeeper-log`);
  for (const host of hosts) {
    const folder = hostFolder(host);
    const user = userId(host);
    shell(`ip address add ${address(host)}/32 dev lo
      ip rule add pref 10 uidrange ${user}-${user} lookup ${host}
      ip route add local 10.0.0.0/24 dev lo src ${address(host)} table ${host}
      mkdir -p ${folder}/conf ${folder}/data; mkdir -m 1777 ${folder}/tmp; : > ${folder}/log
      install -d -o ${user} -g 1000 ${folder}/logs ${folder}/txlog ${folder}/large; grep -E 'x:(0|${user}):' /srv/passwd > ${folder}/passwd
      mount -t tmpfs -o size=512m,mode=755,uid=${user},gid=1000 tmpfs ${folder}/data`);
  }
  // The scenario's own connections come from the application's host.
  shell(`ip rule add pref 10 uidrange 0-0 lookup ${clientHost}
    tc qdisc add dev lo root handle 1: htb`);
}

/** Standard output and standard error are appended to the host's log. */
export function spawnOn(host: number, command: readonly string[]): ChildProcess {
  const log = openSync(`${hostFolder(host)}/log`, 'a');
  return spawn(onHost, [hostName(host), String(userId(host)), ...command], {
    env: { PATH: systemPath, LANG: 'C.UTF-8', TZ: 'UTC' },
    stdio: ['pipe', log, log],
  });
}

/** Drops the packets that match all of tc's u32 selectors, or limits them to `rate`. */
export function restrictTraffic(selectors: readonly string[], rate?: string): void {
  const matches = selectors.map((selector) => `match ip ${selector}`).join(' ');
  shell(`tc class replace dev lo parent 1: classid 1:1 htb rate ${rate ?? '1mbit'}
    tc qdisc replace dev lo parent 1:1 pfifo limit ${rate === undefined ? 0 : 1000}
    tc filter add dev lo parent 1: protocol ip u32 ${matches} flowid 1:1`);
}

export function restoreTraffic(): void {
  shell('tc filter del dev lo parent 1:');
}
