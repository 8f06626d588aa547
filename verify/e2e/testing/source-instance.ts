/**
 * Runs the CLI, the supervisor and its jobs from source in the test's own process, where a command takes milliseconds
 * and seeded bugs apply. Only the members are child processes.
 */
import { join } from 'node:path';
import { type RunningInstance, startInstance } from '#app/instance.ts';
import { inProcessJobs } from '#app/testing/in-process-jobs.ts';
import { make, repositoryRoot } from '#build/make.js';
import { untilReady } from '#cli/ensemble/up.ts';
import { ensembleDrills, instanceContext } from '#cli/shared/instance-context.ts';
import { unwrap } from '#features/production/remote/tree/testing/store-sessions.ts';
import { runSourceCli } from './source-cli.ts';

/** The caller sets MUSTER_HOME and closes the instance. */
export async function startSourceInstance(dataFolder: string): Promise<RunningInstance> {
  await make({ only: ['node'] });
  const context = {
    ...instanceContext(),
    spawn: inProcessJobs,
    memberModule: join(repositoryRoot, 'dist/node/member.js'),
  };
  const started = await startInstance({
    ...context,
    dataFolder,
    name: null,
    members: 3,
    clientPortBase: 0,
    timing: null,
    settings: {},
    drill: null,
    run: null,
    drills: ensembleDrills(context, dataFolder),
    consolePort: 0,
  });
  await untilReady(unwrap(started));
  return unwrap(started);
}

/** Runs a command with `--json`, and returns the fields of its output and its exit code. */
export async function muster(...args: readonly string[]) {
  const { code, stdout } = await runSourceCli([...args, '--json']);
  return { ...JSON.parse(stdout), exit: code };
}
