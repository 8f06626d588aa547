/** The ways in which healthy hosts differ. None of them may change the result of a repair. */
import { appendFileSync, writeFileSync } from 'node:fs';
import { runOn } from '../repair/hosts.ts';
import { address, hostFolder, hostName, serverHosts, shell, userId } from '../sandbox.ts';
import { type Life, pick } from './life.ts';

const anyHost = ({ members, random }: Life) => pick(random, members.memberHosts);
const asideName = ({ random }: Life) =>
  pick(random, ['version-2.bak', 'version-2.old', 'version-2-20260301', 'version-2 (copy)', 'backup']);

/** Runs a script in each data volume of a host that has a `version-2`. */
export const inVolumes = (host: number, script: string): string =>
  shell(`for v in data txlog; do [ ! -d $v/version-2 ] || (cd $v; ${script}); done`, hostFolder(host));

export const moveAside = (life: Life, host: number): string =>
  inVolumes(host, `mv -T --backup=numbered version-2 '${asideName(life)}'`);

export const variations: Readonly<Record<string, (life: Life) => unknown>> = {
  async copyOfData(life) {
    inVolumes(anyHost(life), `cp -aT version-2 '${asideName(life)}'`);
    await life.hosts.write(life.hosts.zk.leader, 10);
  },
  async repairByHand(life) {
    const { hosts, members, random } = life;
    const host = pick(
      random,
      members.memberHosts.filter((it) => it !== hosts.zk.leader),
    );
    await hosts.kill(host);
    moveAside(life, host);
    await hosts.launch(host);
    await members.untilServing();
  },
  otherFiles(life) {
    const host = anyHost(life);
    inVolumes(host, 'mkdir -pm 700 lost+found; head -c 300000 /dev/urandom > java_pid812.hprof');
    shell('cp conf/zoo.cfg conf/zoo.cfg.rpmsave', hostFolder(host));
  },
  smallDisks({ members }) {
    for (const host of members.memberHosts) shell(`mount -o remount,size=200m ${hostFolder(host)}/data`);
  },
  /** Their command lines name ZooKeeper's files. */
  async otherPrograms({ members }) {
    const programs = ['tail -f conf/zoo.cfg', 'sh -c "sleep 3600" org.apache.zookeeper.ZooKeeperMain'];
    for (const host of members.memberHosts)
      await runOn(host, programs.map((it) => `setsid ${it} </dev/null >/dev/null 2>&1 &`).join(' '));
  },
  addressesAsSources(life) {
    const { sourceOf } = life.login;
    life.login = { ...life.login, sourceOf: (host) => sourceOf(host).replace(hostName(host), address(host)) };
  },
  /** The login user may only use sudo to become the server's user. */
  otherLoginUser(life) {
    for (const host of serverHosts) {
      const folder = hostFolder(host);
      appendFileSync(`${folder}/passwd`, `operator:*:${userId(0)}:1000::/tmp:/bin/sh\n`);
      writeFileSync(`${folder}/sudoers`, 'operator ALL=(zookeeper) NOPASSWD: ALL\n', { mode: 0o440 });
      appendFileSync(`${folder}/mounts`, `mount --bind ${folder}/sudoers /etc/sudoers\n`);
    }
    const { sourceOf } = life.login;
    life.login = {
      variables: `AS_USER=${userId(0)}`,
      sourceOf: (host) => `${sourceOf(host)}?runAs=zookeeper`,
    };
  },
};
