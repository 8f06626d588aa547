import { expect, it } from 'vitest';
import type { Arguments, CommandSequence } from '../repair-plan/steps/command-sequence.ts';
import { dockerCommands } from '../repair-plan/steps/docker.ts';
import { PodCommands, stoppedImage } from '../repair-plan/steps/kubernetes.ts';
import { ProgramRunner } from './program-runner.ts';
import { runSequence } from './run-sequence.ts';
import { testOptions } from './testing/test-hosts.ts';

/** Runs no program. A query gets the answer whose key it contains, and the command at `failing` fails. */
async function run(sequence: CommandSequence, answers: Readonly<Record<string, string>>, failing = -1) {
  const [commands, interruption] = [[] as string[], new AbortController()];
  const memory = new Map([['zk.restart', 'always']]);
  const runner = new ProgramRunner(testOptions({ memory, signal: interruption.signal }));
  runner.ask = async (command: Arguments) => {
    const isFailing = commands.push(command.join(' ')) - 1 === failing;
    // Otherwise, a query that waits for a state is repeated.
    if (isFailing) interruption.abort();
    const [, answer = ''] = Object.entries(answers).find(([key]) => command.join().includes(key)) ?? [];
    return { exitCode: Number(isFailing), output: '', answer };
  };
  return { exitCode: (await runSequence(sequence, runner)).exitCode, commands };
}

const docker = dockerCommands('zk', undefined);
const pod = new PodCommands({
  context: 'test',
  namespace: 'a',
  pod: 'zk-1',
  container: 'zk',
  statefulSet: 'zk',
  strimziCluster: 'kafka',
});

it.each<[string, CommandSequence, Record<string, string>, RegExp]>([
  ['stop of a container', docker.stop, { RestartPolicy: 'always' }, /--restart=no.*docker stop/],
  ['start of a container', docker.start, {}, /--restart=always.*docker start/],
  [
    'stop of a pod',
    pod.stop(),
    { reason: 'ErrImagePull', '.image}': 'zk:3' },
    /create.*pause.*image=zk:3.*zk=stopped/,
  ],
  ['stop of an absent pod', pod.stop(), { reason: 'ErrImagePull' }, /statefulset\/zk.*--local.*create/],
  [
    'start of a pod',
    pod.start(),
    { startedAt: 'now', '.image}': stoppedImage, '/image}': 'zk:3' },
    /set image pod\/zk-1 zk=zk:3/,
  ],
])('ends the %s at any command that fails', async (_, sequence, answers, expected) => {
  const { exitCode, commands } = await run(sequence, answers);
  expect([exitCode, commands.join()]).toEqual([0, expect.stringMatching(expected)]);
  for (const index of commands.keys())
    expect(await run(sequence, answers, index)).toEqual({
      exitCode: 1,
      commands: commands.slice(0, index + 1),
    });
});

it('does not stop a container that would be removed', async () => {
  expect(await run(docker.stop, { AutoRemove: 'true' })).toEqual({
    exitCode: 3,
    commands: [expect.stringContaining('inspect')],
  });
});
