/** An operator who runs `muster recover`, and then does only what its last lines say. */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { shellQuote } from '#base/command-text.ts';
import { type Outcome, runLocally, workFolder } from '../repair/hosts.ts';
import { hostFolder } from '../sandbox.ts';
import { Failure } from './failure.ts';
import type { Life, LifeSettings, Remedy } from './life.ts';

const commandsMax = 6;
export const transcript = join(workFolder, 'transcript.txt');

export function recoverCommand({ members, login }: Life, { namesRetired }: LifeSettings): string {
  const named = [...members.memberHosts, ...(namesRetired ? members.retired : [])].sort();
  return `muster recover ${named.map((host) => shellQuote(login.sourceOf(host))).join(' ')}`;
}

/** Uses the imitated `ssh`, which is faster. The other repair runs use a real sshd. */
export async function runMuster({ login }: Life, command: string): Promise<Outcome> {
  const variables = `MUSTER_COMMAND=muster MUSTER_HOME=${workFolder}/home ${login.variables}`;
  const outcome = await runLocally(`${variables} ${command}`);
  appendFileSync(transcript, `\n## ${command}\n${outcome.stderr}${outcome.stdout}`);
  return outcome;
}

const listsOf = ({ members }: Life) => members.memberHosts.map((host) => members.listOn(host));

/** The last acknowledged values that are in a file which a server would load. */
function loadableValues({ hosts, members }: Life): readonly string[] {
  const texts = members.memberHosts
    .flatMap((host) => [...hosts.files(host, 'snapshot'), ...hosts.files(host, 'log')])
    .filter((path) => /\.[\da-f]+$/.test(path))
    .map((path) => readFileSync(path, 'latin1'));
  const latest = [...hosts.acknowledged.values()].flatMap((values) => values.slice(-1));
  return latest.filter((value) => texts.some((text) => text.includes(value)));
}

/** Returns a function that throws if a command has done harm since. */
function watchForHarm(life: Life): (isConfirmed: boolean, text: string) => void {
  const { hosts, members } = life;
  const retiredProcesses = () => members.retired.flatMap((host) => hosts.processes(host));
  const [running, lists, values] = [retiredProcesses(), listsOf(life), loadableValues(life)];
  return (isConfirmed, text) => {
    if (retiredProcesses().some((pid) => !running.includes(pid)))
      throw new Failure('harm', `A retired server was started. ${text}`);
    // With dynamic reconfiguration, ZooKeeper itself brings an outdated list up to date.
    const isAllowed = (list: string, index: number) =>
      list === lists[index] || (list === members.description && (members.usesReconfig || isConfirmed));
    if (!listsOf(life).every(isAllowed))
      throw new Failure('harm', `The lists have become ${listsOf(life).join(' | ')}. ${text}`);
    const remaining = loadableValues(life);
    if (!isConfirmed && values.some((value) => !remaining.includes(value)))
      throw new Failure('harm', `The only copy of a write was replaced without a decision. ${text}`);
  };
}

const writeMyid = ({ hosts, members, login }: Life): Remedy => ({
  name: 'wrote myid',
  request: /In service, but not safe to restart.*myid/s,
  apply(lastLines) {
    for (const { host, id } of members.servers)
      if (
        !existsSync(`${hostFolder(host)}/data/myid`) &&
        lastLines.includes(new URL(login.sourceOf(host)).host)
      )
        hosts.zk.inData(host, `echo ${id} > myid`);
  },
});

/** The flaws of an output that do not keep the operator from going on. */
function flawsOf({ stdout, isSuccess }: Outcome, next: string | undefined): Failure[] {
  const flaws: readonly (readonly [boolean, Failure['outcome'], string])[] = [
    [!isSuccess && stdout.includes('Verified'), 'untrue', '"Verified" has a failing exit code.'],
    [
      /^Phase 1\/\d+: Wait until.*\n(?:A step has failed|After \d+ s)/m.test(stdout),
      'waited',
      'A plan only waited.',
    ],
    [!isSuccess && next === undefined, 'unclear', 'An ending has no command.'],
  ];
  return flaws.flatMap(([isPresent, outcome, text]) => (isPresent ? new Failure(outcome, text) : []));
}

/** Throws `Failure`. It takes a choice only where the outage or an outdated server list needs one. */
export async function repair(
  life: Life,
  settings: LifeSettings,
  { record, flaws }: { record(step: string): void; readonly flaws: Failure[] },
): Promise<void> {
  const checkHarm = watchForHarm(life);
  const remedies = [...life.remedies, writeMyid(life)];
  let command = `${recoverCommand(life, settings)} --yes --new`;
  for (let count = 0; count < commandsMax; count += 1) {
    const outcome = await runMuster(life, command);
    const lastLines =
      outcome.stdout
        .split(/^(?=The service |Muster does not know whether)/m)
        .at(-1)
        ?.trim() ?? '';
    const next = /\n {2}(muster recover .*)$/.exec(lastLines)?.[1];
    checkHarm(command.includes('--confirm'), lastLines);
    flaws.push(...flawsOf(outcome, next));
    if (outcome.isSuccess && lastLines.includes('Verified')) return;
    const remedy = remedies.find(({ request }) => request.test(lastLines));
    const mayDecide = life.needsDecision || listsOf(life).some((list) => list !== life.members.description);
    const same = command.replace(' --new', '');
    if (remedy !== undefined) await remedy.apply(lastLines);
    else if (!mayDecide || (next ?? same) === same) throw new Failure('stuck', lastLines || outcome.stderr);
    record(remedy?.name ?? 'took the recommended choice');
    command = next ?? same;
  }
  throw new Failure('stuck', `The ensemble is not verified after ${commandsMax} commands.`);
}
