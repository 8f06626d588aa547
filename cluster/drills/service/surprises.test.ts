/** Properties of the built-in catalogue as a whole: its surprises, and the scripts of its solutions. */
// @module-tag slow-file

import { join } from 'node:path';
import { assert, describe, expect, it } from 'vitest';
import { textIn } from '#api/drills/drills.ts';
import { type EngineName, engineNames } from '#api/engine/engines.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { isFinalSurprise } from '#drills/course/tracks.ts';
import type { Drill } from '#drills/drill-file.ts';
import { drillOnEngine } from '#drills/engines.ts';
import { planOpening } from '#drills/run/opening.ts';
import { planRun } from '#drills/run/plan.ts';
import { partialRunRecord } from '#drills/run/record.ts';
import { repeatCommand, repeatRequest } from '#drills/run/repeat.ts';
import { DrillRun } from '#drills/run/run.ts';
import { symptoms } from '#drills/run/symptoms.ts';
import { runView } from '#drills/run/view.ts';
import { evaluateRun } from '#drills/scoring/evaluate-run.ts';
import { ensembleWith, observationWith, recordWith } from '#drills/testing/sample.ts';
import { variantsOf } from '#drills/variation.ts';
import { Catalogue } from './catalogue.ts';
import { DrillHistory } from './history.ts';
import { selectSurprise } from './select-surprise.ts';

const missing = join(import.meta.dirname, 'missing');
const catalogue = new Catalogue({ builtIn: join(import.meta.dirname, '../catalogue'), own: missing });
const seeds = Array.from({ length: 8 }, (_, seed) => String(seed));

function drillsOn(engine: EngineName): readonly Drill[] {
  return catalogue
    .read()
    .drills.flatMap(({ drill }) => (drill.engines.includes(engine) ? drillOnEngine(drill, engine) : []));
}

function addTo(groups: Map<string, Set<string>>, key: string, item: string): void {
  groups.set(key, (groups.get(key) ?? new Set<string>()).add(item));
}

function smallerThan(size: number, groups: ReadonlyMap<string, ReadonlySet<string>>): readonly string[] {
  return [...groups].filter(([, items]) => items.size < size).map(([key, items]) => `${[...items]}: ${key}`);
}

describe.each(engineNames)('the built-in drills on %s', { timeout: 60_000 }, (engine) => {
  it('give each symptom at least three causes', () => {
    const causes = new Map<string, Set<string>>();
    for (const { presentsAs, diagnosis } of drillsOn(engine).flatMap((drill) => [
      drill,
      ...variantsOf(drill),
    ]))
      for (const symptom of presentsAs)
        addTo(causes, symptom, `${diagnosis.answer.cause} ${diagnosis.answer.settings}`);
    expect(causes.size).toBeGreaterThanOrEqual(5);
    expect(smallerThan(3, causes)).toEqual([]);
  });

  it('do not dismiss a restart of all servers if their solution has one', () => {
    const contradictory = drillsOn(engine).filter(({ presentsAs, operators, ensemble }) => {
      const stops = operators.reference.filter(
        (step) => 'command' in step && ['member.stop', 'member.restart'].includes(step.command),
      );
      const isDismissed = presentsAs.some((name) => String(symptoms[name].advice).includes('restarting'));
      return isDismissed && stops.length >= ensemble.size;
    });
    expect(contradictory.map(({ id }) => id)).toEqual([]);
  });

  it('open a surprise with nothing that identifies the drill', () => {
    const byText = new Map<string, Set<string>>();
    const bySize = new Map<string, Set<string>>();
    for (const drill of drillsOn(engine).flatMap((listed) =>
      listed.presentsAs.map((symptom) => ({ ...listed, presentsAs: [symptom] })),
    ))
      for (const seed of seeds) {
        const plan = planRun({
          run: 'surprise',
          drill,
          seed,
          operator: 'person',
          autopilot: false,
          unassisted: true,
          surprise: true,
          holdMs: null,
        });
        assert(plan.ok);
        const run = new DrillRun(plan.value);
        const facts = partialRunRecord(run, { startedWallMs: 0, endedAtMs: 0, actions: [], seconds: [] });
        const { alert } = plan.value.opening;
        addTo(byText, JSON.stringify([runView(run, { facts, nowMs: 0 }), alert]), drill.id);
        addTo(bySize, JSON.stringify([alert, plan.value.request.drill.ensemble.size]), drill.id);
      }
    expect(smallerThan(2, byText)).toEqual([]);
    expect(smallerThan(2, bySize)).toEqual([]);
  });

  it('share every report and remark, put the remark anywhere, and make some remarks matter', () => {
    const bySentence = new Map<string, Set<string>>();
    const uses = new Map<string, Set<string>>();
    for (const drill of drillsOn(engine).filter(({ presentsAs }) => presentsAs.length > 0))
      for (let seed = 0; seed < 200; seed += 1) {
        const opening = planOpening(drill, {
          isConcealed: true,
          bystanders: [1],
          random: createSeededRandom(String(seed)),
        });
        const sentences = textIn(opening.reports, 'en').split(/(?<=\.) /);
        for (const sentence of sentences) addTo(bySentence, `${opening.symptom} ${sentence}`, drill.id);
        const remark = textIn(opening.relevantRemark ?? String(opening.distraction?.report), 'en');
        addTo(uses, remark, `${opening.distraction === null} ${sentences.indexOf(remark)}`);
      }
    expect(smallerThan(2, bySentence)).toEqual([]);
    // Four remarks are relevant or not, in each of the three positions.
    expect([...uses.values()].filter(({ size }) => size === 6)).toHaveLength(4);
  });

  it('have a script for each accepted solution, and a second fault at level 5', () => {
    for (const drill of drillsOn(engine).flatMap((listed) => [listed, ...variantsOf(listed)])) {
      const scripted = [1, ...drill.operators.accepted.map(({ solution }) => solution)];
      expect(scripted, drill.id).toEqual(expect.arrayContaining(drill.accepted.map((_, index) => index + 1)));
      const isAdded = drill.variation?.secondFaultOn !== undefined;
      if (drill.level === 5) expect(isAdded || drill.diagnosis.secondary.length > 0, drill.id).toBe(true);
      else expect(isAdded, drill.id).toBe(false);
    }
  });
});

it('repeats a surprise on its engine without naming it, whatever the history', { timeout: 60_000 }, () => {
  const sources = { catalogue, history: new DrillHistory(missing) };
  const drill = drillsOn('zookeeper').find(({ id }) => id === 'D11');
  assert(drill !== undefined);
  const report = evaluateRun(recordWith({ drill, surprise: true, unassisted: true, seed: '42' }));
  expect(repeatCommand(report)).toMatch(
    /^muster drill run --surprise --engine zookeeper --unassisted --seed 42@\w{6}$/,
  );
  expect(selectSurprise(repeatRequest(report), sources)).toMatchObject({ value: { drill: { id: 'D11' } } });
  expect(selectSurprise({ seed: '42@000000', engine: 'zookeeper' }, sources).ok).toBe(false);
  expect(repeatCommand({ ...report, surprise: false, seed: 'a b' })).toBe(
    "muster drill run D11 --engine zookeeper --unassisted --seed 'a b'",
  );
});

it.each([1, 2, 3, 4, 5])('has at least three surprises of level %d on ZooKeeper', (level) => {
  const surprises = drillsOn('zookeeper').filter(
    (drill) => drill.level === level && drill.presentsAs.length > 0,
  );
  expect(surprises.length).toBeGreaterThanOrEqual(3);
});

it.each(engineNames)('names the target of every repair in a reference solution on %s', (engine) => {
  for (const { id, operators } of drillsOn(engine).flatMap((drill) => [drill, ...variantsOf(drill)]))
    for (const step of operators.reference)
      if ('command' in step && step.command === 'component.repair')
        expect(step.with[step.with['component'] === 'load' ? 'client' : 'member'], id).toBeDefined();
});

it('never crashes the faulty server of Z05 as a distraction, nor any server under load', () => {
  const drill = drillsOn('zookeeper').find(({ id }) => id === 'Z05');
  assert(drill !== undefined);
  const plans = Array.from({ length: 40 }, (_, seed) =>
    planRun({
      run: 'r',
      drill,
      seed: String(seed),
      operator: 'person',
      autopilot: false,
      unassisted: true,
      holdMs: null,
    }),
  ).flatMap((plan) => (plan.ok && plan.value.opening.distraction?.members.length ? [plan.value] : []));
  expect(plans).not.toEqual([]);
  for (const plan of plans) {
    const run = new DrillRun(plan);
    for (const nowMs of [0, 1_000, 2_000])
      run.step({
        kind: 'observed',
        observation: observationWith({ nowMs, ensemble: ensembleWith({ leader: plan.firstLeader }) }),
      });
    expect([...run.roles.values(), ...(plan.opening.distraction?.members ?? [])].sort()).toEqual([1, 2, 3]);
    expect(plan.preparation).toEqual([]);
  }
});

it('draws the final surprise from the last track of the course', () => {
  const sources = { catalogue, history: new DrillHistory(missing) };
  const drawn = seeds.map((seed) => selectSurprise({ seed, final: true }, sources));
  expect(drawn.every((picked) => picked.ok && isFinalSurprise(picked.value.drill.id))).toBe(true);
});
