// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { incarnation, type MemberId, memberId } from '#base/ids.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import type { Network } from '#engine/ports/network.ts';
import { SimClock } from './clock.ts';
import { type NetworkOptions, SimNetwork } from './network.ts';
import { Scheduler } from './scheduler.ts';

const id1 = memberId(1);
const id2 = memberId(2);
const reliable: NetworkOptions = { delayMinMs: 1, delayMaxMs: 1, loss: 0, duplication: 0 };

/** Two members that log events: `2<1: 7` means that member 2 received 7 from member 1. */
function pair(behaviour = reliable) {
  const scheduler = new Scheduler();
  const network = new SimNetwork({
    scheduler,
    random: createSeededRandom('network'),
    behaviour,
    observe: () => undefined,
  });
  const events: string[] = [];
  const attach = (id: MemberId): Network => {
    const clock = new SimClock(scheduler);
    const port = network.attach({ id, incarnation: incarnation(id) }, clock);
    port.listen({
      received: (from, _incarnation, frame) => void events.push(`${id}<${from}: ${frame[0]}`),
      peerGone: (peer) => void events.push(`${id}: ${peer} gone`),
    });
    return port;
  };
  const run = (forMs = 100) => {
    const untilMs = scheduler.nowMs + forMs;
    while (scheduler.runNext(untilMs));
    return events.splice(0);
  };
  return { network, first: attach(id1), second: attach(id2), run };
}

const frame = (number: number) => Uint8Array.of(number);

describe('SimNetwork', () => {
  it('blocks one direction until all overlapping cuts are healed', () => {
    const { network, first, second, run } = pair();
    const heals = [network.cut([[id1, id2]]), network.cut([[id1, id2]])];
    first.send(id2, frame(1));
    second.send(id1, frame(2));
    expect(run()).toEqual(['1<2: 2']);
    for (const heal of heals) {
      heal();
      first.send(id2, frame(3));
    }
    expect(run()).toEqual(['2<1: 3']);
  });

  it('drops in-flight frames on reset and reports peerGone to both sides', () => {
    const { network, first, run } = pair();
    first.send(id2, frame(1));
    network.reset(id1, id2);
    first.send(id2, frame(2));
    expect(run().sort()).toEqual(['1: 2 gone', '2: 1 gone', '2<1: 2']);
  });

  it('delivers frames after their sender has exited', () => {
    const { network, first, run } = pair();
    first.send(id2, frame(1));
    network.processGone(id1);
    expect(run().sort()).toEqual(['2: 1 gone', '2<1: 1']);
  });

  it('lets a later frame overtake a delayed one', () => {
    const { network, first, run } = pair();
    const heal = network.slow([[id1, id2]], 50);
    first.send(id2, frame(1));
    heal();
    first.send(id2, frame(2));
    expect(run()).toEqual(['2<1: 2', '2<1: 1']);
    expect(network.counts.reordered).toBe(1);
  });

  it('applies flaky rates temporarily and loses nothing after healing', () => {
    const { network, first, run } = pair({ ...reliable, loss: 0.5 });
    const heal = network.flaky({ loss: 0, duplication: 1 });
    first.send(id2, frame(1));
    expect(run()).toEqual(['2<1: 1', '2<1: 1']);
    heal();
    network.heal();
    for (let number = 0; number < 20; number += 1) first.send(id2, frame(number));
    expect(run()).toHaveLength(20);
  });

  it('replies only to the addressed incarnation', () => {
    const { second, run } = pair();
    second.reply({ id: id1, incarnation: incarnation(9) }, frame(1));
    second.reply({ id: id1, incarnation: incarnation(1) }, frame(2));
    expect(run()).toEqual(['1<2: 2']);
  });
});
