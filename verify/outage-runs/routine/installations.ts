/** Installs one server in each layout. Debian's init script and Kafka's scripts are imitated. */
import { readFileSync } from 'node:fs';
import { mainClass, quickStartFlags } from '#client/testing/real-server.ts';
import { classArchive } from '../ensemble.ts';
import type { Release } from '../releases.ts';
import { hostFolder } from '../sandbox.ts';
import type { Machine } from './machine.ts';
import type { RoutineSettings } from './settings.ts';
import systemctl from './systemctl.sh?raw';

/** The settings of the routine's script, with their true values. */
export type Variables = Readonly<Record<string, string>>;

export interface Installation {
  /** The configuration file, as the process names it. */
  readonly conf: string;
  readonly data: string;
  readonly start: string;
  /** What the page tells the operator to set at first. */
  readonly variables: Variables;
  /** What the operator sets only when a message asks for it. */
  readonly onRequest: Variables;
}

interface Order {
  readonly machine: Machine;
  readonly id: number;
  readonly release: Release;
  readonly settings: RoutineSettings;
}

/** `foreground` is the command for a unit. */
type Installer = (order: Order) => Installation & { readonly foreground: string };

const quickStart = [...quickStartFlags, `-XX:SharedArchiveFile=/srv${classArchive}`, '-Xlog:disable'].join(
  ' ',
);

function jvmFlags({ settings }: Order): string {
  const limit = settings.features.includes('largeValue') ? ['-Djute.maxbuffer=8388608'] : [];
  const patience = '-Dzookeeper.leaderConnectDelayDuringRetryMs=1000';
  // The JVM must not read the control group that the stand-in for systemd shows.
  return ['-Xmx256m', '-XX:-UseContainerSupport', quickStart, patience, ...limit].join(' ');
}

/** Returns the JVM's option for it. */
function installLogging({ machine, release: { logging, pattern } }: Order, folder: string): string {
  machine.write(`${folder}/${logging.file}`, logging.configuration(pattern));
  return `-D${logging.property}=file:${folder}/${logging.file}`;
}

const debianCommand = `-cp $CLASSPATH $JAVA_OPTS $ZOOMAIN $ZOOCFG`;
const initScript = `#!/bin/sh
. /etc/zookeeper/conf/environment
daemon='start-stop-daemon --quiet --oknodo --pidfile /var/run/zookeeper/zookeeper.pid'
case $1 in
start) mkdir -p /var/run/zookeeper && $daemon --start --make-pidfile --background --chuid zookeeper --exec $JAVA -- ${debianCommand} ;;
stop) $daemon --stop --retry TERM/30/KILL/5 --remove-pidfile ;;
esac
`;

/** As in the package, the server writes no log, and `myid` is a link. */
const debian: Installer = (order) => {
  order.machine.write('/etc/init.d/zookeeper', initScript);
  order.machine.run(`cd /etc/zookeeper/conf; echo 'JAVA_OPTS="${jvmFlags(order)}"' >> environment
    sed -i s,^dataDir=.*,dataDir=/var/lib/zookeeper, zoo.cfg; install -d -o zookeeper /var/log/zookeeper /var/lib/zookeeper
    ln -s /etc/zookeeper/conf/myid /var/lib/zookeeper`);
  const conf = '/etc/zookeeper/conf/zoo.cfg';
  return {
    conf,
    data: '/var/lib/zookeeper',
    start: '/etc/init.d/zookeeper start',
    foreground: `/usr/bin/java -cp /etc/zookeeper/conf:/usr/share/java/zookeeper.jar ${jvmFlags(order)} ${mainClass} ${conf}`,
    variables: {},
    onRequest: {},
  };
};

const archive: Installer = (order) => {
  const home = '/opt/zookeeper';
  const [conf, script] = [`${home}/conf/zoo.cfg`, `${home}/bin/zkServer.sh`];
  order.machine.write(script, readFileSync(`/srv${script}`, 'utf8'));
  order.machine.write(
    `${home}/bin/zkEnv.sh`,
    `ZOOCFGDIR=${home}/conf ZOOCFG=${conf} ZOO_LOG_DIR=${home}/logs JAVA=java JMXDISABLE=true CLASSPATH='${home}/lib/*'
JVMFLAGS='${jvmFlags(order)} ${installLogging(order, `${home}/conf`)}'\n`,
  );
  order.machine.run(`install -d -o zookeeper ${home}/logs`);
  const start = `runuser -u zookeeper -- ${script} start`;
  return {
    conf,
    data: '/var/lib/zookeeper-data',
    start,
    foreground: `${script} start-foreground`,
    variables: { START: start, STOP: `${script} stop` },
    onRequest: { JARS: `${home}/lib/*` },
  };
};

const kafkaStop = `#!/bin/sh
pids=$(ps ax -ww | awk '/java/ && /Quorum[P]eerMain/ { print $1 }')
[ -n "$pids" ] || { echo 'No zookeeper server to stop'; exit 1; }
kill $pids
`;

const kafka: Installer = (order) => {
  const { machine, id, settings } = order;
  const home = '/opt/kafka';
  const suffix = settings.layout === 'sharedHost' ? `-${id}` : '';
  const conf = `${home}/config/zookeeper${suffix}.properties`;
  const [script, stop] = [`${home}/bin/zookeeper-server-start.sh`, `${home}/bin/zookeeper-server-stop.sh`];
  const flags = `${jvmFlags(order)} -Xlog:gc:file=${home}/logs/zookeeper-gc.log ${installLogging(order, `${home}/config`)}`;
  const java = `java ${flags} -cp '${home}/libs/*' ${mainClass}`;
  machine.write(
    script,
    `#!/bin/sh\n[ "$1" = -daemon ] || exec ${java} "$1"\nnohup ${java} "$2" > ${home}/logs/zookeeper.out 2>&1 < /dev/null &\n`,
  );
  machine.write(stop, kafkaStop);
  machine.run(
    `mount --bind --mkdir /srv/opt/zookeeper/lib ${home}/libs; install -d -o zookeeper ${home}/logs`,
  );
  const start = `runuser -u zookeeper -- ${script} -daemon`;
  return {
    conf,
    data: `/var/lib/kafka-zookeeper${suffix}`,
    start: `${start} ${conf}`,
    foreground: `${script} ${conf}`,
    variables: { START: `${start} $CONF`, STOP: stop, ...(suffix !== '' && { CONF: conf }) },
    onRequest: { JARS: `${home}/libs/*` },
  };
};

const installers: Readonly<Record<RoutineSettings['layout'], Installer>> = {
  archive,
  debian,
  kafka,
  sharedHost: kafka,
  unusedPackage(order) {
    debian(order);
    return archive(order);
  },
};

/** On a shared host, the operator still gives Kafka's `STOP`, as the page does. */
function addUnit({ machine, id, settings }: Order, installed: ReturnType<Installer>): Installation {
  const hasOwnName = ['sharedHost', 'unusedPackage'].includes(settings.layout);
  const unit = hasOwnName ? `zookeeper-${id}` : 'zookeeper';
  machine.write('/usr/local/sbin/systemctl', systemctl);
  machine.write(
    `/etc/systemd/system/${unit}.service`,
    `[Service]\nUser=zookeeper\nRestart=always\nExecStart=${installed.foreground}\n`,
  );
  machine.run('mkdir -p /run/systemd/system');
  const [start, stop] = [`systemctl start ${unit}`, `systemctl stop ${unit}`];
  const named = settings.layout === 'sharedHost' ? installed.variables : { STOP: stop };
  return {
    ...installed,
    start,
    variables: hasOwnName ? { ...named, START: start } : {},
    onRequest: { ...installed.onRequest, OWN_STOP: stop },
  };
}

export function install(order: Order, configuration: string): Installation {
  const { machine, id, settings } = order;
  if (!['debian', 'unusedPackage'].includes(settings.layout))
    machine.run(`rm -rf /etc/zookeeper /etc/init.d/zookeeper
      for path in /usr/share/java /usr/share/zookeeper; do mount -t tmpfs tmpfs $path; done`);
  // The class archive shortens each start of a tool too. It applies only if the jars are also at their original path.
  machine.write('/usr/local/sbin/java', `#!/bin/sh\nexec /usr/bin/java ${quickStart} "$@"\n`);
  if (settings.layout !== 'debian')
    machine.run('mount --bind --mkdir /srv/opt/zookeeper/lib /opt/zookeeper/lib');
  const installed = installers[settings.layout](order);
  const { conf, data } = installed;
  machine.write(conf, `dataDir=${data}\n${configuration}`);
  machine.run(`mount --bind --mkdir ${hostFolder(id)}/data ${data}; chown zookeeper ${data}`);
  if (settings.layout === 'debian') machine.run(`ln -sf /etc/zookeeper/conf/myid ${data}`);
  machine.run(`echo ${id} > ${data}/myid`);
  return settings.features.includes('supervisor') ? addUnit(order, installed) : installed;
}
