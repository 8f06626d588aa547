/** Takes an ensemble through a seeded life and one outage, and judges `muster recover`. Runs inside the sandbox. */
import { appendFileSync, cpSync, existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { createSeededRandom } from '../../../base/seeded-random.ts';
import { createZkClient } from '../../../client/client.ts';
import { debianClassPath } from '../ensemble.ts';
import { isAtLeast, type Release } from '../releases.ts';
import { printedEnding, sourcesOf } from '../repair/command-operator.ts';
import { Hosts, runLocally, workFolder } from '../repair/hosts.ts';
import { readBack } from '../repair/run-repair.ts';
import { address, hostFolder, hostName, serverHosts } from '../sandbox.ts';
import { chooseWeighted, events, type LifeEvent, protectedAcl, setClassPath } from './events.ts';
import type { Life, LifeSettings } from './life.ts';
import { Membership, withoutObservers } from './membership.ts';
import { outages } from './outages.ts';

/**
 * `alarm`: Muster did not verify a healthy ensemble. `harm`: it changed the membership or started a retired server.
 * `stuck`: it did not restore the service. `untrue`: it said "Verified" of a wrong state.
 */
class Failure extends Error {
  readonly outcome: 'alarm' | 'harm' | 'stuck' | 'untrue';

  constructor(outcome: Failure['outcome'], detail: string) {
    super(detail);
    this.outcome = outcome;
  }
}

const commandsMax = 4;
const transcript = join(workFolder, 'transcript.txt');

async function beginLife(settings: LifeSettings, release: Release): Promise<Life> {
  const hosts = new Hosts(release, { ...settings, voters: serverHosts.length });
  const members = new Membership(hosts);
  const startsOnDebian = settings.hasUpgrade && isAtLeast(release, '3.9');
  if (startsOnDebian) setClassPath(debianClassPath);
  members.runsRelease34 = !isAtLeast(release, '3.5');
  members.usesReconfig = settings.usesReconfig;
  members.servers = Array.from({ length: settings.voters }, () => members.provision(false));
  members.writeList(members.servers, members.servers);
  await hosts.launch(...members.memberHosts);
  await members.untilServing();
  await hosts.write(hosts.zk.leader, 60);
  const target = startsOnDebian ? hosts.zk.classPath('lib') : debianClassPath;
  return {
    hosts,
    members,
    random: createSeededRandom(`events ${settings.seed}`),
    upgrade: settings.hasUpgrade ? target : null,
    protectedPaths: new Set(),
  };
}

async function recover({ members }: Life, { namesRetired }: LifeSettings, options: string) {
  const named = [...members.memberHosts, ...(namesRetired ? members.retired : [])].sort();
  // A real sshd would take a quarter of the time, and the other proofs use one.
  const command = `MUSTER_HOME=${workFolder}/home muster recover ${sourcesOf(named)} --json ${options}`;
  const { isSuccess, stdout, stderr } = await runLocally(command);
  appendFileSync(transcript, `\n## ${command}\n${stderr}${stdout}`);
  const ending = printedEnding.safeParse(JSON.parse(stdout || 'null'));
  if (!ending.success) throw new Failure('stuck', `The command printed ${stdout}`);
  const { outcome, summary, messages } = ending.data;
  const text = `${outcome}: ${[...(outcome === 'verified' ? [] : summary), ...messages].join(' ')}`;
  return { ...ending.data, isVerified: isSuccess && outcome === 'verified', text };
}

const listsOf = ({ members }: Life) => members.memberHosts.map((host) => members.listOn(host));

/** The operator confirms only an edit of a list that is outdated, and writes a `myid` only where Muster asks for it. */
async function repair(life: Life, settings: LifeSettings): Promise<readonly string[]> {
  const { hosts, members } = life;
  const retiredProcesses = () => members.retired.flatMap((host) => hosts.processes(host));
  const runningBefore = retiredProcesses();
  const listsBefore = listsOf(life);
  const byHand: string[] = [];
  let confirmed = '';
  for (let command = 0; command < commandsMax; command += 1) {
    const { isVerified, confirm, text } = await recover(
      life,
      settings,
      `--yes ${command === 0 ? '--new' : confirmed}`,
    );
    if (retiredProcesses().some((pid) => !runningBefore.includes(pid)))
      throw new Failure('harm', `A retired server was started. ${text}`);
    // With dynamic reconfiguration, ZooKeeper itself brings an outdated list up to date.
    const isAllowed = (list: string, index: number) =>
      list === listsBefore[index] ||
      (list === members.description && (members.usesReconfig || confirmed !== ''));
    if (!listsOf(life).every(isAllowed))
      throw new Failure('harm', `The lists have become ${listsOf(life).join(' | ')}. ${text}`);
    if (isVerified) return byHand;
    const lacksMyid = members.servers.filter(
      ({ host }) => !existsSync(`${hostFolder(host)}/data/myid`) && text.includes(hostName(host)),
    );
    if (confirm !== null && listsOf(life).some((list) => list !== members.description)) {
      confirmed = `--confirm ${confirm}`;
      byHand.push('confirmed a list');
    } else if (text.includes('In service, but not safe to restart') && lacksMyid.length > 0) {
      for (const { host, id } of lacksMyid) hosts.zk.inData(host, `echo ${id} > myid`);
      byHand.push('wrote myid');
    } else throw new Failure('stuck', text);
  }
  throw new Failure('stuck', `The ensemble is not verified after ${commandsMax} commands.`);
}

/** Returns what differs from what the clients have seen, or from the last committed membership. */
async function findDifference({ hosts, members, protectedPaths }: Life): Promise<string | null> {
  const serving = await hosts.serving();
  const down = members.memberHosts.filter((host) => !serving.includes(host));
  if (down.length > 0) return `Hosts ${down} do not serve`;
  const latest = new Map([...hosts.acknowledged].map(([path, values]) => [path, values.slice(-1)]));
  const wrongTree = await readBack(hosts, latest);
  if (wrongTree !== null) return wrongTree.detail;
  for (const host of members.memberHosts) {
    const lists = [members.listOn(host), ...(members.usesReconfig ? [await members.servedList(host)] : [])];
    // A server that has missed only a change of observers keeps its list.
    if (lists.some((list) => withoutObservers(list) !== withoutObservers(members.description)))
      return `Host ${host} has ${lists.join(' and ')}`;
    const client = createZkClient({ servers: `${address(host)}:2181` });
    const acls = await Promise.all([...protectedPaths].map((path) => client.getAcl(path)));
    await client.close();
    // A server hides the hash of a digest from a client that may not administer the znode.
    const rights = (acl: typeof protectedAcl) => acl.map(({ scheme, permissions }) => [scheme, permissions]);
    if (!acls.every((it) => it.ok && isDeepStrictEqual(rights(it.value.acl), rights(protectedAcl))))
      return `Host ${host} has lost an ACL`;
  }
  return null;
}

async function checkEndState(life: Life): Promise<void> {
  const { hosts, members } = life;
  const difference = await findDifference(life);
  if (difference !== null) throw new Failure('untrue', difference);
  await hosts.kill(...serverHosts);
  await hosts.launch(...members.memberHosts);
  const exited = members.memberHosts.filter((host) => hosts.processes(host).length === 0);
  if (exited.length === 0)
    await members.untilServing().catch((failure) => {
      throw new Failure('untrue', `After a restart of all servers: ${failure}`);
    });
  const afterRestart = await findDifference(life);
  if (afterRestart !== null) throw new Failure('untrue', `${afterRestart}, after a restart of all servers`);
}

/** A life continues after a false alarm, because a dry run changes nothing. */
async function live(
  life: Life,
  settings: LifeSettings,
  record: (step: string) => void,
): Promise<readonly Failure[]> {
  const { hosts, members, random } = life;
  const firstList = members.servers;
  const failures: Failure[] = [];
  for (let count = 0; count < settings.events; count += 1) {
    const [name, event] = chooseWeighted<LifeEvent>(events, life);
    record(name);
    await event.run(life);
    // Otherwise, the epoch may end without a change of any znode.
    if (random.below(2) === 0) await hosts.write(hosts.zk.leader, 10);
    const { isVerified, phases, text } = await recover(life, settings, '--dry-run --new');
    if (!isVerified || phases.length > 0) failures.push(new Failure('alarm', `After ${name}: ${text}`));
  }
  const [name, outage] = chooseWeighted(outages, life);
  record(name);
  const choices = await outage.run(life, firstList);
  if (choices !== '') record(`(${choices})`);
  try {
    for (const step of await repair(life, settings)) record(step);
    await checkEndState(life);
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    failures.unshift(error);
  }
  return failures;
}

/** Saves the transcript, the incidents, the servers' logs and `result.json` as `output/NAME`. */
export async function runLife(settings: LifeSettings, release: Release, output: string): Promise<void> {
  const folder = join(output, settings.name);
  rmSync(folder, { recursive: true, force: true });
  const life = await beginLife(settings, release);
  const { hosts, members } = life;
  const steps = [`${settings.voters} voters${settings.usesReconfig ? ' with reconfig' : ''}`];
  const record = (step: string) => {
    steps.push(step);
    appendFileSync(transcript, `\n# ${step}; before: ${members.description}\n`);
  };
  try {
    const failures = await live(life, settings, record).catch((cause) => {
      throw new Error(`${settings.name} could not be carried out: ${steps.join(', ')}`, { cause });
    });
    const detail = [steps.join(', '), ...failures.map(({ message }) => message)].join('\n    ');
    const result = { outcome: failures[0]?.outcome ?? 'service', detail, settings };
    writeFileSync(join(workFolder, 'result.json'), `${JSON.stringify(result)}\n`);
  } finally {
    for (const host of [...members.memberHosts, ...members.retired]) {
      writeFileSync(join(workFolder, `last-${host}.log`), hosts.log(host));
      cpSync(`${hostFolder(host)}/conf`, join(workFolder, `conf-${host}`), { recursive: true });
    }
    cpSync(workFolder, folder, { recursive: true });
  }
}
