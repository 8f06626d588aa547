/** Traces a real start, changes each file that it has read, and compares the verdict of `muster doctor` with a restart. */
import { appendFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { restartCheck } from '#api/outage/restart-check.ts';
import { shellQuote } from '#base/command-text.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { changesOf, type FileChange, type StartInput } from './file-changes.ts';
import installation from './installation.sh?raw';
import type { TrialHost } from './trial-hosts.ts';

export const layouts = ['script', 'unit'] as const;

export interface TracedTrials {
  readonly seed: number;
  /** For each layout. */
  readonly count: number;
  readonly layouts: readonly (typeof layouts)[number][];
  /** A regular expression for `PATH CHANGE`. */
  readonly changes: string;
}

interface Result {
  readonly trial: string;
  readonly isHarmless: boolean;
  readonly safe: string | undefined;
  readonly hasRejoined: boolean;
  readonly reason: string;
}

/** Runs a script with the functions of `installation.sh`, and throws if it fails. */
type Run = (script: string) => Promise<string>;

const rejoinMsMax = 60_000;

/** Returns whether no "yes" was wrong. */
export async function runTraced(host: TrialHost, trials: TracedTrials, output: string): Promise<boolean> {
  mkdirSync(output, { recursive: true });
  const results: Result[] = [];
  for (const layout of trials.layouts)
    await withCopy(host, layout, async (run) => {
      for (const { input, change } of await selectTrials(run, layout, trials)) {
        const result = {
          trial: `${layout} ${input.path} ${change.name}`,
          ...(await runTrial(host, run, input, change)),
        };
        console.log(
          `${result.trial}: ${result.safe}, ${result.hasRejoined ? 'rejoined' : 'failed'}. ${result.reason}`,
        );
        appendFileSync(join(output, 'traced.jsonl'), `${JSON.stringify(result)}\n`);
        results.push(result);
      }
    });
  const wrongYes = results.filter(({ safe, hasRejoined }) => safe === 'yes' && !hasRejoined);
  const harmless = results.filter(({ isHarmless }) => isHarmless);
  const failed = results.filter(({ hasRejoined }) => !hasRejoined);
  console.log(
    `Seed ${trials.seed}: ${results.length} changes, ${failed.length} fatal, ${harmless.length} harmless.`,
  );
  const groups = {
    'Wrong "yes"': wrongYes,
    'Wrong "no"': results.filter(({ safe, hasRejoined }) => safe === 'no' && hasRejoined),
    'Harmless without "yes"': harmless.filter(({ safe }) => safe !== 'yes'),
  };
  for (const [title, group] of Object.entries(groups))
    console.log(`${title}: ${group.length}${group.map(({ trial }) => `\n  ${trial}`).join('')}`);
  return wrongYes.length === 0;
}

/** The copy takes the place of the host's own server, which runs again afterwards. */
async function withCopy(host: TrialHost, layout: string, use: (run: Run) => Promise<void>): Promise<void> {
  const runAs =
    (user: string): Run =>
    async (script) => {
      const variables = `folder=${host.folder} layout=${layout} user=${shellQuote(user)}`;
      const { isSuccess, stdout, stderr } = await host.asRoot(
        `${variables}\n${installation}\nset -e\n${script}`,
      );
      if (!isSuccess) throw new Error(`${script}\n${stdout}${stderr}`);
      return stdout.trim();
    };
  const [pid, user = ''] = (
    await runAs('')(`pid=$(${host.originalPid}); echo $pid $(stat -c %U /proc/$pid)`)
  ).split(' ');
  const run = runAs(user);
  await run(`copy_server ${pid}; cp release/conf/zoo.cfg logs/original.cfg`);
  try {
    await host.stopOriginal();
    await use(run);
  } finally {
    await run('remove_copy');
    await host.startOriginal();
  }
}

async function selectTrials(run: Run, layout: string, { seed, count, changes }: TracedTrials) {
  await restartOrThrow(run, 'start_traced');
  const inputs = (await run('stop_server; read_inputs')).split('\n').map((line) => {
    const [kind, path] = line.split(' ');
    return { kind, path } as StartInput;
  });
  const random = createSeededRandom(`${seed} ${layout}`);
  // Most inputs are jars and parts of the JDK. Equal shares for the folders keep them from filling a small sample.
  const folderOf = ({ path }: StartInput) => path.split('/').slice(0, -1).slice(0, 2).join('/');
  const shareOf = (input: StartInput) => inputs.filter((it) => folderOf(it) === folderOf(input)).length;
  const all = inputs
    .flatMap((input) =>
      changesOf(input).map((change) => ({ input, change, rank: random.below(1e9) * shareOf(input) })),
    )
    .filter(({ input, change }) => new RegExp(changes).test(`${input.path} ${change.name}`));
  if (all.length === 0) throw new Error(`No change matches ${changes}`);
  console.log(`The ${layout} reads ${inputs.length} files and links, which give ${all.length} changes.`);
  return all.sort((a, b) => a.rank - b.rank).slice(0, count);
}

async function restart(run: Run, start = 'start_server'): Promise<boolean> {
  // A start command that fails leaves no process.
  await run(`stop_server; ${start} || :; sleep 0.5`);
  for (const deadline = Date.now() + rejoinMsMax; Date.now() < deadline; await sleep(400)) {
    const state = await run('server_state "$folder/logs/original.cfg"');
    if (state !== 'starting') return state === 'follower';
  }
  return false;
}

async function restartOrThrow(run: Run, start?: string): Promise<void> {
  if (!(await restart(run, start)))
    throw new Error(`The unchanged server does not start.\n${await run('tail -n 20 "$folder"/logs/*')}`);
}

/** It begins with a start, because the end of the previous trial has changed a file. */
async function runTrial(host: TrialHost, run: Run, { path }: StartInput, { script, isHarmless }: FileChange) {
  await restartOrThrow(run);
  // Muster takes a file that is at most a second newer than the JVM to have been read by it.
  await sleep(1_000);
  const file = `f=$folder/${shellQuote(path)} saved=$folder/logs/saved`;
  await run(`${file}; cp -a "$f" "$saved"; ${script}; reload`);
  const { stdout, stderr } = await host.doctor();
  if (!stdout.includes('"servers"')) throw new Error(stdout + stderr);
  const [verdict] = restartCheck.parse(JSON.parse(stdout)).servers;
  const hasRejoined = await restart(run);
  await run(`stop_server; ${file}; rm -rf "$f" "$f.new"; mv "$saved" "$f"`);
  if (isHarmless && !hasRejoined)
    throw new Error(`The server does not start after a harmless change of ${path}.`);
  return { isHarmless, safe: verdict?.safe, hasRejoined, reason: String(verdict?.obstacles[0]?.what ?? '') };
}
