// @module-tag sampled
import { describe, expect, it } from 'vitest';
import { logIndex, memberId, term } from '#base/ids.ts';
import { appendBytesMax, forwardsInFlightBytesMax } from '#base/limits.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { sampleSize } from '#build/sample-size.ts';
import type { Origin } from '#engine/store/command.ts';
import { encodeCommand } from '#engine/store/command-codec.ts';
import { createStore } from '#engine/store/store.ts';
import { SimClock } from '#verify/simulator/clock.ts';
import { Scheduler } from '#verify/simulator/scheduler.ts';
import type { PeerMessage } from '../peers/peer-message.ts';
import { createSession, ForwardingHarness, noBytes, nullTrace, origin } from '../testing/forwarding.ts';
import { Forwarder } from './forwarder.ts';
import { CommandIntake } from './intake.ts';

const leaderId = memberId(2);

function numbers(count: number): readonly number[] {
  return Array.from({ length: count }, (_, at) => at);
}

describe('forwarded commands', () => {
  it.each([
    ['no faults', { loss: 0, duplication: 0, delayMaxMs: 0, refusal: 0 }],
    ['message loss', { loss: 0.3, duplication: 0, delayMaxMs: 0, refusal: 0 }],
    ['message duplication', { loss: 0, duplication: 0.5, delayMaxMs: 0, refusal: 0 }],
    ['message reordering', { loss: 0, duplication: 0, delayMaxMs: 40, refusal: 0 }],
    ['rejected proposals', { loss: 0, duplication: 0, delayMaxMs: 5, refusal: 0.3 }],
    ['all faults combined', { loss: 0.2, duplication: 0.2, delayMaxMs: 30, refusal: 0.1 }],
  ])('are applied exactly once and in order across leader changes, with %s', (_name, faults) => {
    const count = 120;
    for (let seed = 1; seed <= sampleSize({ quick: 5, full: 25 }); seed += 1) {
      const random = createSeededRandom(`forwarding ${seed}`);
      const forwarding = new ForwardingHarness(random.fork('world'), faults);
      for (let submitted = 0; submitted < count; submitted += 1) {
        forwarding.submit();
        if (random.chance(0.3)) forwarding.run(random.below(30));
        if (random.chance(0.03)) forwarding.changeLeader();
      }
      forwarding.run(20_000);
      expect(forwarding.done, `seed ${seed}`).toEqual(numbers(count));
      expect([forwarding.store.sessionCount, forwarding.pending]).toEqual([count, 0]);
    }
  });
});

/** A forwarder that knows the leader of term 1 and records its outgoing messages. */
function createForwarder() {
  const scheduler = new Scheduler();
  const sent: PeerMessage[] = [];
  const forwarder = new Forwarder({
    origin,
    term: term(0),
    clock: new SimClock(scheduler),
    sender: { send: (_to, message) => void sent.push(message) },
  });
  const flush = () => {
    while (scheduler.runNext(scheduler.nowMs));
  };
  const welcome = (sequence: number, from: Origin = origin) =>
    forwarder.handleWelcome(leaderId, { kind: 'welcome', term: term(1), origin: from, sequence });
  forwarder.leaderChanged(leaderId, term(1));
  const commandsSent = () =>
    sent.flatMap((message) => (message.kind === 'forward' ? message.commands : [])).length;
  const bytesSent = () =>
    sent
      .flatMap((message) => (message.kind === 'forward' ? message.commands : []))
      .reduce((total, command) => total + command.length, 0);
  return { forwarder, sent, flush, welcome, commandsSent, bytesSent };
}

describe('Forwarder', () => {
  it('sends no commands before receiving welcome', () => {
    const { forwarder, sent, flush, welcome, commandsSent } = createForwarder();
    forwarder.submit(createSession(), () => undefined);
    flush();
    expect(sent).toEqual([{ kind: 'hello', term: term(1), origin }]);
    welcome(0);
    flush();
    expect(commandsSent()).toBe(1);
  });

  it('ignores a welcome addressed to an earlier boot', () => {
    const { forwarder, flush, welcome, commandsSent } = createForwarder();
    forwarder.submit(createSession(), () => undefined);
    welcome(500, { ...origin, life: origin.life - 1 });
    flush();
    expect({ connected: forwarder.connected, sent: commandsSent() }).toEqual({ connected: false, sent: 0 });
  });

  it('limits the bytes in flight and advances the window as commands are applied', () => {
    const { forwarder, flush, welcome, bytesSent, commandsSent } = createForwarder();
    welcome(0);
    const commandBytes = 256 * 1024;
    for (let at = 0; at < 100; at += 1) forwarder.submit(createSession(commandBytes), () => undefined);
    flush();
    const first = commandsSent();
    expect(bytesSent()).toBeGreaterThanOrEqual(forwardsInFlightBytesMax);
    expect(bytesSent()).toBeLessThan(forwardsInFlightBytesMax + appendBytesMax + 2 * commandBytes);
    const store = createStore();
    const applied = store.apply({ index: logIndex(1), term: term(1), kind: 'noop', payload: noBytes });
    for (let sequence = 1; sequence <= 8; sequence += 1) forwarder.applied(sequence, applied);
    flush();
    expect(commandsSent()).toBeGreaterThan(first);
    expect(commandsSent()).toBeLessThanOrEqual(first + 8 + appendBytesMax / commandBytes);
  });

  it('resends hello while it has no welcome or makes no progress', () => {
    const { forwarder, sent, welcome } = createForwarder();
    const helloCount = () => sent.filter(({ kind }) => kind === 'hello').length;
    for (let tick = 0; tick < 30; tick += 1) forwarder.tick();
    expect(helloCount()).toBe(4);
    welcome(0);
    for (let tick = 0; tick < 30; tick += 1) forwarder.tick();
    expect(helloCount()).toBe(4);
    forwarder.submit(createSession(), () => undefined);
    for (let tick = 0; tick < 10; tick += 1) forwarder.tick();
    expect(helloCount()).toBe(5);
    expect(forwarder.stalledTicks).toBe(10);
  });
});

describe('CommandIntake', () => {
  function createIntake() {
    const sent: PeerMessage[] = [];
    const proposed: Uint8Array[] = [];
    const log = { isCommitting: false, isFull: false, proposals: 0 };
    const scheduler = new Scheduler();
    const intake = new CommandIntake({
      sessionTracker: { touch: () => true },
      store: createStore(),
      clock: new SimClock(scheduler),
      trace: nullTrace,
      propose: (payloads) => {
        log.proposals += 1;
        return !log.isFull && proposed.push(...payloads) > 0;
      },
      isCommitting: () => log.isCommitting,
      sender: { send: (_to, message) => void sent.push(message) },
    });
    const forward = (from: Origin, ...sequences: readonly number[]) =>
      intake.forward(
        from.member,
        term(1),
        sequences.map((sequence) => encodeCommand({ origin: from, sequence, body: createSession() })),
      );
    intake.elected(term(1));
    return { intake, sent, proposed, forward, log };
  }

  it('defers hello and drops commands until it is open', () => {
    const { intake, sent, proposed, forward } = createIntake();
    intake.hello(origin.member, term(1), origin);
    forward(origin, 1);
    expect([sent, proposed]).toEqual([[], []]);
    intake.open(term(1));
    expect(sent).toEqual([{ kind: 'welcome', term: term(1), origin, sequence: 0 }]);
  });

  it('reports a sequence gap at most once per tick', () => {
    const { intake, sent, proposed, forward } = createIntake();
    intake.open(term(1));
    forward(origin, 1, 2);
    for (const sequence of [5, 7, 9]) forward(origin, sequence);
    const welcome = { kind: 'welcome', term: term(1), origin, sequence: 2 };
    expect({ sent, proposed: proposed.length }).toEqual({ sent: [welcome], proposed: 2 });
    intake.tick();
    forward(origin, 11);
    expect(sent).toEqual([welcome, welcome]);
  });

  it('proposes the commands that arrived during a commit together, when it completes or at the next tick', () => {
    const { intake, proposed, forward, log } = createIntake();
    intake.open(term(1));
    log.isCommitting = true;
    forward(origin, 1, 2);
    forward(origin, 2, 3);
    intake.proposeIfCommitted();
    expect(log.proposals).toBe(0);
    intake.tick();
    expect([log.proposals, proposed.length]).toEqual([1, 3]);
    forward(origin, 4);
    log.isCommitting = false;
    intake.proposeIfCommitted();
    expect([log.proposals, proposed.length]).toEqual([2, 4]);
  });

  it('accepts commands again after their proposal was rejected', () => {
    const { intake, proposed, forward, log } = createIntake();
    intake.open(term(1));
    log.isFull = true;
    forward(origin, 1, 2);
    log.isFull = false;
    forward(origin, 1, 2);
    expect(proposed).toHaveLength(2);
  });

  it('skips duplicate commands', () => {
    const { intake, proposed, forward } = createIntake();
    intake.open(term(1));
    forward(origin, 1, 2, 3);
    forward(origin, 1, 2, 3);
    forward(origin, 2, 3, 4);
    expect(proposed).toHaveLength(4);
  });

  it('accepts a restarted origin and ignores its earlier boot', () => {
    const { intake, sent, proposed, forward } = createIntake();
    const next = { ...origin, life: origin.life + 1 };
    intake.open(term(1));
    forward(origin, 1, 2);
    forward(next, 1);
    forward(origin, 3);
    intake.hello(origin.member, term(1), origin);
    intake.hello(origin.member, term(1), next);
    expect(proposed).toHaveLength(3);
    expect(sent).toEqual([{ kind: 'welcome', term: term(1), origin: next, sequence: 1 }]);
  });

  it('ignores messages for another term or after losing leadership', () => {
    const { intake, sent, proposed, forward } = createIntake();
    intake.open(term(1));
    intake.hello(origin.member, term(2), origin);
    intake.close();
    forward(origin, 1);
    expect([sent, proposed, intake.openTerm]).toEqual([[], [], null]);
  });
});
