import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { planRun, type RunRequest } from './run/plan.ts';
import { minimalDrillFile } from './testing/sample.ts';
import { readDrill } from './validation/read-drill.ts';
import { nextGuidedSeed } from './variation.ts';

const file = {
  ...minimalDrillFile,
  method: [
    {
      name: 'Each write takes $delay ms.',
      fault: { kind: 'slowDisk' },
      with: { delayMs: '$delay' },
      target: '$leader',
    },
  ],
  success: [{ probe: 'healthyVoters', tolerance: '$size' }],
  variation: { sizes: [3, 5], values: { delay: [700, 900] }, secondFaultOn: '$other' },
};
const read = (changes: object = {}) => readDrill(stringify({ ...file, ...changes }), 'test.yaml');
const seeds = Array.from({ length: 60 }, (_, seed) => String(seed));

function plansOf(request: Partial<RunRequest>, changes: object = {}) {
  const drill = read(changes);
  if (!drill.ok) throw new Error(String(drill.error[0]?.reason));
  return seeds.flatMap((seed) => {
    const plan = planRun({
      run: 'r',
      drill: drill.value,
      seed,
      operator: 'reference',
      autopilot: false,
      holdMs: null,
      ...request,
    });
    return plan.ok ? [plan.value] : [];
  });
}

describe('the seed', () => {
  it('chooses the size, values, first leader and distraction of an unassisted run, and adds the second fault', () => {
    const plans = plansOf({ unassisted: true });
    const chosen = (read: (plan: (typeof plans)[number]) => unknown) => [...new Set(plans.map(read))].sort();
    expect(chosen(({ request }) => request.drill.ensemble.size)).toEqual([3, 5]);
    expect(chosen(({ firstLeader }) => firstLeader)).toEqual([1, 2, 3, 4, 5]);
    expect(chosen(({ method }) => method[0]?.step.name)).toEqual([
      'Each write takes 700 ms.',
      'Each write takes 900 ms.',
    ]);
    expect(chosen(({ request }) => JSON.stringify(request.drill.evidence[0]))).toEqual([
      expect.stringContaining('its disk is full'),
      expect.stringContaining('cannot reach the others'),
    ]);
    expect(chosen(({ opening }) => opening.distraction?.steps.length)).toEqual([0, 2]);
    for (const { request, method, script, opening, firstLeader } of plans) {
      expect(request.drill.success[0]?.tolerance).toBe(request.drill.ensemble.size);
      expect(method.map(({ input }) => input)).toMatchObject([
        { fault: { delayMs: Number(/\d+/.exec(String(method[0]?.step.name))) } },
        { fault: { kind: expect.stringMatching(/^(partition|writeErrors)$/) }, target: '$other' },
      ]);
      expect(script).toMatchObject([{ command: 'component.repair' }, { command: 'member.start' }]);
      expect(opening.distraction?.members).not.toContain(firstLeader);
    }
    expect(plansOf({ unassisted: true })).toEqual(plans);
  });

  it('leaves a guided run as its briefing describes it', () => {
    for (const { request, method, opening } of plansOf({}))
      expect([request.drill.ensemble.size, method, opening.distraction]).toMatchObject([
        3,
        [{ input: { fault: { delayMs: 700 } } }],
        null,
      ]);
  });

  it('varies nothing new in a file without a variation, in which `size` may name a role', () => {
    const roles = { leader: 'leader', size: 'follower' };
    const changes = { roles, variation: undefined, method: [{ fault: { kind: 'kill' }, target: '$size' }] };
    for (const plan of plansOf({ unassisted: true, surprise: true }, changes))
      expect(plan).toMatchObject({
        firstLeader: null,
        opening: { reports: 'Writes pause.', distraction: null },
        method: [{ input: { target: '$size' } }],
        request: { drill: { ensemble: { size: 3 }, workload: { clients: 8 } } },
      });
  });
});

it.each([
  ['method[0].with.delayMs', { values: { delay: [700, 'long'] } }],
  ['roles', { values: { delay: [700] }, sizes: [1] }],
  ['variation.values.leader', { values: { delay: [700], leader: [1] } }],
  ['variation.secondFaultOn', { values: { delay: [700] }, secondFaultOn: '$nobody' }],
  ['variation.variants[0].hints[0]', { values: { delay: [700] }, variants: [{ hints: ['See $nobody.'] }] }],
])('reports a problem of any choice at %s', (path, variation) => {
  const { roles, ...rest } = file;
  const result = readDrill(stringify({ ...rest, roles, variation }), 'test.yaml');
  expect(result.ok ? [] : result.error.map((problem) => problem.path)).toContain(path);
});

it('shows each variant with a walk-through after a pass, and repeats it with its seed', () => {
  const variants = [{ hints: ['unguided'] }, { hints: ['guided'], walkthrough: [] }];
  const changes = { hints: ['own'], variation: { ...file.variation, variants } };
  const drill = read(changes);
  if (!drill.ok) throw new Error(String(drill.error[0]?.reason));
  const hintsAfter = (passCount: number) =>
    plansOf({ seed: nextGuidedSeed(drill.value, passCount, '7') }, changes)[0]?.request.drill.hints;
  expect([0, 1, 2].map(hintsAfter)).toEqual([['own'], ['guided'], ['own']]);
});
