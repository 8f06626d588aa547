import { describe, expect, it } from 'vitest';
import { type ControlOptions, observeControl } from './control-round.ts';
import { runFaultRound, verdictOf } from './fault-round.ts';
import type { RoundOptions } from './round-options.ts';
import { expectationOf, noTrial } from './rules/expectation.ts';
import { connectedClient } from './tested-application.ts';
import { expectationFrom, findingsOf, record } from './testing/scripted-record.ts';
import { SimulatedClient } from './testing/simulated-client.ts';

/** Registers at `atMs`, and again `againMs` after the fault. */
const service = (atMs: number, againMs = Number.POSITIVE_INFINITY) =>
  new SimulatedClient((client) => {
    const dueMs = client.faultAtMs === null ? atMs : client.faultAtMs + againMs;
    if (client.ageMs >= dueMs) client.owns = ['/services/a'];
  });

/** Gives the signal of the start at `atMs`. */
const readyAt = ({ observation }: SimulatedClient, atMs: number) => ({
  ...connectedClient,
  starting() {
    const readyAtMs = observation.record.startedAtMs + atMs;
    if (observation.clock.nowMs() < readyAtMs) return [1];
    observation.record.markReady(readyAtMs);
    return [];
  },
});

const observe = ({ observation }: SimulatedClient, options: Partial<ControlOptions> = {}) =>
  observeControl(observation, {
    application: connectedClient,
    startTimeoutMs: 30_000,
    durationMinMs: () => 0,
    hasCheck: false,
    onConnected: () => undefined,
    ...options,
  });

async function control(client: SimulatedClient, options: Partial<ControlOptions> = {}) {
  const end = await observe(client, options);
  if (!end.ok) throw new Error(String(end.error[0]?.text));
  return expectationOf(client.observation.record, { ...end.value, ...noTrial });
}

async function round({ observation }: SimulatedClient, options: Partial<RoundOptions> = {}) {
  const judged = await runFaultRound(observation, {
    expectation: options.expectation ?? (await control(service(0))),
    fault: { kind: 'expire' },
    application: connectedClient,
    timeoutMs: null,
    startTimeoutMs: 30_000,
    delayMs: 0,
    sample: [],
    acceptsPath: () => false,
    accepts: () => false,
    targets: () => observation.connected,
    isRestricted: false,
    onStarted: () => undefined,
    afterExpiry: async () => undefined,
    ...options,
  });
  return judged.ok
    ? judged.value.findings.map(({ kind }) => kind)
    : `${judged.error.status}: ${judged.error.summary}`;
}

const seconds = (ms: number | null) => Math.round(Number(ms) / 1_000);

describe('the control', () => {
  it.each([
    ['registers at once', 0, 0, 8],
    ['shows nothing for 35 s', 35_000, 0, 43],
    ['must be observed for 2 min', 90_000, 120_000, 120],
  ])('outlasts the start of an application that %s', async (_, atMs, durationMinMs, expected) => {
    const client = service(atMs);
    const { holdings, start } = await control(client, { durationMinMs: () => durationMinMs });
    expect([holdings.size, seconds(start.durationMs), seconds(client.ageMs)]).toEqual([
      1,
      atMs / 1_000,
      expected,
    ]);
  });

  it('waits until a request every 6 s has shown itself as a loop', async () => {
    const client = new SimulatedClient((it) => {
      if (it.ageMs % 5_980 === 130) it.send({ kind: 'getData', path: '/a' });
    });
    expect([...(await control(client)).activities.values()]).toMatchObject([
      { kind: 'getData', periodMs: 5_980 },
    ]);
  });

  it('waits until a request every 9 s has shown itself as a loop, and so finds it doubled', async () => {
    const looping = () =>
      new SimulatedClient((it) => {
        it.owns = ['/services/a'];
        const loops = it.ageMs % 9_100 === 0 ? 1 + it.faults.length : 0;
        for (let loop = 0; loop < loops; loop += 1) it.send({ kind: 'setData', path: '/beat' });
      });
    const expectation = await control(looping(), { durationMinMs: () => 20_000 });
    const options = { expectation, fault: { kind: 'disconnect' }, timeoutMs: 1_000 } as const;
    expect(await round(looping(), options)).toEqual(['extraRequests']);
  });

  it('waits beyond its usual limit for the third request of a loop every 26 s', async () => {
    const client = new SimulatedClient((it) => {
      it.owns = ['/services/a'];
      if (it.ageMs % 26_000 === 0) it.send({ kind: 'setData', path: '/beat' });
    });
    const { activities } = await control(client, { durationMinMs: () => 28_000 });
    expect([...activities.values()]).toMatchObject([{ kind: 'setData', periodMs: 26_000 }]);
  });

  it('lasts longer for an irregular loop than for a regular one', async () => {
    const durationOf = async (steps: readonly number[]) => {
      const client = new SimulatedClient((it) => {
        if (steps.includes((it.ageMs / 130) % 32)) it.send({ kind: 'setData', path: '/beat' });
      });
      await control(client, { durationMinMs: () => 20_000 });
      return seconds(client.ageMs);
    };
    expect(await durationOf([0, 8, 16, 24])).toBe(20);
    expect(await durationOf([0, 3, 6, 9])).toBeGreaterThan(45);
  });

  it('fails without the signal of the start', async () => {
    const client = service(0);
    expect(await observe(client, { application: readyAt(client, 40_000) })).toMatchObject({
      error: [{ kind: 'start' }],
    });
  });
});

describe('a round', () => {
  it('passes an application that registers again, and fails one that does not', async () => {
    expect([await round(service(0, 15_000)), await round(service(0))]).toEqual([[], ['registration']]);
  });

  it('expires the new session too, unless the first recovery has failed', async () => {
    const once = new SimulatedClient((it) => {
      if (it.faults.length < 2) it.owns = ['/services/a'];
    });
    const never = service(0);
    expect([await round(once), await round(never)]).toEqual([['registration'], ['registration']]);
    expect([once.faults.length, never.faults.length]).toEqual([2, 1]);
  });

  it.each([
    ['counts its sessions', [1, 2, 3], []],
    ['keeps another number', [1, 2, 2], ['otherPath']],
  ])('finds out with an expiry whether an application %s', async (_, numbers, expected) => {
    const counting = () =>
      new SimulatedClient((it) => {
        it.owns = [`/services/worker-${numbers[it.faults.length]}`];
      });
    const expectation = await control(counting());
    expect(await round(counting(), { expectation, fault: { kind: 'disconnect' } })).toEqual(expected);
  });

  it('lasts until it is known whether a loop runs twice', async () => {
    const looping = () =>
      new SimulatedClient((it) => {
        if (it.ageMs % 1_040 !== 0) return;
        for (let loop = 0; loop <= it.faults.length; loop += 1) it.send({ kind: 'setData', path: '/beat' });
      });
    const expectation = await control(looping());
    expect(await round(looping(), { expectation, fault: { kind: 'disconnect' } })).toEqual(['extraRequests']);
  });

  it('is skipped if the application does not use the place of its lost reply', async () => {
    const place = { name: 'a', path: '/a/b', except: [], isRepeated: false, isInStart: true };
    const fault = { kind: 'lostReply', request: 'delete', isFirst: true, place } as const;
    expect(await round(service(0), { fault })).toMatch(/^skipped/);
  });

  it('is not tested if its fault has had no effect', async () => {
    const client = Object.assign(service(0), { isReachable: false });
    expect(await round(client)).toBe(
      'notTested: The fault has not affected a connection of the application.',
    );
  });

  it('is not tested if the application never sends the request, or never reaches the state of the control', async () => {
    expect(
      await round(service(0), { fault: { kind: 'lostReply', request: 'delete', isFirst: true } }),
    ).toMatch(/^notTested.*sent no delete/);
    expect(await round(service(60_000))).toContain('not in the state of the control');
  });

  it('names old files if the application ends before the fault', async () => {
    const application = { ...connectedClient, hasEnded: () => true };
    expect(await round(service(0), { application })).toContain('files from an earlier round');
  });

  it('injects the fault only after the signal, and after the delay of a repetition', async () => {
    const [first, client] = [service(0), service(0, 0)];
    const expectation = await control(first, { application: readyAt(first, 5_000) });
    expect(
      await round(client, { expectation, application: readyAt(client, 20_000), delayMs: 2_000 }),
    ).toEqual([]);
    expect(seconds(client.faults[0] ?? null)).toBe(22);
  });

  it('fails if a restarted process never becomes ready', async () => {
    const client = service(0, 0);
    const application = { ...connectedClient, starting: () => (client.faultAtMs === null ? [] : [1]) };
    expect(await round(client, { application })).toEqual(['start']);
  });

  it('says what it is waiting for, and waits as long for an accepted finding', async () => {
    const [open, accepted] = [service(0), service(0)];
    await round(open);
    await round(accepted, { acceptsPath: () => true, fault: { kind: 'disconnect' } });
    expect(String(open.observation.waitingFor)).toContain('1 ephemeral znode is missing: /services/a.');
    expect([open, accepted].map(({ ageMs, faultAtMs }) => seconds(ageMs - Number(faultAtMs)))).toEqual([
      21, 21,
    ]);
  });

  it('passes an application that waits for the timeout that it has asked for', async () => {
    const expectation = await control(service(0));
    expectation.control.addSession({ timeoutMs: 6_000, requestedTimeoutMs: 30_000 }, 0);
    expect(await round(service(0, 31_000), { expectation })).toEqual([]);
  });
});

it.each([
  [[1], 'failed'],
  [[1, 30], 'notTested'],
])('judges a missing registration after lost replies in the steps %j as %s', (steps, status) => {
  const expected = expectationFrom(record(() => [{ owns: ['/services/a'] }]));
  const run = record((step) => [
    { sends: steps.includes(step) ? [['create', '/a', { outcome: 'lost' }]] : [] },
  ]);
  const differences = { findings: findingsOf(expected, run), evidence: [], isAlike: false, notes: [] };
  expect(verdictOf(differences, run).status).toBe(status);
});
