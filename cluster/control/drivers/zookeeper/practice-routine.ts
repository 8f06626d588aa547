/** The commands of the routine on a practice server, which work whatever shell its user has. */
import { routineScript } from '#api/runbook/routine-script.ts';

export const routineFunctions = [...new Set(routineScript.text.match(/\bzk_\w+(?=\(\))/g))];

/** Follows `zkEnv.sh`, and calls the function that has the name of the script. All servers share one host. */
export const practiceCommand = `cd "$ZOO_SERVER_DIR" || exit 2
CONF=conf/zoo.cfg HOST=127.0.0.1 PORT=$ZOO_CLIENT_PORT COPY=. JARS=$CLASSPATH FSTAB=/dev/null
START='zkServer.sh start' OWN_STOP='zkServer.sh stop'
PEERS=$(grep -s '^clientPort=' ../*/conf/zoo.cfg | sed 's,^\\.\\./\\([0-9]*\\)/.*=,\\1=127.0.0.1:,')
java() { "$JAVA" "$@"; }
zk_pid() { PID=$(cat "$ZOOPIDFILE" 2>/dev/null) && kill -0 "$PID" 2>/dev/null && echo "$PID"; }
zk_text() { zkr_run cat log/zookeeper.log; }
. bin/${routineScript.fileName}
"\${0##*/}" "$@"
`;
