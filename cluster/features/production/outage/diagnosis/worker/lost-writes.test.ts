// @module-tag sampled

import { expect, it } from 'vitest';
import { createSeededRandom, type SeededRandom } from '#base/seeded-random.ts';
import { sampleSize } from '#build/sample-size.ts';
import { collected } from '#features/production/outage/diagnosis/testing/collected.ts';
import {
  emptyDisk,
  type FileEnsemble,
  filesOf,
  hexOf,
  historyOf,
  type Server,
  type Transaction,
} from '#features/production/outage/diagnosis/testing/file-ensemble.ts';
import { type LostWrites, loseWrites } from '#features/production/outage/diagnosis/testing/lost-writes.ts';
import { type Files, writeEvidence } from '#features/production/outage/diagnosis/testing/outages.ts';
import type { Action } from '#features/production/outage/repair-plan/actions.ts';
import { heldBranches } from '#features/production/outage/repair-plan/left-out.ts';
import { endIdOf } from '#features/production/outage/repair-plan/losses.ts';
import { planId } from '#features/production/outage/repair-plan/plan.ts';
import type { Recovery } from '#features/production/outage/repair-plan/situation.ts';
import { type DiagnosisOptions, examinePaths } from './diagnose.ts';

const roundsMax = 12;

function collect({ ensemble, settings }: LostWrites): Files {
  const modeOf = (server: Server) => (server === ensemble.leader ? 'leader' : 'follower');
  const files = {
    ...collected(
      ensemble.servers.map((it) => ({
        files: filesOf(it.disk),
        ...(it.process?.isServing && { mode: modeOf(it) }),
      })),
    ),
  };
  for (const server of ensemble.servers) {
    const name = `zk-${server.id}`;
    files[`${name}/conf/zoo.cfg`] += settings;
    if (server.text !== '') files[`${name}/logs/zookeeper.log`] = server.text;
    if (server.process?.isServing) files[`${name}/srvr.txt`] += `Zxid: ${hexOf(ensemble.zxidOf(server))}\n`;
    else if (server.process) throw new Error(`Server ${server.id} runs without serving`);
  }
  return files;
}

const lastWriteTo = (path: string, head: Transaction | null) =>
  historyOf(head).findLast((it) => it.path === path);

function importBranches(ensemble: FileEnsemble, { branches }: Recovery): void {
  for (const { endId, paths } of branches) {
    const head = ensemble.transactions.find(({ zxid, timeMs }) => endIdOf(zxid, timeMs) === endId) ?? null;
    const changes = [
      ['create', paths.added],
      ['set', paths.changed],
      ['delete', paths.deleted],
    ] as const;
    for (const [kind, list] of changes)
      for (const path of list) ensemble.propose({ kind, path, order: lastWriteTo(path, head)?.order ?? 0 });
  }
}

function apply(ensemble: FileEnsemble, action: Action): void {
  const server = ensemble.servers.find(({ id }) => id === action.member?.id);
  if (server === undefined) return;
  if (action.kind === 'stop') ensemble.stop(server);
  else if (action.kind === 'start') ensemble.start(server);
  else if (action.kind === 'clear') server.disk = emptyDisk;
  else if (action.kind === 'import') importBranches(ensemble, action.recovery);
  else if (action.kind === 'install') {
    const { plan, histories } = action.recovery;
    const endMs = histories.find(({ id }) => id === plan.history)?.lastTimeMs;
    const head =
      ensemble.transactions.find((it) => String(it.zxid) === plan.zxid && it.timeMs === endMs) ?? null;
    server.disk = { logs: [], snapshots: [{ zxid: plan.epoch * 2 ** 32, head }], epoch: plan.epoch };
  }
}

/** Follows the plans to the verdict, and makes a random choice wherever one is asked for. */
async function repair(outage: LostWrites, random: SeededRandom) {
  let options: DiagnosisOptions = {};
  const trace: string[] = [];
  let hasDecided = false;
  let hasKeptSessions = false;
  // As in an incident, the ids of possibly committed proposals are kept, because a repair can remove the evidence.
  const doubted: string[] = [];
  for (let round = 0; round < roundsMax; round += 1) {
    const folder = writeEvidence(collect(outage));
    const verify = options.verify ?? [];
    const examine = (given: DiagnosisOptions) => examinePaths([folder], { ...given, doubted });
    let examined = await examine(options);
    // Without earlier evidence, only a diagnosis of the servers against themselves has a verdict.
    if (examined.ok && examined.value.repair === null && verify.length === 0)
      examined = await examine({ ...options, verify: [folder] });
    if (!examined.ok) throw new Error(String(examined.error.what));
    const { repair: chosen, diagnosis, context } = examined.value;
    for (const { doubt, proposalsId, isContinuation } of heldBranches(context))
      if (proposalsId && doubt && doubt.kind !== 'noMajority' && !isContinuation) doubted.push(proposalsId);
    trace.push(`${chosen?.decision} ${chosen?.actions.map((it) => `${it.kind}${it.member?.id ?? ''}`)}`);
    if (chosen === null)
      return { verdict: String(diagnosis.verification), hasDecided, hasKeptSessions, trace };
    const { confirm, choices = [], survivor } = chosen;
    if (confirm !== null || survivor !== undefined) {
      hasDecided = true;
      const choice = choices[random.below(Math.max(1, choices.length))];
      trace.push(`chose ${choice?.kind}`);
      options = {
        ...options,
        survivor: survivor ?? options.survivor,
        confirm: [...(options.confirm ?? []), choice?.id ?? confirm ?? ''],
      };
      continue;
    }
    for (const action of chosen.actions) apply(outage.ensemble, action);
    hasKeptSessions ||= chosen.actions.some(
      (it) => it.kind === 'install' && it.recovery.plan.sessions === 'kept',
    );
    options = {
      verify: [...verify, folder],
      confirm: chosen.confirmed,
      givenUp: chosen.givenUp,
      previous: planId(chosen),
    };
  }
  return { verdict: 'The plans do not end.', hasDecided, hasKeptSessions, trace };
}

/** The zxid ranges that the verdict names together with a server and a copy. */
const namedRanges = (verdict: string) =>
  [
    ...verdict.matchAll(/of zk-\d[^(]* left out[^(]*\((0x\w+)(?:-(0x\w+))?[^)]*\)\..*? saved in \S+zk-\d/g),
  ].map(([, from, to = from]) => [Number(from), Number(to)] as const);

/** Returns what is wrong with the repair of one outage. */
async function check(seed: number, counts: Record<string, number>): Promise<readonly string[]> {
  const random = createSeededRandom(String(seed));
  const outage = loseWrites(random);
  const { ensemble, acknowledged, signs, isOrdinary, description } = outage;
  const held = new Set(
    ensemble.servers.flatMap(({ disk }) => [
      ...disk.logs.flatMap(({ records }) => records),
      ...disk.snapshots.flatMap(({ head }) => historyOf(head)),
    ]),
  );
  const { verdict, hasDecided, hasKeptSessions, trace } = await repair(outage, random);
  /** The order of the last acknowledged write whose effect the tree has. A znode that it never had counts as deleted. */
  function servedOrder(path: string): number {
    const served = lastWriteTo(path, ensemble.tree);
    const deletion = acknowledged.findLast((it) => it.path === path && it.kind === 'delete');
    return (served === undefined || served.kind === 'delete' ? (deletion ?? served) : served)?.order ?? 0;
  }
  const missing = acknowledged.filter((it) => held.has(it) && servedOrder(it.path) < it.order);
  const ranges = namedRanges(verdict);
  const unnamed = missing.filter(({ zxid }) => !ranges.some(([from, to]) => from <= zxid && zxid <= to));
  const kept = verdict.includes('in service under') ? 'imported' : 'whole';
  const outcome = `${missing.length > 0 ? 'missing' : kept} ${hasDecided ? 'with' : 'without'} a decision`;
  counts[outcome] = (counts[outcome] ?? 0) + 1;
  const problems = {
    'is not verified': !verdict.startsWith('Verified'),
    [`does not name ${unnamed.map(({ zxid }) => hexOf(zxid))}`]: unnamed.length > 0,
    'claims everything': missing.length > 0 && verdict.includes('everything'),
    [`asks nothing despite ${signs}`]: missing.length > 0 && signs.length > 0 && !hasDecided,
    'keeps the sessions despite a doubted loss': missing.length > 0 && signs.length > 0 && hasKeptSessions,
    'asks in an ordinary outage': isOrdinary && hasDecided,
  };
  return Object.entries(problems).flatMap(([problem, isFound]) =>
    isFound ? `TEST_SEED=${seed} ${problem}\n${description}\n${trace.join('\n')}\n${verdict}` : [],
  );
}

async function checkSeeds(count: number): Promise<void> {
  const first = Number(process.env['TEST_SEED']);
  const counts: Record<string, number> = {};
  const problems: string[] = [];
  for (let seed = first; seed < first + count; seed += 1) problems.push(...(await check(seed, counts)));
  expect(problems.slice(0, 3)).toEqual([]);
  // A large sample has each outcome, so the generator does not avoid one.
  if (count >= 200) expect(Object.keys(counts)).toHaveLength(5);
}

it(
  'names every acknowledged write that it leaves out, and asks if anything suggests a loss',
  { timeout: 900_000 },
  () => checkSeeds(sampleSize({ quick: 25, full: 250 })),
);

it('does so in 3,000 outages', { tags: ['exhaustive'], timeout: 1_800_000 }, () => checkSeeds(3_000));

it('closes the session of a doubted ephemeral znode, and asks about it after the evidence is gone', async () => {
  expect(await check(266_818_104, {})).toEqual([]);
});
