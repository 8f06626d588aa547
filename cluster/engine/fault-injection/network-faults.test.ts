import { describe, expect, it } from 'vitest';
import { cutLinks, healthyLink, type LinkFault } from '#api/faults/definition/member-faults.ts';
import { incarnation, type MemberId, memberId } from '#base/ids.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import type { Network, NetworkListener } from '#engine/ports/network.ts';
import { SimClock } from '#verify/simulator/clock.ts';
import { Scheduler } from '#verify/simulator/scheduler.ts';
import { wrapNetwork } from './network-faults.ts';

const two = memberId(2);
const three = memberId(3);
const peerIncarnation = incarnation(1);

/** A fault-injecting network that logs sent and received frames, for example `to 2: 7`. */
function setUp() {
  const scheduler = new Scheduler();
  const log: string[] = [];
  let inner: NetworkListener | null = null;
  const real: Network = {
    send: (to, frame) => void log.push(`to ${to}: ${frame[0]}`),
    reply: ({ id }, frame) => void log.push(`reply to ${id}: ${frame[0]}`),
    listen: (listener) => {
      inner = listener;
      return () => {
        inner = null;
      };
    },
  };
  const dependencies = { clock: new SimClock(scheduler), random: createSeededRandom('links') };
  const { network, setLinks } = wrapNetwork(real, dependencies);
  const stop = network.listen({
    received: (from, _incarnation, frame) => void log.push(`from ${from}: ${frame[0]}`),
    peerGone: (peer) => void log.push(`gone ${peer}`),
  });
  const run = (forMs: number): readonly string[] => {
    const untilMs = scheduler.nowMs + forMs;
    while (scheduler.runNext(untilMs));
    return log.splice(0);
  };
  const send = (number: number, to: MemberId = two, bytes = 1) =>
    network.send(to, new Uint8Array(bytes).fill(number));
  const receive = (number: number, from: MemberId = two) =>
    inner?.received(from, peerIncarnation, Uint8Array.of(number));
  const exchange = (): readonly string[] => {
    for (const peer of [two, three]) {
      send(1, peer);
      network.reply({ id: peer, incarnation: peerIncarnation }, Uint8Array.of(2));
      receive(3, peer);
      inner?.peerGone(peer);
    }
    return run(0);
  };
  return { setLinks, exchange, stop, send, receive, run };
}

const fullExchange = (peer: number): readonly string[] => [
  `to ${peer}: 1`,
  `reply to ${peer}: 2`,
  `from ${peer}: 3`,
  `gone ${peer}`,
];

/** Both directions to member 2. */
const faultyLinks = (effects: Partial<LinkFault>): readonly LinkFault[] =>
  (['to', 'from'] as const).map((direction) => ({ ...healthyLink, peer: 2, direction, ...effects }));

describe('cut links', () => {
  it('do not exist initially', () => {
    expect(setUp().exchange()).toEqual([...fullExchange(2), ...fullExchange(3)]);
  });

  it('drop frames in one direction and suppress peerGone', () => {
    const { setLinks, exchange } = setUp();
    setLinks(cutLinks({ to: [2], from: [] }));
    expect(exchange()).toEqual(['from 2: 3', ...fullExchange(3)]);
    setLinks(cutLinks({ to: [], from: [2] }));
    expect(exchange()).toEqual(['to 2: 1', 'reply to 2: 2', ...fullExchange(3)]);
  });

  it('are replaced by the next setting and healed by an empty one', () => {
    const { setLinks, exchange } = setUp();
    setLinks(cutLinks({ to: [2, 3], from: [2, 3] }));
    expect(exchange()).toEqual([]);
    setLinks(cutLinks({ to: [3], from: [3] }));
    expect(exchange()).toEqual(fullExchange(2));
    setLinks([]);
    expect(exchange()).toEqual([...fullExchange(2), ...fullExchange(3)]);
  });

  it('deliver nothing after the listener stops', () => {
    const { exchange, stop } = setUp();
    stop();
    expect(exchange()).toEqual(['to 2: 1', 'reply to 2: 2', 'to 3: 1', 'reply to 3: 2']);
  });
});

describe('slow links', () => {
  it('delay frames in order without affecting other links', () => {
    const { setLinks, send, receive, run } = setUp();
    setLinks(faultyLinks({ delayMs: 100, jitterMs: 50 }));
    for (const number of [1, 2, 3]) send(number);
    receive(4);
    send(5, three);
    expect(run(99)).toEqual(['to 3: 5']);
    const late = run(51);
    expect(late.filter((line) => line.startsWith('to'))).toEqual(['to 2: 1', 'to 2: 2', 'to 2: 3']);
    expect(late).toContain('from 2: 4');
  });

  it('keep frames in flight unless their own settings change', () => {
    const { setLinks, send, run } = setUp();
    setLinks(faultyLinks({ delayMs: 100 }));
    send(1);
    run(50);
    setLinks([...faultyLinks({ delayMs: 100 }), ...cutLinks({ to: [3], from: [] })]);
    expect(run(50)).toEqual(['to 2: 1']);
    send(2);
    setLinks([]);
    send(3);
    expect(run(200)).toEqual(['to 2: 3']);
  });

  it('limit bandwidth and drop frames beyond a five-second backlog', () => {
    const { setLinks, send, run } = setUp();
    setLinks(faultyLinks({ bytesPerSecond: 100 }));
    for (let number = 1; number <= 9; number += 1) send(number, two, 100);
    expect(run(999)).toEqual([]);
    expect(run(1)).toEqual(['to 2: 1']);
    expect(run(60_000)).toEqual(['to 2: 2', 'to 2: 3', 'to 2: 4', 'to 2: 5', 'to 2: 6']);
    send(10, two, 100);
    expect(run(1_000)).toEqual(['to 2: 10']);
  });
});

describe('unreliable links', () => {
  const sendMany = ({ send, run }: ReturnType<typeof setUp>): readonly number[] => {
    for (let number = 0; number < 200; number += 1) send(number);
    return run(1_000).map((line) => Number(line.split(' ').at(-1)));
  };

  it('drop and duplicate frames at the configured rates', () => {
    const fixture = setUp();
    fixture.setLinks(faultyLinks({ loss: 0.5 }));
    const half = sendMany(fixture).length;
    fixture.setLinks(faultyLinks({ duplicate: 0.5 }));
    const doubled = sendMany(fixture).length;
    expect([Math.round(half / 50), Math.round(doubled / 50)]).toEqual([2, 6]);
  });

  it('reorder frames', () => {
    const fixture = setUp();
    fixture.setLinks(faultyLinks({ reorder: 0.1 }));
    const arrived = sendMany(fixture);
    expect(arrived).toHaveLength(200);
    expect(arrived.filter((number, index) => number < (arrived[index - 1] ?? 0))).not.toEqual([]);
  });
});

it('reports peerGone and drops frames in flight on each connection reset', () => {
  const { setLinks, send, run } = setUp();
  setLinks(faultyLinks({ resetEveryMs: 100, delayMs: 60 }));
  run(50);
  send(1);
  expect(run(100)).toEqual(['gone 2']);
  send(2);
  expect(run(100)).toEqual(['gone 2']);
  send(3);
  expect(run(60)).toEqual(['gone 2']);
  setLinks([]);
  expect(run(1_000)).toEqual([]);
});
