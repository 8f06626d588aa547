// @module-tag sampled
import { expect, it } from 'vitest';
import { createSeededRandom, type SeededRandom } from '#base/seeded-random.ts';
import { sampleSize } from '#build/sample-size.ts';
import { writeEvidence } from '../../diagnosis/testing/outages.ts';
import type { RestartEnd } from './restart-ending.ts';
import {
  ChangingEnsemble,
  type Command,
  changes,
  type Home,
  type Setup,
} from './testing/changing-ensemble.ts';

const firstSeed = Number(process.env['TEST_SEED']);
const seeds = Array.from({ length: sampleSize({ quick: 25, full: 150 }) }, (_, index) => firstSeed + index);
const names = Object.keys(changes) as Setup['change'][];
const newHome = (): Home => ({ folder: writeEvidence({}), seen: new Map(), firstEdits: new Map() });
const idsOf = ({ size, down }: Setup) =>
  Array.from({ length: size }, (_, index) => index + 1).filter((id) => id !== down);

function drawSetup(random: SeededRandom, locksOut: boolean): Setup {
  const size = random.pick([3, 3, 5]);
  const down = size === 5 && random.chance(0.5) ? 5 : undefined;
  const drawId = () => 1 + random.below(down ? size - 1 : size);
  return {
    size,
    down,
    leader: drawId(),
    change: random.pick(names.filter((it) => !locksOut || it !== 'plainSetting')),
    locksOut,
    logsRejections: random.chance(0.5),
    clients: Array.from({ length: 1 + random.below(4) }, drawId),
  };
}

function prepare(setup: Setup, random: SeededRandom) {
  const [ensemble, home] = [new ChangingEnsemble(setup, random.fork('clients')), newHome()];
  if (random.fork('check').chance(0.5)) ensemble.check(home);
  return { ensemble, home };
}

/**
 * Restarts in up to five parts and a last command for all servers, whatever the endings say. The files are edited at
 * once, or just before their part. After a command has seen them all, they may be edited again.
 * With `sparesLeader`, no part names the leader while another server is unchanged.
 */
async function divide(
  setup: Setup,
  random: SeededRandom,
  onEnding: (ending: RestartEnd, ensemble: ChangingEnsemble) => void,
) {
  let { ensemble, home } = prepare(setup, random);
  const [ids, sparesLeader] = [idsOf(setup), random.chance(0.6)];
  const choosable = ids.filter((id) => !sparesLeader || id !== setup.leader);
  const isEditedAtOnce = random.chance(0.7);
  if (isEditedAtOnce) ensemble.edit(ids);
  const editsAgain = isEditedAtOnce && setup.locksOut && random.chance(0.3);
  for (let part = random.between({ min: 1, max: 5 }); part > 0; part -= 1) {
    const first = random.pick(choosable);
    const chosen = choosable.filter((id) => id === first || random.chance(0.25));
    const way = random.pick(['only', 'only', 'pending', 'all', 'byHand'] as const);
    if (random.chance(0.3) && !editsAgain) home = newHome();
    ensemble.edit(way === 'all' ? ids : chosen);
    if (way === 'byHand') {
      if (String(ensemble.unchanged) !== String(first)) ensemble.restartByHand(first);
      continue;
    }
    const command: Command = {
      selection: { ...(way === 'only' && { only: chosen.map(String) }), onlyPending: way === 'pending' },
      isNew: random.chance(0.2),
      ...((way === 'all' || random.chance(0.2)) && { interruptedAfter: 1 + random.below(4) }),
    };
    onEnding(await ensemble.restart(home, command), ensemble);
    if (editsAgain) ensemble.editAgain();
  }
  ensemble.edit(ids);
  const ending = await ensemble.restart(home, { selection: { onlyPending: random.chance(0.5) } });
  onEnding(ending, ensemble);
  return { ensemble, ending, sparesLeader };
}

/** With these, a server that rejects the clients has an earlier version of the edit. */
const seedsWithSecondEdit = [730_112, 910_095, 266_817_805];

it.each([...seeds, ...seedsWithSecondEdit])(
  'protects the same last server in parts as in one command, with seed %i',
  async (seed) => {
    const random = createSeededRandom(`divided ${seed}`);
    const setup = drawSetup(random.fork('setup'), true);
    const whole = prepare(setup, random);
    whole.ensemble.edit(idsOf(setup));
    await whole.ensemble.restart(whole.home, { selection: {} });
    expect(whole.ensemble.unchanged).toContain(setup.leader);

    const { ensemble, ending, sparesLeader } = await divide(
      setup,
      random,
      ({ outcome, texts, report }, { servers, unchanged }) => {
        expect(unchanged).not.toEqual([]);
        if (outcome !== 'failed') return;
        const changed = servers.flatMap(({ id, hasChange }) => (hasChange ? `zk-${id}` : [])).join(', ');
        expect(texts.map(String)).toContain(`To go back, undo the following on ${changed}.`);
        const unknown = /An earlier version of the change is in force on (.*?)\./.exec(texts.join(' '))?.[1];
        const unseen = servers.filter(({ id }) => unknown?.includes(`zk-${id}`));
        for (const { startedAt, changedAt } of unseen) expect(startedAt).toBeLessThan(changedAt);
        const lockedOut = changed.split(', ').filter((name) => !unknown?.includes(name));
        expect(String(report?.state)).toContain(`Clients are locked out of ${lockedOut.join(', ')}.`);
      },
    );
    expect(ending.outcome).not.toBe('verified');
    if (sparesLeader) expect(ensemble.unchanged).toContain(setup.leader);
  },
);

it.each(seeds)('asks about a harmless change only while it is untested, with seed %i', async (seed) => {
  const random = createSeededRandom(`harmless ${seed}`);
  const setup = drawSetup(random.fork('setup'), false);
  const { ensemble, ending } = await divide(setup, random, ({ outcome }, { hasClientOnChanged }) => {
    const mayBeBlocked = !['plainSetting', 'requiredLogin'].includes(setup.change) && !hasClientOnChanged;
    expect(['verified', 'interrupted', ...(mayBeBlocked ? ['blocked'] : [])]).toContain(outcome);
  });
  expect(ensemble.unchanged).toHaveLength(ending.outcome === 'verified' ? 0 : 1);
  if (setup.change === 'plainSetting') expect(ensemble.confirmations).toBe(0);
});

const lockingOut: Setup = {
  size: 3,
  leader: 3,
  change: 'otherTrustStore',
  locksOut: true,
  logsRejections: true,
  clients: [3],
};

function withFirstRestarted(setup: Partial<Setup>) {
  const ensemble = new ChangingEnsemble({ ...lockingOut, ...setup }, createSeededRandom('first'));
  ensemble.edit([1, 2, 3]);
  ensemble.restartByHand(1);
  return ensemble;
}

it('answers "unknown" for the other servers after one was restarted, and needs no second confirmation', async () => {
  const ensemble = withFirstRestarted({});
  expect(ensemble.check(newHome()).check.servers.map(({ safe }) => safe)).toEqual([
    'yes',
    'unknown',
    'unknown',
  ]);
  const { texts } = await ensemble.restart(newHome(), { selection: { onlyPending: true } });
  expect([String(texts[0]), ensemble.unchanged, ensemble.confirmations]).toEqual([
    expect.stringContaining('has not stopped zk-3'),
    [3],
    0,
  ]);
});

it('takes no change to a second server that has rejected a client on one that Muster did not restart', async () => {
  const ensemble = withFirstRestarted({});
  for (const server of ensemble.servers.slice(0, 1)) server.rejectedAt = 1_000;
  const { outcome, undoOn, report } = await ensemble.restart(newHome(), { selection: { only: ['2'] } });
  expect([outcome, undoOn, String(report?.changes), ensemble.unchanged]).toEqual([
    'failed',
    ['zk-1'],
    'Nothing was changed.',
    [2, 3],
  ]);
});

it('does not take a request without a login for a test of changed logins', async () => {
  const ensemble = withFirstRestarted({ change: 'replacedLogins' });
  await ensemble.restart(newHome(), { selection: {} });
  expect(ensemble.unchanged).toEqual([3]);
});

it('lets a person decide on the last server only for the process that was shown', async () => {
  const [ensemble, home] = [withFirstRestarted({}), newHome()];
  const accepting = { selection: { onlyPending: true, acceptsLosses: true } };
  expect((await ensemble.restart(home, accepting)).outcome).toBe('blocked');
  for (const server of ensemble.servers.slice(2)) server.startedAt += 1;
  expect([(await ensemble.restart(home, accepting)).outcome, ensemble.unchanged]).toEqual(['blocked', [3]]);
  await ensemble.restart(home, accepting);
  expect(ensemble.unchanged).toEqual([]);
});

it('keeps the only server that passes a probe, although the check can judge the change', async () => {
  const [setup, home] = [{ ...lockingOut, change: 'requiredLogin' } as const, newHome()];
  const ensemble = new ChangingEnsemble(setup, createSeededRandom('probe'));
  ensemble.check(home);
  ensemble.edit([1, 2, 3]);
  for (const id of [1, 2]) ensemble.restartByHand(id);
  const { texts, undoOn } = await ensemble.restart(home, { selection: { onlyPending: true } });
  expect([undoOn, ensemble.unchanged]).toEqual([['zk-1', 'zk-2'], [3]]);
  expect(texts.map(String)).toContain('Undo it in the files of zk-3 too, where any start would apply it.');
  await ensemble.restart(home, { selection: { onlyPending: true, acceptsLosses: true } });
  expect(ensemble.unchanged).toEqual([]);
});

it('names every server that fails the probe, also one with an earlier version of the edit', async () => {
  const ensemble = withFirstRestarted({ change: 'requiredLogin' });
  ensemble.editAgain();
  const { undoOn, report } = await ensemble.restart(newHome(), { selection: { only: ['2'] } });
  expect([undoOn, String(report?.state)]).toEqual([
    ['zk-1', 'zk-2'],
    expect.stringContaining('Clients are locked out of zk-1, zk-2.'),
  ]);
});

it.each([
  ['an earlier check has seen the first edit', true],
  ['they have rejected clients', false],
])('does not count on servers that are edited for the second time, if %s', async (_, wasChecked) => {
  const [ensemble, home] = [withFirstRestarted({ change: 'replacedTrustStore' }), newHome()];
  ensemble.restartByHand(2);
  if (wasChecked) ensemble.check(home);
  else for (const server of ensemble.servers.slice(0, 2)) server.rejectedAt = 1_000;
  ensemble.editAgain();
  await ensemble.restart(home, { selection: { only: ['3'] } });
  expect(ensemble.unchanged).toEqual([3]);
});

it.each([
  [[], [3]],
  [['hadNoTlsClient=yes'], [1, 2, 3]],
])('with the facts %j on the peers of the server with the clients, leaves %j', async (facts, unchanged) => {
  const setup = { ...lockingOut, change: 'replacedTrustStore', clients: [1], logsRejections: false } as const;
  const ensemble = new ChangingEnsemble(setup, createSeededRandom('unloaded'));
  for (const server of ensemble.servers.slice(1)) server.facts = facts;
  ensemble.edit([1, 2, 3]);
  await ensemble.restart(newHome(), { selection: {} });
  expect(ensemble.unchanged).toEqual(unchanged);
});

it('names the servers on which the change is not in force, and those with the untested change', async () => {
  const [ensemble, home] = [withFirstRestarted({}), newHome()];
  const textsOf = async (id: string) =>
    (await ensemble.restart(home, { selection: { only: [id] } })).texts.map(String);
  expect(await textsOf('2')).toContain('The changes on zk-3 are still pending, and not in force.');
  expect(await textsOf('3')).toContain(
    'If your clients cannot use that port, undo the change on zk-1, zk-2, and in the files of zk-3.',
  );
});

it('does not say that a server with an earlier version of the edit locks the clients out, unless it has', async () => {
  const [ensemble, home] = [withFirstRestarted({ change: 'replacedTrustStore' }), newHome()];
  ensemble.check(home);
  ensemble.editAgain();
  ensemble.restartByHand(2);
  for (const server of ensemble.servers.slice(1, 2)) server.rejectedAt = 1_000;
  const { texts, undoOn, report } = await ensemble.restart(home, { selection: { only: ['3'] } });
  expect([undoOn, String(report?.state), texts.map(String)]).toEqual([
    ['zk-1', 'zk-2'],
    expect.stringContaining('Clients are locked out of zk-2.'),
    expect.arrayContaining([
      expect.stringContaining('An earlier version of the change is in force on zk-1.'),
    ]),
  ]);
});
