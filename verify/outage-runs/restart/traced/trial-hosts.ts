/** The host on which a copy of a server is changed and restarted: in the sandbox, or on a named target with real systemd. */
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { shellQuote } from '#base/command-text.ts';
import type { Release } from '../../releases.ts';
import { runWithSsh, sourcesOf } from '../../repair/command-operator.ts';
import { Hosts, type Outcome, runOn } from '../../repair/hosts.ts';
import { hostFolder, shell, userId } from '../../sandbox.ts';
import systemctl from './systemctl.sh?raw';

export interface TrialHost {
  /** It does not exist yet. Only files in it are changed. */
  readonly folder: string;
  /** A command that prints the pid of the host's own server. */
  readonly originalPid: string;
  asRoot(script: string): Promise<Outcome>;
  stopOriginal(): Promise<unknown>;
  startOriginal(): Promise<unknown>;
  /** Runs `muster doctor --json`, with this host as the first source. */
  doctor(): Promise<Outcome>;
}

export async function sandboxHost(release: Release): Promise<TrialHost> {
  const hosts = new Hosts(release, {});
  await runWithSsh(hosts, ':');
  await hosts.form(1, 2, 3);
  await hosts.write(1, 10);
  installSystemctl();
  return {
    folder: `${hostFolder(1)}/trial`,
    originalPid: `pgrep -u ${userId(1)} -x java`,
    asRoot: (script) => runOn(1, script, 'root'),
    stopOriginal: () => hosts.kill(1),
    startOriginal: () => hosts.form(1),
    doctor: () => runWithSsh(hosts, `muster doctor --json ${sourcesOf([1, 2, 3])}`),
  };
}

/** Muster finds the unit of a process in its control group, so each login gets a file in place of that one. */
function installSystemctl(): void {
  const state = `${hostFolder(1)}/systemd`;
  for (const name of ['bin', 'units']) mkdirSync(join(state, name), { recursive: true });
  writeFileSync(`${state}/bin/systemctl`, systemctl, { mode: 0o755 });
  shell('echo 0::/system.slice/muster-trial.service > cgroup; : > paths; : > loaded', state);
  writeFileSync(
    `${hostFolder(1)}/mounts`,
    `mount --bind ${state}/bin /usr/local/bin; mount --bind ${state}/units /etc/systemd/system
    mount -t tmpfs tmpfs /run; mkdir -p /run/systemd/system
    cgroup=/proc/$(cat ${state}/pid 2>/dev/null || echo none)/cgroup
    [ ! -f $cgroup ] || mount --bind ${state}/cgroup $cgroup 2>/dev/null || :\n`,
  );
}

function run(program: string, words: readonly string[]): Promise<Outcome> {
  return new Promise((resolve) => {
    const child = execFile(program, words, { timeout: 600_000 }, (error, stdout, stderr) =>
      resolve({ isSuccess: error === null, stdout, stderr }),
    );
    child.stdin?.end();
  });
}

/** As in the deployment tests, the hosts run Debian's ZooKeeper in the unit `zookeeper`. The first also needs strace. */
export function namedHost(target: string): TrialHost {
  const names = /^ssh:(\w.*)$/.exec(target)?.[1]?.split(',');
  if (names === undefined) throw new Error('MUSTER_TEST_TARGET must be ssh:HOST,HOST,HOST.');
  const asRoot = (script: string) => run('ssh', [names[0] ?? '', `sudo -n sh -c ${shellQuote(script)}`]);
  const control = async (verb: string) => {
    const { isSuccess, stderr } = await asRoot(`systemctl ${verb} zookeeper`);
    if (!isSuccess) throw new Error(stderr);
  };
  const muster = join(dirname(process.argv[1] ?? ''), 'muster.js');
  return {
    folder: '/opt/muster-trial',
    originalPid: 'systemctl show -p MainPID --value zookeeper',
    asRoot,
    stopOriginal: () => control('stop'),
    startOriginal: () => control('start'),
    doctor: () =>
      run(process.execPath, [muster, 'doctor', '--json', '--sudo', ...names.map((it) => `ssh://${it}`)]),
  };
}
