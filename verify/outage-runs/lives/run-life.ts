/** Takes an ensemble through a seeded life and one outage, and judges `muster recover`. Runs inside the sandbox. */
import { appendFileSync, cpSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { assert } from '#base/assert.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { createZkClient } from '#client/client.ts';
import { debianClassPath } from '../ensemble.ts';
import { isAtLeast, type Release } from '../releases.ts';
import { printedEnding } from '../repair/command-operator.ts';
import { Hosts, workFolder } from '../repair/hosts.ts';
import { readBack } from '../repair/run-repair.ts';
import { address, hostFolder, hostName, serverHosts } from '../sandbox.ts';
import { chooseWeighted, events, type LifeEvent, protectedAcl, setClassPath } from './events.ts';
import { Failure } from './failure.ts';
import { hostOutages } from './host-outages.ts';
import { variations } from './host-variations.ts';
import type { Life, LifeSettings } from './life.ts';
import { Membership, withoutObservers } from './membership.ts';
import { recoverCommand, repair, runMuster, transcript } from './operator.ts';
import { type Outage, outages } from './outages.ts';

async function beginLife(settings: LifeSettings, release: Release): Promise<Life> {
  const hosts = new Hosts(release, { ...settings, voters: serverHosts.length });
  const members = new Membership(hosts);
  // `zkServer.sh` sends all output to one of these files.
  for (const host of settings.hasTextLogs ? [] : serverHosts)
    for (const name of ['zookeeper.out', `zookeeper-zookeeper-server-${hostName(host)}.out`])
      symlinkSync('/dev/null', `${hostFolder(host)}/logs/${name}`);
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
    login: { variables: '', sourceOf: (host) => `ssh://${hostName(host)}` },
    remedies: [],
    needsDecision: false,
  };
}

/** Returns the text of an alarm, or null. */
async function findAlarm(life: Life, settings: LifeSettings): Promise<string | null> {
  const { isSuccess, stdout } = await runMuster(
    life,
    `${recoverCommand(life, settings)} --json --dry-run --new`,
  );
  const ending = printedEnding.safeParse(JSON.parse(stdout || 'null'));
  if (!ending.success) return `The command printed ${stdout}`;
  const { outcome, summary, messages, phases } = ending.data;
  return isSuccess && outcome === 'verified' && phases.length === 0
    ? null
    : `${outcome}: ${[...summary, ...messages].join(' ')}`;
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
    const alarm = await findAlarm(life, settings);
    if (alarm !== null) failures.push(new Failure('alarm', `After ${name}: ${alarm}`));
  }
  for (const [name, vary] of Object.entries(settings.variesHosts ? variations : {}))
    if (random.below(3) === 0) {
      record(name);
      await vary(life);
    }
  const [name, outage] = chooseWeighted<Outage>(
    { ...outages, ...(settings.variesHosts && hostOutages) },
    life,
  );
  record(name);
  const choices = await outage.run(life, firstList);
  if (choices !== '') record(`(${choices})`);
  try {
    await repair(life, settings, { record, flaws: failures });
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
    assert(settings.hasTextLogs || serverHosts.every((host) => hosts.log(host) === ''), 'no text log exists');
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
