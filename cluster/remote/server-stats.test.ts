import { expect, it } from 'vitest';
import { isNotWhitelisted, parseServerState } from './server-stats.ts';

const srvr = `Zookeeper version: 3.8.0-5a02a05e, built on 2022-02-25 08:49 UTC
Latency min/avg/max: 0/1.5/9
Received: 17
Sent: 16
Connections: 7
Outstanding: 2
Zxid: 0x10000000c
Mode: follower
Node count: 14
`;
const refusal = 'mntr is not executed because it is not in the whitelist.\n';

it('parses srvr and mntr responses', () => {
  const mntr = 'zk_watch_count\t3\nzk_approximate_data_size\t283\nzk_uptime\t60000\n';
  expect(parseServerState({ text: srvr, tookMs: 2 }, mntr)).toEqual({
    ...{ kind: 'answered', tookMs: 2, version: '3.8.0', mode: 'follower', zxid: '0x10000000c' },
    ...{
      latencyMs: { min: 0, average: 1.5, max: 9 },
      connections: 7,
      outstanding: 2,
      znodes: 14,
      perSecond: null,
    },
    more: { watches: 3, dataBytes: 283, uptimeMs: 60_000 },
  });
});

it('recognizes disallowed words and a server without quorum', () => {
  expect(isNotWhitelisted(refusal)).toBe(true);
  expect(parseServerState({ text: srvr, tookMs: 2 }, refusal)).toMatchObject({
    kind: 'answered',
    more: null,
  });
  expect(parseServerState({ text: refusal, tookMs: 2 }, null)).toEqual({ kind: 'withheld' });
  const notServing = 'This ZooKeeper instance is not currently serving requests\n';
  expect(parseServerState({ text: notServing, tookMs: 2 }, null)).toEqual({ kind: 'notServing' });
});

it('treats a non-ZooKeeper response as unreachable', () => {
  for (const text of ['', 'HTTP/1.1 400 Bad Request'])
    expect(parseServerState({ text, tookMs: 2 }, null)).toMatchObject({
      kind: 'unreachable',
      problem: 'closed',
    });
});
