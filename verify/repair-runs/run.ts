/** Breaks an ensemble, takes only the steps that Muster offers, and compares the accounts with what really happened. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { MemberView } from '#api/ensemble/ensemble.ts';
import type { DataChange, FailureAccount } from '#api/history/accounts.ts';
import type { TimeRange } from '#api/history/timeline.ts';
import { workloadRequest } from '#api/workload/workload.ts';
import { majorityOf } from '#base/majority.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { createZkClient } from '#client/client.ts';
import { Books } from './books.ts';
import { breakEnsemble } from './break-ensemble.ts';
import { compareLosses, FactWatch, openingText } from './compare-account.ts';
import { compareClients } from './compare-clients.ts';
import { compareCounts } from './compare-counts.ts';
import { compareLanes } from './compare-lanes.ts';
import { applyDisaster } from './disasters.ts';
import { createTrees, type Run, type RunOptions, send, withEnsemble } from './ensemble.ts';
import { repair, stableMs } from './operator.ts';
import { type Breakage, deletableTree, needsSmallVolume, type Scenario } from './scenario.ts';
import { startWitnesses, type WitnessEvent, type Witnesses } from './witnesses.ts';

/** Throws if a step fails, the ensemble does not become healthy, or an account is wrong. */
export const runRepair = (scenario: Scenario, options: RunOptions): Promise<void> =>
  withEnsemble(scenario, options, breakAndRepair);

async function breakAndRepair(run: Run): Promise<void> {
  const { scenario, log } = run;
  await repair({ ...run, log: () => undefined }, { holdMs: 0 });
  if (scenario.breakages.some((it) => it.kind === 'fault' && it.fault.kind === 'startRemovedMember')) {
    await send(run, 'change.start', { change: { kind: 'replace', member: 2 } });
    await repair({ ...run, log: () => undefined }, { holdMs: 0 });
  }
  if (scenario.hasWorkload)
    await send(run, 'workload.start', workloadRequest.parse({ clients: 3, operationsPerSecond: 30 }));
  const { connect, members } = await send(run, 'ensemble.read', {});
  await createTrees(connect);
  const crowd = scenario.crowd === 0 ? null : await startWitnesses(connect, { crowd: scenario.crowd });
  const witnesses = await startWitnesses(connect);
  const books = new Books(witnesses.events, log);
  const stopWatching = watchFacts(run);
  if (run.hasAutopilot) await send(run, 'autopilot.set', { policy: null, on: true });
  const mayLoseData = await applyFailures(run, { witnesses, books }).catch(async (failure: unknown) => {
    for (const stopped of await Promise.allSettled([witnesses.stop(), crowd?.stop(), stopWatching()]))
      if (stopped.status === 'rejected') log(String(stopped.reason));
    throw failure;
  });
  const [record, crowdRecord = [], facts] = await Promise.all([
    witnesses.stop(),
    crowd?.stop(),
    stopWatching(),
  ]);
  if (books.problems.length > 0) throw new Error(books.problems.join('; '));
  await checkAccounts(run, {
    mayLoseData,
    record,
    crowdRecord,
    onceLost: books.onceLost,
    members,
    freezes: witnesses.freezes,
  });
  log(`${facts.count - facts.problems.size} of ${facts.count} facts have stayed in the accounts`);
  if (facts.problems.size > 0) throw new Error([...facts.problems].join('; '));
}

/** Applies and repairs each failure. Returns whether acknowledged writes may have been lost. */
async function applyFailures(
  run: Run,
  { witnesses, books }: { readonly witnesses: Witnesses; readonly books: Books },
): Promise<boolean> {
  const { scenario, log } = run;
  const random = createSeededRandom(scenario.seed).fork('breakages');
  let damaged = 0;
  const apply = async (breakage: Breakage) => {
    const { isApplied, what } = await breakEnsemble(run.client, { breakage, random, witnesses });
    log(what);
    if (isApplied && damagesData(breakage)) damaged += /leader|follower/.test(breakage.target) ? 1 : 2;
    if (isApplied && damagesData(breakage) && /majority|all/.test(breakage.target))
      damaged += scenario.members;
    await sleep(random.pick([200, 1_500, 3_000]));
  };
  await send(run, 'backup.take', { to: null });
  await sleep(1_000);
  for (const breakage of scenario.breakages) await apply(breakage);
  if (scenario.breakages.length > 0) await sleep(scenario.delayMs);
  const afterFirstStep = async () => {
    if (scenario.duringRepair !== null) await apply(scenario.duringRepair);
  };
  const taken = [...(await repair(run, { holdMs: stableMs, books, afterFirstStep }))];
  for (const disaster of scenario.disasters) {
    log(`${JSON.stringify(disaster)} with ${scenario.crowd} further clients`);
    await books.settle((await send(run, 'ensemble.read', {})).connect);
    const { withoutBooking } = witnesses;
    await applyDisaster(disaster, {
      send: (name, input) => send(run, name, input),
      books,
      withoutBooking,
      filler: run.filler,
    });
    const choice = disaster.kind === 'loseDisks' ? disaster.choice : 0;
    const steps = await repair(run, { holdMs: stableMs, books, choice });
    if (disaster.kind !== 'loseDisks' && steps.some(({ preview }) => preview.length > 0))
      throw new Error('a step that can lose data was offered although every disk was intact');
    taken.push(...steps);
  }
  const isRestored = scenario.disasters.some(({ kind }) => kind === 'restore');
  return (
    isRestored || damaged >= majorityOf(scenario.members) || taken.some(({ preview }) => preview.length > 0)
  );
}

/** Reads the accounts as the console does, until the result is called. */
function watchFacts(run: Run): () => Promise<FactWatch> {
  const watch = new FactWatch();
  let isStopped = false;
  const reading = (async () => {
    for (; !isStopped; await sleep(500))
      watch.add(await send(run, 'account.list', { run: null }), Date.now());
  })();
  // The caller receives a failure when it stops the watch.
  const settled = Promise.allSettled([reading]);
  return async () => {
    isStopped = true;
    await settled;
    await reading;
    return watch;
  };
}

/** A majority of the disks must stay intact for every acknowledged write to survive. */
function damagesData(breakage: Breakage): boolean {
  if (breakage.kind !== 'fault') return breakage.kind === 'files';
  return ['ignoreFsync', 'deleteFiles', 'tornWrite', 'flipBits', 'disruptApply'].includes(
    breakage.fault.kind,
  );
}

/** The znode and its children, or nothing if it does not exist. */
async function readTree(servers: string, path: string): Promise<ReadonlySet<string>> {
  const reader = createZkClient({ servers });
  const children = await reader.sync('/').then(() => reader.getChildren(path));
  await reader.close();
  if (children.ok) return new Set([path, ...children.value.map((name) => `${path}/${name}`)]);
  if (children.error.code === 'noNode') return new Set();
  throw new Error(`${path} is unreadable: ${children.error.what}`);
}

async function checkAccounts(
  run: Run,
  facts: {
    readonly mayLoseData: boolean;
    readonly record: readonly WitnessEvent[];
    readonly onceLost: ReadonlySet<string>;
    readonly crowdRecord: readonly WitnessEvent[];
    readonly members: readonly MemberView[];
    readonly freezes: readonly TimeRange[];
  },
): Promise<void> {
  const { mayLoseData, record, freezes } = facts;
  const faults = await send(run, 'fault.list', {});
  const open = faults.filter(({ state }) => state !== 'healed');
  if (open.length > 0) throw new Error(`faults remain: ${open.map(({ request }) => request.fault.kind)}`);
  const { connect } = await send(run, 'ensemble.read', {});
  const kept = new Set([...(await readTree(connect, '/ledger'))].filter((path) => !facts.onceLost.has(path)));
  const left = await readTree(connect, deletableTree.path);
  // The accounts are read before the workload is checked, so that they cannot repeat its verdict.
  const failures = await send(run, 'account.read', { id: null, all: true, count: 1_000 });
  const memberAt = (port: number | undefined) =>
    facts.members.find(({ clientPort }) => clientPort === port)?.id;
  const hasFault = (kind: string) => faults.some(({ request }) => request.fault.kind === kind);
  const { lanes, ...drawn } = await compareLanes((name, input) => send(run, name, input), {
    record,
    memberAt,
    freezes,
    hasOtherWriters: run.scenario.hasWorkload || hasFault('load'),
    hasCrowd: run.scenario.crowd > 0,
    hasWrongClock: hasFault('skewClock'),
  });
  writeFileSync(
    join(run.folder, 'evidence.json'),
    JSON.stringify({ failures, record, crowd: facts.crowdRecord, lanes }),
  );
  for (const failure of failures) {
    const { headline, service, clients } = failure.account.summary;
    run.log(`${openingText(failure)} | ${headline} ${service} ${clients}`);
  }
  const total = (kind: DataChange['kind']) =>
    failures
      .flatMap(({ account }) => account.data ?? [])
      .reduce((sum, change) => sum + (change.kind === kind ? change.count : 0), 0);
  const { count, problems } = compareClients({ failures, faults, record, kept, memberAt, freezes });
  const losses = compareLosses({ failures, record, kept, hasCrowd: run.scenario.crowd > 0 });
  run.log(`${losses.count - losses.problems.length} of ${losses.count} losses are named`);
  run.log(
    `${drawn.count - drawn.problems.length} of ${drawn.count} statements of the lanes agree with the record and the files`,
  );
  run.log(`${count - problems.length} of ${count} statements agree with the clients' record`);
  const miscounted = compareCounts(failures, [...record, ...facts.crowdRecord]);
  const all = [...miscounted, ...problems, ...drawn.problems, ...losses.problems];
  if (all.length > 0) throw new Error(all.join('; '));
  if (needsSmallVolume(run.scenario) && !failures.some((it) => /\bfull\b/.test(openingText(it))))
    throw new Error('no account names the full disk');
  await checkRepairActors(run, failures);
  if (
    failures.some(({ account, lastCauseAtMs }) => account.endedAtMs === null && lastCauseAtMs !== undefined)
  )
    throw new Error('an account has not ended');
  if (total('lost') === 0 && total('deleted') !== deletableTree.children + 1 - left.size)
    throw new Error(`${total('deleted')} znodes are reported as deleted, and ${left.size} are left`);
  const { lostCount = 0, unjudged = 0 } = run.scenario.hasWorkload
    ? await send(run, 'workload.stop', { permittedLosses: [] })
    : {};
  if (unjudged > 0) throw new Error(`${unjudged} writes were not verified`);
  const isMissing = record.some(
    ({ kind, path = '' }) => kind === 'created' && path.startsWith('/ledger') && !kept.has(path),
  );
  if (!mayLoseData && (isMissing || lostCount + total('lost') > 0))
    throw new Error('writes were lost although a majority of the disks was intact');
  if (
    lostCount > 0 &&
    failures.every(({ account }) => String(account.summary.data).startsWith('No acknowledged'))
  )
    throw new Error(`the workload lost ${lostCount} writes, which no account reports`);
}

/** Compares the repairs that are credited to the autopilot with the events of its actions. */
async function checkRepairActors(run: Run, failures: readonly FailureAccount[]): Promise<void> {
  const events = await send(run, 'timeline.read', { after: 0 });
  const actions = events.filter(({ kind }) => kind === 'autopilotActed');
  const repairs = failures.flatMap(({ account }) => account.events ?? []);
  const unfounded = repairs.find(
    ({ by, atMs }) => by === 'autopilot' && !actions.some((it) => it.atMs <= atMs),
  );
  if (unfounded !== undefined) throw new Error(`no action of the autopilot precedes "${unfounded.text}"`);
  const resumptions = actions.filter(
    ({ facts, level }) => facts['act'] === 'resume' && level === 'info',
  ).length;
  const credited = repairs.filter(({ text }) => String(text).startsWith('The autopilot resumed')).length;
  if (credited !== resumptions)
    throw new Error(`the autopilot has resumed ${resumptions} members, not ${credited}`);
}
