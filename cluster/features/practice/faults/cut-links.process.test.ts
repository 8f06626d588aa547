import { afterEach, expect, it } from 'vitest';
import { faultRequest } from '#api/faults/faults.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { inEnglish } from '#base/testing/in-english.ts';
import { fakeMemberModule } from '#control/supervisor/testing/fake-member.js';
import { eventually, TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';

const ensembles = new TestEnsembles({ memberModule: fakeMemberModule });
afterEach(() => ensembles.cleanUp());

const blockedOf = (supervisor: Supervisor) =>
  supervisor.view().members.map(({ blocked }) => `${blocked.to.join()}|${blocked.from.join()}`);
const activeIds = (supervisor: Supervisor) =>
  supervisor.faults.list().flatMap(({ id, state }) => (state === 'active' ? [id] : []));

it('cuts exactly the requested directions and keeps unchanged cuts in place', async () => {
  const supervisor = await ensembles.startHealthy();
  await supervisor.faults.partition([[3], [1, 2]]);
  expect(blockedOf(supervisor)).toEqual(['3|3', '3|3', '1,2|1,2']);
  const oneWay = [{ from: 1, to: 2 }];
  expect(await supervisor.faults.cutLinks(oneWay)).toEqual({ ok: true, value: null });
  expect(blockedOf(supervisor)).toEqual(['2|', '|1', '|']);
  expect(activeIds(supervisor)).toEqual(['f2']);
  await supervisor.faults.cutLinks([...oneWay, { from: 2, to: 3 }]);
  expect(blockedOf(supervisor)).toEqual(['2|', '3|1', '|2']);
  expect(activeIds(supervisor)).toEqual(['f2', 'f3']);
  await supervisor.faults.cutLinks([]);
  expect(blockedOf(supervisor)).toEqual(['|', '|', '|']);
  expect(await supervisor.faults.cutLinks([{ from: 1, to: 9 }])).toMatchObject({ ok: false });
});

it('previews the same targets that injection selects with the same seed', async () => {
  const supervisor = await ensembles.startHealthy();
  const request = faultRequest.parse({ fault: { kind: 'partition' }, target: 'random', seed: 'a' });
  const plan = await supervisor.faults.plan(request);
  expect(plan).toMatchObject({ refusal: null, links: expect.arrayContaining([expect.anything()]) });
  expect(supervisor.faults.list()).toEqual([]);
  expect(await supervisor.faults.inject(request)).toMatchObject({
    ok: true,
    value: { members: plan.members },
  });
  const rejected = await supervisor.faults.plan({ ...request, target: '9' });
  expect(inEnglish(rejected)).toMatchObject({ members: [], refusal: { what: 'There is no member 9.' } });
});

it('closes a stuck fault once its member has been removed', async () => {
  const supervisor = await ensembles.startHealthy();
  const request = faultRequest.parse({ fault: { kind: 'addInvalidMember' }, target: '1' });
  await supervisor.faults.inject(request);
  // Without a quorum, the added member cannot be removed.
  for (const member of [1, 2, 3]) await supervisor.operate(member, 'kill');
  await supervisor.faults.heal('f1');
  expect(supervisor.faults.list()).toMatchObject([{ state: 'stuck' }]);
  for (const member of [1, 2, 3]) await supervisor.operate(member, 'start');
  await eventually('a leader is elected', () => supervisor.view().leader !== null);
  await supervisor.changes.runToCompletion({ kind: 'remove', member: 4 });
  await eventually('the fault is healed', () => supervisor.faults.list()[0]?.state === 'healed');
});
