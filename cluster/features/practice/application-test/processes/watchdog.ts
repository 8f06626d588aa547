/**
 * A shell that ends processes when its input closes. That also happens if Muster is killed, so a test leaves nothing
 * behind. Windows has no such shell: there, a job object ends the children of Node with it.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { StopAsync } from '../../../../base/scope.ts';

export const hasProcessGroups = process.platform !== 'win32';

/** Reads the id of a process group. It also finds the descendants that have left the group, and allows them 2 s. */
const groupScript = `
read group || exit 0
read _
pids=$(ps -A -o pid= -o ppid= -o pgid= | awk -v group="$group" '
  { parent[$1] = $2; if ($3 == group) found[$1] = 1 }
  END {
    do { more = 0; for (pid in parent) if (!(pid in found) && (parent[pid] in found)) { found[pid] = 1; more = 1 } } while (more)
    for (pid in found) print pid
  }')
kill -s TERM -- "-$group" $pids
tries=0
while [ $tries -lt 40 ] && kill -s 0 -- "-$group"; do sleep 0.05; tries=$((tries + 1)); done
kill -s KILL -- "-$group" $pids
exit 0`;

/** The name of the folder is random, so only the servers of this test have it in their arguments. */
const folderScript = `
read _
pids=$(ps -A -ww -o pid= -o args= | awk 'index($0, ENVIRON["MUSTER_TEST_FOLDER"]) { print $1 }')
[ -z "$pids" ] || { kill -s KILL $pids; sleep 1; }
rm -rf "$MUSTER_TEST_FOLDER" || { sleep 1; rm -rf "$MUSTER_TEST_FOLDER"; }`;

/** Starts the watchdog first, so that the process is never without one. `start` must detach its process. */
export function startWatched<Child extends ChildProcess>(
  start: () => Child,
): { child: Child; stop: StopAsync } {
  const watchdog = hasProcessGroups ? startShell(groupScript, {}) : null;
  try {
    const child = start();
    if (child.pid !== undefined) watchdog?.input.write(`${child.pid}\n`);
    return { child, stop: watchdog?.stop ?? (() => killTree(child)) };
  } catch (failure) {
    watchdog?.input.end();
    throw failure;
  }
}

/** Removes the folder of the temporary ensembles, and the servers that still use it. */
export function watchFolder(folder: string): StopAsync {
  return hasProcessGroups
    ? startShell(folderScript, { MUSTER_TEST_FOLDER: folder }).stop
    : async () => undefined;
}

function startShell(script: string, env: Readonly<Record<string, string>>) {
  // Its own process group keeps Ctrl-C from it.
  const shell = spawn('/bin/sh', ['-c', script], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
    env: { ...env, PATH: `${process.env['PATH']}:/usr/bin:/bin` },
  });
  const ended = once(shell, 'exit');
  const stop = async () => {
    shell.stdin.end();
    await ended;
  };
  return { input: shell.stdin, stop };
}

async function killTree(child: ChildProcess): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null) return;
  const taskkill = spawn('taskkill', ['/pid', String(child.pid), '/T', '/F'], { stdio: 'ignore' });
  const [code] = await once(taskkill, 'exit');
  // The process would otherwise act in later rounds, and keep Muster from exiting.
  if (code !== 0) child.kill('SIGKILL');
}
