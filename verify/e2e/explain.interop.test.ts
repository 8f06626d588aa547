/**
 * Causes seeded failures on each engine, and compares every explanation with what the test did, with the members'
 * own reports and with the clients' recorded history. TEST_SEED selects the order of the failures and their targets.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { EngineName } from '#api/engine/engines.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { faultRequest } from '#api/faults/faults.ts';
import { workloadRequest } from '#api/workload/workload.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { repositoryRoot } from '#build/make.js';
import { readEnsemble, sendCommand } from './testing/instance-console.ts';
import { MusterHome, type StartedInstance } from './testing/muster-process.ts';
import { isZooKeeperMissing } from './testing/zookeeper-ensemble.ts';

const seed = process.env['TEST_SEED'] ?? '1';
const patiently = { timeout: 90_000, interval: 200 };

interface Scenario {
  /** Selects from the members, of which the leader is the first. */
  readonly targets: (members: readonly number[]) => readonly number[];
  readonly cause: string;
  readonly inject: (instance: StartedInstance, member: number, pid: number) => unknown;
  readonly repair: (instance: StartedInstance, member: number, pid: number) => unknown;
}

const leader = (members: readonly number[]) => members.slice(0, 1);
const follower = (members: readonly number[]) => members.slice(1, 2);
const command =
  (name: `member.${'kill' | 'start' | 'stop' | 'pause' | 'resume'}`) =>
  (instance: StartedInstance, member: number) =>
    sendCommand(instance, name, { member });
const signal = (name: NodeJS.Signals) => (_: unknown, _member: number, pid: number) =>
  process.kill(pid, name);
const start = command('member.start');

const scenarios = {
  killLeader: {
    targets: leader,
    cause: 'was killed with SIGKILL',
    inject: command('member.kill'),
    repair: start,
  },
  killFromOutside: {
    targets: leader,
    cause: 'was ended by SIGKILL',
    inject: signal('SIGKILL'),
    repair: start,
  },
  killFollower: {
    targets: follower,
    cause: 'was killed with SIGKILL',
    inject: command('member.kill'),
    repair: start,
  },
  stopLeader: { targets: leader, cause: 'was shut down', inject: command('member.stop'), repair: start },
  suspendFromOutside: {
    targets: leader,
    cause: 'was suspended by a signal',
    inject: signal('SIGSTOP'),
    repair: signal('SIGCONT'),
  },
  loseQuorum: {
    targets: (members) => members.slice(0, 2),
    cause: 'was killed with SIGKILL',
    inject: command('member.kill'),
    repair: start,
  },
  isolateLeader: {
    targets: leader,
    cause: 'off from the other members',
    inject: (instance, member) =>
      sendCommand(
        instance,
        'fault.inject',
        faultRequest.parse({ fault: { kind: 'partition' }, target: `${member}` }),
      ),
    async repair(instance) {
      const [fault] = (await sendCommand(instance, 'fault.list', {})).slice(-1);
      await sendCommand(instance, 'fault.heal', { id: fault?.id ?? null });
    },
  },
} satisfies Record<string, Scenario>;
type ScenarioName = keyof typeof scenarios;

/** The times of the acknowledged writes. The history omits the writes of locks and ephemeral znodes. */
async function acknowledgedAt(instance: StartedInstance): Promise<readonly number[]> {
  const { historyFile } = await sendCommand(instance, 'workload.read', {});
  const records = readFileSync(historyFile ?? '', 'utf8')
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line));
  // An error response, such as BadVersion, is also recorded as `ok`.
  return records
    .filter(({ type, f, value }) => type === 'ok' && f !== 'getData' && value?.error === undefined)
    .map(({ timeMs }) => timeMs);
}

/** Returns the intervals between writes that overlap the period, in descending order of length. */
function gapsMs(times: readonly number[], fromMs: number, toMs: number): readonly number[] {
  return times
    .slice(1)
    .map((endMs, i) => ({ startMs: times[i] ?? endMs, endMs }))
    .filter(({ startMs, endMs }) => endMs > fromMs && startMs < toMs)
    .map(({ startMs, endMs }) => endMs - startMs)
    .toSorted((a, b) => b - a);
}

function leaderOf({ members, leader: id }: EnsembleView) {
  return { id, term: members.find((member) => member.id === id)?.report?.term };
}

async function check(
  instance: StartedInstance,
  name: ScenarioName,
  order: (ids: number[]) => readonly number[],
) {
  const { targets, cause, inject, repair }: Scenario = scenarios[name];
  const list = () => sendCommand(instance, 'account.list', { run: null });
  const working = async () => (await readEnsemble(instance)).health.working;
  await expect.poll(working, patiently).toBe(3);
  await expect.poll(async () => (await list()).at(-1)?.account.endedAtMs !== null, patiently).toBe(true);
  const before = await readEnsemble(instance);
  const followers = order(before.members.flatMap(({ id }) => (id === before.leader ? [] : id)));
  const selected = targets([before.leader ?? 0, ...followers]);
  const each = (act: Scenario['inject']) =>
    Promise.all(
      before.members
        .filter(({ id }) => selected.includes(id))
        .map(({ id, process }) => act(instance, id, 'pid' in process ? process.pid : Number.NaN)),
    );
  const knownId = (await list()).at(-1)?.id ?? 0;
  const injectedAtMs = Date.now();
  await each(inject);
  const explained = async () =>
    (await list()).find(
      ({ id, account }) => id > knownId && account.events.some(({ text }) => String(text).includes(cause)),
    );
  const service = async () => String((await explained())?.account.summary.service);
  if (name === 'loseQuorum') {
    await expect.poll(service, patiently).toMatch(/^Writes have been stopped .* 1 of 3 voters can respond/);
    await sleep(1_500);
    await each(repair);
  }
  await expect.poll(service, patiently).toMatch(name === 'killFollower' ? /still leads/ : /now leads/);
  const servedAtMs = Date.now();
  // The workload writes its history with a delay.
  await sleep(4_000);
  const after = leaderOf(await readEnsemble(instance));
  const failure = await explained();
  const shown = await sendCommand(instance, 'account.show', { run: null, id: failure?.id ?? 0 });
  const times = await acknowledgedAt(instance);
  if (name !== 'loseQuorum') await each(repair);

  const summary = failure?.account.summary;
  const what = String(summary?.headline);
  const why = String(summary?.service);
  const clients = String(summary?.clients);
  const waitMs = Math.max(
    0,
    ...(failure?.account.clients ?? []).map(({ withoutServiceMs }) => withoutServiceMs),
  );
  const gaps = gapsMs(times, injectedAtMs, servedAtMs);
  const [realGapMs = 0] = gaps;
  console.log(
    `${name}: ${what} ${why} ${clients} History: ${Math.round(realGapMs)} ms. ${shown?.diagram.rows.length} rows.`,
  );
  for (const member of selected)
    expect
      .soft(what)
      .toMatch(
        member === before.leader
          ? new RegExp(`leader \\(member ${member}\\)|${member} \\(the leader\\)`)
          : new RegExp(`^Members? .*\\b${member}\\b(?! \\(the)`),
      );
  expect
    .soft(why)
    .toMatch(new RegExp(`[Mm]ember ${after.id} (still|now) leads in (term|ballot|epoch) ${after.term}\\b`));
  // While no write succeeded, some client must have waited. The history omits some writes, which lengthens its gaps.
  expect.soft(waitMs).toBeGreaterThanOrEqual(realGapMs * 0.9 - 400);
  expect.soft(waitMs).toBeLessThanOrEqual(Date.now() - injectedAtMs + 1_000);
  const stoppedMs = failure?.account.summary.writesStopped.durationMs;
  // The account reports the total duration of its stops. Each stop must correspond to a gap in the history.
  const stops = Number(/stopped (\d+) times/.exec(why)?.[1] ?? 1);
  const totalGapMs = gaps.slice(0, stops).reduce((sum, gap) => sum + gap, 0);
  if (name !== 'killFollower') expect.soft(stoppedMs).toBeLessThanOrEqual(totalGapMs + 100);
  expect.soft(String(failure?.account.summary.data)).toBe('No acknowledged write was lost.');
  const { members = [], rows = [] } = shown?.diagram ?? {};
  expect.soft(rows.at(-1)?.roles[members.indexOf(after.id ?? 0)]).toBe('leader');
  if (name !== 'killFollower')
    expect.soft(rows.filter(({ message }) => message !== null).length).toBeGreaterThan(1);
}

async function checkAll(engine: EngineName, names: readonly ScenarioName[]): Promise<void> {
  const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
  onTestFinished(() => home.cleanUp());
  const instance = await home.up('--engine', engine);
  await sendCommand(instance, 'workload.start', workloadRequest.parse({ seed, clients: 6 }));
  // The history shows a gap only between two writes.
  await expect.poll(() => acknowledgedAt(instance), patiently).not.toHaveLength(0);
  const random = createSeededRandom(seed).fork(engine);
  const shuffle = <Item>(items: readonly Item[]) =>
    items
      .map((item) => ({ item, rank: random.below(1_000) }))
      .toSorted((a, b) => a.rank - b.rank)
      .map(({ item }) => item);
  for (const name of shuffle(names)) await check(instance, name, shuffle);
}

describe(`the account of a failure, with TEST_SEED=${seed}`, {
  tags: ['posix'],
  timeout: 600_000,
}, () => {
  it('names the real leader, term, cause and gap after a kill from outside', () =>
    checkAll('raft', ['killFromOutside']));

  for (const engine of ['raft', 'paxos', 'zookeeper'] as const)
    it.skipIf(engine === 'zookeeper' && isZooKeeperMissing)(
      `is true for every kind of failure on ${engine}`,
      { tags: ['exhaustive'] },
      () => checkAll(engine, Object.keys(scenarios) as ScenarioName[]),
    );
});
