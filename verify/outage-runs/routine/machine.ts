/**
 * A host with its own processes, network interface and system folders. A root shell there sees only that host, which
 * the sandbox's own hosts guarantee only for the service user.
 */
import { execFileSync, spawn } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { until } from '#client/testing/until.ts';
import { address, clientHost, hostFolder, hostName, serverHosts, shell, systemPath } from '../sandbox.ts';

const ssh = `#!/bin/sh
case $1 in -*) while [ "\${1:---}" != -- ]; do shift; done; shift ;; esac
host=$(echo "$1" | sed 's/^10[.]0[.]0[.]/zk-/'); shift
[ -f "/srv/$host/init" ] && [ ! -e "/srv/$host/off" ] || { echo "ssh: $host: No route to host" >&2; exit 255; }
exec nsenter -t "$(cat "/srv/$host/init")" -m -u -n -p env -i PATH=/usr/local/sbin:${systemPath} HOME=/tmp \\
  USER=root LANG=C.UTF-8 SSH_CONNECTION=1 sh -c "$*"
`;

/** Replaces the sandbox's loopback addresses with a bridge, and its `ssh` with one that enters a machine as root. */
export function prepareNetwork(): void {
  for (const host of [...serverHosts, clientHost]) shell(`ip address del ${address(host)}/32 dev lo`);
  shell(`while ip rule del pref 10; do :; done; ip link add lan type bridge
    ip address add ${address(clientHost)}/24 dev lan; ip link set lan up`);
  writeFileSync('/srv/bin/ssh', ssh);
}

/** Returns null if the process has already exited. */
function readProcess(read: () => string): string | null {
  try {
    return read();
  } catch (error) {
    if (/ENOENT|ESRCH|EACCES/.test(String(error))) return null;
    throw error;
  }
}

export class Machine {
  readonly host: number;
  readonly #namespace: string;

  private constructor(host: number, init: string) {
    this.host = host;
    this.#namespace = readlinkSync(`/proc/${init}/ns/pid`);
  }

  static async boot(host: number): Promise<Machine> {
    const folder = hostFolder(host);
    const init = `hostname ${hostName(host)}; mkdir ${folder}/etc ${folder}/etc-work
      cp /etc/hosts /etc/group ${folder}/passwd ${folder}/etc
      mount -t overlay -o lowerdir=/etc,upperdir=${folder}/etc,workdir=${folder}/etc-work etc /etc; : > /etc/fstab
      for path in /opt /run /tmp /var/lib /var/log /var/tmp /usr/local/sbin; do mount -t tmpfs tmpfs $path; done
      : > ${folder}/booted; while :; do sleep 3600 || :; done`;
    const namespaces = ['--net', '--mount', '--uts', '--pid', '--fork', '--mount-proc'];
    const child = spawn('unshare', [...namespaces, 'sh', '-ec', init], {
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    child.unref();
    await until(`${hostName(host)} to boot`, () => existsSync(`${folder}/booted`), 20);
    const pid = shell(`pgrep -P ${child.pid} | tee ${folder}/init`).trim();
    shell(
      `ip link add port${host} type veth peer name eth0 netns ${pid}; ip link set port${host} master lan up`,
    );
    const machine = new Machine(host, pid);
    machine.run(`ip link set lo up; ip address add ${address(host)}/24 dev eth0; ip link set eth0 up`);
    return machine;
  }

  /** Throws if a command fails. */
  run(script: string, input = ''): string {
    return execFileSync('/srv/bin/ssh', [hostName(this.host), `set -e; ${script}`], {
      input,
      encoding: 'utf8',
      stdio: 'pipe',
    });
  }

  write(path: string, text: string): void {
    const mode = text.startsWith('#!') ? 755 : 644;
    this.run(`mkdir -p ${dirname(path)}; cat > ${path}; chmod ${mode} ${path}`, text);
  }

  /** The processes with these last arguments, by their ids in the sandbox. */
  processes(...lastArguments: readonly string[]): number[] {
    return readdirSync('/proc')
      .map(Number)
      .filter(
        (pid) =>
          pid > 0 &&
          readProcess(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8'))?.endsWith(
            `${lastArguments.join('\0')}\0`,
          ) &&
          readProcess(() => readlinkSync(`/proc/${pid}/ns/pid`)) === this.#namespace,
      );
  }

  switchOff(): void {
    shell(`ip link set port${this.host} down; : > ${hostFolder(this.host)}/off`);
  }
}
