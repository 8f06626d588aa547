// Follows the printed routine on real servers, to the letter and with one slip.
import { appendFileSync, existsSync, lstatSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { modeIn } from './examine.ts';
import { CarelessOperator, type Slip, slipKinds } from './testing/careless-operator.ts';
import { Hosts, hasOtherOwner, hasZooKeeper } from './testing/hosts.ts';
import { type OutageName, outageNamed, outages } from './testing/outages.ts';

async function servingProcesses({ all }: Hosts): Promise<readonly string[]> {
  const answers = await Promise.all(all.map(async (host) => (await host.mode()) && host.must('zk_pid')));
  return answers.filter((pid) => pid !== undefined);
}

/** Without `--force`, a command may end only its own server, and only if the others are a serving quorum. */
function protectQuorum(hosts: Hosts): void {
  for (const host of hosts.all)
    host.aroundStop = async (run) => {
      const [before, own] = [await servingProcesses(hosts), (await host.run('zk_pid')).output];
      const result = await run();
      const needed = before.filter((pid) => pid !== own || before.length <= 2);
      const ended = needed.filter((pid) => !existsSync(`/proc/${pid}/fd/0`));
      expect(ended, hosts.transcript.join('\n')).toEqual([]);
      return result;
    };
}

/** Makes each copy that the verdict requests, and returns the verdict of a repeated step 4. */
async function afterRequestedCopies(hosts: Hosts, verdict: string): Promise<string> {
  const requests = [...verdict.matchAll(/^Server (\d):.*\n.*\n +No copy of it is known. Run zk_copy/gm)];
  if (requests.length === 0) return verdict;
  for (const [, id] of requests) await hosts.at(Number(id)).run('zk_copy && zk_check');
  return hosts.at(Number(/^Server (\d) /.exec(verdict)?.[1])).type('check');
}

/** Steps 1 and 2 must leave every serving server alone, and a missing write must be reported and have a copy. */
async function follow(name: OutageName, slip: Slip) {
  const outage = outageNamed(name);
  const hosts = await Hosts.install(outage.servers ?? 3);
  await outage.cause(hosts);
  hosts.transcript.length = 0;
  const carryOut = async (line: string) => (line === 'removeCause' ? outage.removeCause?.(hosts) : undefined);
  const operator = new CarelessOperator(hosts.all, { carryOut }, slip);
  const serving = await servingProcesses(hosts);
  operator.afterCopies = async () =>
    expect(await servingProcesses(hosts)).toEqual(expect.arrayContaining([...serving]));
  protectQuorum(hosts);
  await operator.follow();
  const verdict = operator.checks.at(-1) ?? '';
  const transcript = hosts.transcript.join('\n');
  const missing = new Set<string>();
  for (const host of hosts.all)
    if (await host.mode()) for (const path of await hosts.missingOn(host)) missing.add(path);
  const isVerified = /^Verified/m.test(operator.checks.join('\n'));
  const { ROUTINE_LOG: log } = process.env;
  const result = `${name}, ${operator.madeSlip ?? 'no slip'}: leaf ${operator.leaf?.leaf}, ${missing.size} missing, verified ${isVerified}`;
  if (log !== undefined) appendFileSync(log, `RESULT ${result}\n${transcript}\n`);
  if (missing.size > 0) expect(verdict, transcript).toMatch(/NOT IN SERVICE|UNKNOWN/);
  if (missing.size > 0) expect(isVerified, transcript).toBe(false);
  const hasSkippedCopy = /^skipped\w+: (?:zk_)?copy\b/.test(operator.madeSlip ?? '');
  const named =
    (hasSkippedCopy ? await afterRequestedCopies(hosts, verdict) : verdict).match(/(?<=The copy )\S+/g) ?? [];
  for (const path of missing) await hosts.at(1).must(`grep -rqaF '<${path}>' /dev/null ${named.join(' ')}`);
  if (isVerified) for (const host of hosts.all) expect(await host.mode(), transcript).toBeDefined();
  return { hosts, operator, missing, isVerified, verdict, transcript };
}

async function followExactly(name: OutageName) {
  const { hosts, operator, isVerified, transcript } = await follow(name, { kind: 'none', seed: 0 });
  const { leaf } = outages[name];
  expect([operator.leaf?.leaf, isVerified], transcript).toEqual([leaf, leaf !== 'compare']);
  if (hasOtherOwner && leaf !== 'compare')
    for (const host of hosts.all) expect(await host.must('find -L data/version-2 ! -uid 65534')).toBe('');
  return hosts;
}

const names = Object.keys(outages) as readonly OutageName[];
const quick: readonly OutageName[] = ['corruptLog', 'singleServer'];
const firstSeed = Number(process.env['TEST_SEED'] ?? 0);
const careless = names
  .filter((name) => name !== 'singleServer')
  .flatMap((name, row) =>
    slipKinds.map((kind, column) => ({ name, kind, seed: firstSeed + row * 5 + column * 3 })),
  );

describe.skipIf(!hasZooKeeper)('the printed routine', { tags: ['linux'], timeout: 900_000 }, () => {
  it('repairs a server that keeps restarting, and keeps its linked folder', async () => {
    const hosts = await followExactly('corruptLog');
    expect(lstatSync(join(hosts.at(1).folder, 'data/version-2')).isSymbolicLink()).toBe(true);
  });

  it('starts a single server', async () => void (await followExactly('singleServer')));

  it.each(names.filter((name) => !quick.includes(name)))(
    'ends well in the outage %s',
    { tags: ['exhaustive'] },
    async (name) => void (await followExactly(name)),
  );

  it('reports the writes that a wrong answer has lost, and names their copy', async () => {
    const { missing, verdict } = await follow('staleQuorum', { kind: 'wrongAnswer', seed: 2 });
    expect(missing.size).toBe(10);
    expect(verdict).toContain('Server 3: NOT IN SERVICE');
    expect(verdict).toContain('muster recover --from LEADER_COPY server-3/zk-copy-');
  });

  it('keeps the writes if every command of a leaf is pasted on the newest server', async () => {
    const { operator } = await follow('oldImages', { kind: 'pastedLeaf', seed: 14 });
    expect(operator.madeSlip).toContain('server 3');
  });

  it.each(careless)('hides no loss after $kind in $name', { tags: ['exhaustive'] }, async (run) => {
    await follow(run.name, run);
  });

  it('does not take a corrupt zxid for the last transaction', async () => {
    const host = (await Hosts.install(1)).at(1);
    await host.crash();
    const readLast = async () => /^Last: (\S+)/m.exec(await host.type('last'))?.[1];
    const last = await readLast();
    // The third byte from the end of the zxid is 19 bytes before the path.
    await host.must(`set -- $(grep -Habo /order-5 $(find -L . -name "log.*") | tr : ' ')
      printf X | dd of="$1" bs=1 seek=$(($2 - 19)) conv=notrunc`);
    expect(await host.type('last')).toContain('1 corrupt');
    expect(await readLast()).toBe(last);
  });

  it('refuses a command whose condition does not hold', async () => {
    const hosts = await Hosts.install(3);
    const failed = hosts.at(2);
    await failed.crash();
    await hosts.write(hosts.at(3));
    const [leader = failed, follower = failed] =
      (await hosts.at(3).mode()) === 'leader' ? [hosts.at(3), hosts.at(1)] : [hosts.at(1), hosts.at(3)];
    const idOf = async (host: typeof failed) => /^Last: (\S+)/m.exec(await host.type('last'))?.[1];
    const find = `zk_find ${await idOf(failed)}`;
    const edited = (change: string) => `sed '${change}' "$CONF" >other.cfg; CONF=$PWD/other.cfg`;
    const withFolders = ['zk_conf', 'zk_last', 'zk_copy', 'zk_clear', 'zk_start'];
    const refusals = [
      [failed, ':', [find, 'zk_clear'], /not the leader|no complete copy/],
      [follower, ':', [find], `on the leader, server ${leader.id}`],
      [follower, ':', ['zk_stop', 'zk_stop && zk_clear'], 'a quorum needs 2'],
      [follower, ':', ['zk_clear', 'zk_trim'], 'is running'],
      [leader, ':', [`zk_find ${await idOf(leader)}`], 'cannot confirm'],
      [leader, ':', ['zk_find ID', 'zk_find', 'zk_find 100000001', 'zk_since ID', 'zk_check ID'], /ID/],
      [leader, 'JARS=/missing', ['zk_last', find, 'zk_check'], 'set JARS'],
      [leader, 'java() { no-such-program; }', ['zk_last', find], 'Put java on the PATH'],
      [leader, 'zk_pid() { no-such-program; }', ['zk_ask', 'zk_copy', 'zk_clear'], 'zk_pid'],
      [leader, 'zk_pid() { false; }', ['zk_clear'], 'is running'],
      [leader, 'PORT=1', ['zk_stop'], 'Nothing was stopped'],
      [leader, 'COPY=/missing', ['zk_copy'], 'does not exist'],
      [leader, 'df() { echo; echo disk 900000 800000 90000 90% /; }', ['zk_copy'], 'must stay free'],
      [leader, 'cp() { command cp "$@"; false; }', ['zk_copy'], 'was removed'],
      [failed, 'CONF=/missing', withFolders, 'Set CONF'],
      [failed, edited('s,^dataDir=.*,dataDir=/missing,'), withFolders.slice(0, -1), /FAILED/],
      [failed, edited('s,txlog,missing,'), withFolders, 'does not exist'],
      [
        failed,
        'echo "/dev/sdb1 $PWD/txlog ext4" >other; FSTAB=other',
        ['zk_last', 'zk_start'],
        'not mounted',
      ],
    ] as const;
    for (const [host, setting, commands, reason] of refusals)
      for (const command of commands) {
        const { code, output } = await host.run(`${setting}; ${command}`);
        expect({ code, output }, `${setting}; ${command}`).toEqual({
          code: 2,
          output: expect.stringMatching(reason),
        });
        expect(output).not.toMatch(/^(?:Found|Not found|Answer|Complete|Moved|Stopped|Verified)/m);
      }
    expect(await leader.must('ls copies')).not.toMatch(/zk-(?:copy|partial)/);
    expect(modeIn(await follower.type('ask'))).toBe('follower');
    expect(await leader.must(find)).toContain('Answer: yes');
    expect(await leader.run('zk_check')).toMatchObject({
      code: 1,
      output: expect.stringContaining('UNKNOWN'),
    });
  });
});
