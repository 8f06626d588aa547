import { describe, expect, it } from 'vitest';
import { incarnation, type MemberId, memberId } from '../base/ids.ts';
import { createSeededRandom } from '../base/seeded-random.ts';
import type { Network } from '../ports/network.ts';
import { SimClock } from './clock.ts';
import { type NetworkOptions, SimNetwork } from './network.ts';
import { Scheduler } from './scheduler.ts';

const [one, two] = [memberId(1), memberId(2)];
const steady: NetworkOptions = { delayMinMs: 1, delayMaxMs: 1, loss: 0, duplication: 0 };

/** Two members that log events: `2<1: 7` means that member 2 received 7 from member 1. */
function pair(behaviour = steady) {
  const scheduler = new Scheduler();
  const network = new SimNetwork({
    scheduler,
    random: createSeededRandom('network'),
    behaviour,
    observe: () => undefined,
  });
  const told: string[] = [];
  const attach = (id: MemberId): Network => {
    const clock = new SimClock(scheduler);
    const port = network.attach({ id, incarnation: incarnation(id) }, clock);
    port.listen({
      received: (from, _incarnation, frame) => void told.push(`${id}<${from}: ${frame[0]}`),
      peerGone: (peer) => void told.push(`${id}: ${peer} gone`),
    });
    return port;
  };
  const run = (forMs = 100) => {
    const untilMs = scheduler.nowMs + forMs;
    while (scheduler.runNext(untilMs));
    return told.splice(0);
  };
  return { network, first: attach(one), second: attach(two), run };
}

const frame = (number: number) => Uint8Array.of(number);

describe('SimNetwork', () => {
  it('blocks one direction until all overlapping cuts are healed', () => {
    const { network, first, second, run } = pair();
    const mends = [network.cut([[one, two]]), network.cut([[one, two]])];
    first.send(two, frame(1));
    second.send(one, frame(2));
    expect(run()).toEqual(['1<2: 2']);
    for (const mend of mends) {
      mend();
      first.send(two, frame(3));
    }
    expect(run()).toEqual(['2<1: 3']);
  });

  it('drops in-flight frames on reset and reports peerGone to both sides', () => {
    const { network, first, run } = pair();
    first.send(two, frame(1));
    network.reset(one, two);
    first.send(two, frame(2));
    expect(run().sort()).toEqual(['1: 2 gone', '2: 1 gone', '2<1: 2']);
  });

  it('delivers frames after their sender has exited', () => {
    const { network, first, run } = pair();
    first.send(two, frame(1));
    network.processGone(one);
    expect(run().sort()).toEqual(['2: 1 gone', '2<1: 1']);
  });

  it('lets a later frame overtake a delayed one', () => {
    const { network, first, run } = pair();
    const mend = network.slow([[one, two]], 50);
    first.send(two, frame(1));
    mend();
    first.send(two, frame(2));
    expect(run()).toEqual(['2<1: 2', '2<1: 1']);
    expect(network.counts.reordered).toBe(1);
  });

  it('applies flaky rates temporarily and loses nothing after healing', () => {
    const { network, first, run } = pair({ ...steady, loss: 0.5 });
    const mend = network.flaky({ loss: 0, duplication: 1 });
    first.send(two, frame(1));
    expect(run()).toEqual(['2<1: 1', '2<1: 1']);
    mend();
    network.heal();
    for (let number = 0; number < 20; number += 1) first.send(two, frame(number));
    expect(run()).toHaveLength(20);
  });

  it('replies only to the addressed incarnation', () => {
    const { second, run } = pair();
    second.reply({ id: one, incarnation: incarnation(9) }, frame(1));
    second.reply({ id: one, incarnation: incarnation(1) }, frame(2));
    expect(run()).toEqual(['1<2: 2']);
  });
});
