/**
 * Generates a server's `bin` folder. ZooKeeper's scripts read `zkEnv.sh` from the folder in which they are invoked, so
 * links to them operate on this server. Scripts that the installation lacks are replaced with minimal launchers.
 */
import { existsSync, rmSync, symlinkSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { routineScript } from '#api/runbook/routine-script.ts';
import { shellQuote } from '#base/command-text.ts';
import type { Installation } from './installation.ts';
import { loggingConfigurations } from './logging.ts';
import { practiceCommand, routineFunctions } from './practice-routine.ts';
import {
  loopbackConfigurationName,
  runningConfigurationName,
  type ServerDirectory,
  shellMarkerPath,
  writeServerFile,
} from './server-directory.ts';
import { netcatFallback, ownServerCheck, startShell, startupFiles } from './shell-scripts.ts';
import { databasePath, withoutOverride } from './write-permission.ts';

export const serverClass = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
export const shellScriptName = 'shell';
/** Exists while Muster runs, and holds its pid. */
export const supervisorPidName = 'muster.pid';

const executable = 0o700;
const header = '#!/bin/sh\n. "$(dirname "$0")/zkEnv.sh"\n';
const launcher = (main: string) =>
  `${header}exec "$JAVA" -cp "$CLASSPATH" $CLIENT_JVMFLAGS $JVMFLAGS org.apache.zookeeper.${main} "$@"\n`;

const serverLauncher = `${header}running() { [ -f "$ZOOPIDFILE" ] && kill -0 "$(cat "$ZOOPIDFILE")" 2>/dev/null; }
case "$1" in
start | start-foreground)
  if running; then echo "ZooKeeper is already running as process $(cat "$ZOOPIDFILE")." >&2; exit 1; fi
  [ "$1" = start ] || exec "$JAVA" -cp "$CLASSPATH" $SERVER_JVMFLAGS $JVMFLAGS ${serverClass} "$ZOOCFG"
  nohup "$0" start-foreground >>"$ZOO_LOG_DIR/output.log" 2>&1 </dev/null &
  sleep 1
  if running; then echo STARTED; else echo "FAILED TO START: see $ZOO_LOG_DIR" >&2; exit 1; fi ;;
stop)
  if ! running; then echo 'ZooKeeper is not running.'; exit 0; fi
  kill "$(cat "$ZOOPIDFILE")" && rm -f "$ZOOPIDFILE" && sleep 1 && echo STOPPED ;;
restart)
  "$0" stop && "$0" start ;;
status)
  "$JAVA" -cp "$CLASSPATH" org.apache.zookeeper.client.FourLetterWordMain 127.0.0.1 "$ZOO_CLIENT_PORT" srvr 2>/dev/null |
    grep Mode || { echo 'The server is not running or not serving requests.' >&2; exit 1; } ;;
version)
  exec "$JAVA" -cp "$CLASSPATH" org.apache.zookeeper.version.VersionInfoMain ;;
*)
  echo "Usage: $0 {start|start-foreground|stop|restart|status|version}" >&2; exit 2 ;;
esac
`;

const fallbacks: Readonly<Record<string, string>> = {
  'zkServer.sh': serverLauncher,
  'zkCli.sh': launcher('ZooKeeperMain'),
  'zkTxnLogToolkit.sh': launcher('server.persistence.TxnLogToolkit'),
  'zkSnapShotToolkit.sh': launcher('server.SnapshotFormatter'),
};

/** `clientPort` is the default for the tools while the server is stopped. `proxyPort` is that of the connection string. */
export function writeScripts(
  directory: ServerDirectory,
  installation: Installation,
  { clientPort, proxyPort }: Record<'clientPort' | 'proxyPort', number>,
): void {
  const bin = join(directory.path, 'bin');
  const logging = loggingConfigurations[installation.logging];
  rmSync(bin, { recursive: true, force: true });
  writeServerFile(join(bin, logging.fileName), logging.tools);
  writeServerFile(join(bin, supervisorPidName), `${process.pid}\n`);
  writeServerFile(join(bin, 'zkEnv.sh'), environment(directory, installation, clientPort));
  writeServerFile(join(bin, 'zk-java'), javaWrapper(installation, { clientPort, proxyPort }), executable);
  writeServerFile(join(bin, shellScriptName), shellScript(directory), executable);
  for (const [name, text] of Object.entries(startupFiles(directory.id)))
    writeServerFile(join(bin, name), text);
  writeServerFile(join(bin, routineScript.fileName), routineScript.text);
  for (const name of routineFunctions) writeServerFile(join(bin, name), header + practiceCommand, executable);
  const hasNetcat = process.env['PATH']?.split(delimiter).some((folder) => existsSync(join(folder, 'nc')));
  if (!hasNetcat) writeServerFile(join(bin, 'nc'), netcatFallback, executable);
  for (const [name, fallback] of Object.entries(fallbacks)) {
    const original = join(installation.scripts, name);
    if (existsSync(original)) symlinkSync(original, join(bin, name));
    else writeServerFile(join(bin, name), fallback, executable);
  }
}

/** Apache's scripts run `$cygwin` as a command, which succeeds if it is unset. Newer ones need an exported CLASSPATH. */
function environment({ id, path }: ServerDirectory, { classPath }: Installation, clientPort: number): string {
  return `ZOO_SERVER_DIR=${shellQuote(path)}
ZOOCFGDIR="$ZOO_SERVER_DIR/conf"
ZOOCFG="$ZOOCFGDIR/zoo.cfg"
${ownServerCheck(id)}
ZOO_LOG_DIR="$ZOO_SERVER_DIR/log"
ZOOPIDFILE="$ZOO_SERVER_DIR/zookeeper_server.pid"
ZOO_CLIENT_PORT=$(sed -n '1s/^# [0-9]* //p' "$ZOO_SERVER_DIR/${runningConfigurationName}" 2>/dev/null) || true
: "\${ZOO_CLIENT_PORT:=${clientPort}}"
CLASSPATH="$ZOO_SERVER_DIR/bin":${classPath.map(shellQuote).join(':')}
PATH="$ZOO_SERVER_DIR/bin:$PATH"
JAVA=zk-java
JMXDISABLE=true
cygwin=false
export ZOO_SERVER_DIR ZOOPIDFILE ZOO_CLIENT_PORT CLASSPATH PATH
# The shell must open even if java.env has a syntax error.
if [ "\${0##*/}" != ${shellScriptName} ] && [ -f "$ZOOCFGDIR/java.env" ]; then . "$ZOOCFGDIR/java.env"; fi
`;
}

/**
 * A server waits until Muster has accepted its configuration and adopted the process. Without the default `-server`,
 * zkCli.sh would connect to port 2181, which may belong to another ensemble. It uses the proxy, which records its
 * requests, unless the server has been given another port. The test of the database's
 * permissions is that of `launchPrefix`.
 */
function javaWrapper(
  { java, logging }: Installation,
  ports: Record<'clientPort' | 'proxyPort', number>,
): string {
  const { option, fileName } = loggingConfigurations[logging];
  return `#!/bin/sh
case " $* " in
*" ${serverClass} "*)
  cd "$ZOO_SERVER_DIR" || exit 1
  if ! kill -0 "$(cat bin/${supervisorPidName} 2>/dev/null)" 2>/dev/null; then
    echo 'Muster is not running, so this server cannot reach its peers. Run \`muster up\` first.' >&2
    exit 1
  fi
  for configuration; do :; done
  if ! [ "$configuration" -ef conf/zoo.cfg ]; then
    echo "Muster can run this server only with $ZOO_SERVER_DIR/conf/zoo.cfg." >&2
    exit 1
  fi
  printf %s $$ >"$ZOOPIDFILE"
  polls=0
  until grep -qs "^# $$ " ${runningConfigurationName}; do
    if [ $((polls += 1)) -gt 300 ]; then
      echo 'Muster did not adopt this server within 30 s. Check \`muster status\`.' >&2
      exit 1
    fi
    sleep 0.1
  done
  if [ -f ${loopbackConfigurationName} ]; then
    for argument; do
      shift
      [ "$argument" != "$configuration" ] || argument="$ZOO_SERVER_DIR/${loopbackConfigurationName}"
      set -- "$@" "$argument"
    done
  fi
  set -- ${option}conf/${fileName} "$@"
  if [ "$(id -u)" = 0 ] && [ -n "$(find -H ${databasePath} -prune ! -perm -u+w 2>/dev/null)" ] &&
    ${withoutOverride.join(' ')} true 2>/dev/null; then
    exec ${withoutOverride.join(' ')} ${shellQuote(java)} "$@"
  fi ;;
*" -server "*) ;;
*" org.apache.zookeeper.ZooKeeperMain "*)
  port=$ZOO_CLIENT_PORT
  [ "$port" != ${ports.clientPort} ] || port=${ports.proxyPort}
  for argument; do
    shift
    set -- "$@" "$argument"
    [ "$argument" != org.apache.zookeeper.ZooKeeperMain ] || set -- "$@" -server "127.0.0.1:$port"
  done ;;
esac
exec ${shellQuote(java)} "$@"
`;
}

function shellScript({ id }: ServerDirectory): string {
  return `${header}cd "$ZOO_SERVER_DIR" || exit 1
export ZOO_SHELL_DIR="$ZOO_SERVER_DIR"
[ -n "$MUSTER_TERMINAL" ] && [ "$MUSTER_DATA" -ef ../.. ] || touch ${shellMarkerPath}
[ $# -eq 0 ] || exec "$@"
echo "ZooKeeper server ${id} in $ZOO_SERVER_DIR"
echo "Tools: ${Object.keys(fallbacks).join(' ')}"
${startShell(id)}
`;
}
