import { expect, it } from 'vitest';
import { parseServerState } from './server-stats.ts';
import { notServingText, srvrText } from './testing/word-server.ts';

it('parses the srvr response of ZooKeeper', () => {
  expect(parseServerState(srvrText('follower'), 2)).toEqual({
    kind: 'answered',
    tookMs: 2,
    product: 'zookeeper',
    version: '3.8.0',
    mode: 'follower',
    zxid: '0x100000005',
    latencyMs: { min: 0, average: 1.5, max: 9 },
    connections: 7,
    outstanding: 2,
    znodes: 14,
    perSecond: null,
    more: null,
  });
});

it('parses the srvr response of Keeper, with a decimal zxid', () => {
  const text = srvrText('leader', { zxid: '255' }).replace(
    /.*/,
    'ClickHouse Keeper version: v22.3.1.1-lts-ab',
  );
  expect(parseServerState(text, 2)).toMatchObject({ product: 'keeper', version: '22.3.1.1', zxid: '0xff' });
});

it('recognizes a server without quorum', () => {
  for (const text of [notServingText, 'This instance is not currently serving requests'])
    expect(parseServerState(text, 2)).toEqual({ kind: 'notServing' });
});

it('treats any other response as unreachable', () => {
  for (const text of ['HTTP/1.1 400 Bad Request', srvrText('leader', { zxid: 'none' })])
    expect(parseServerState(text, 2)).toMatchObject({ kind: 'unreachable', problem: 'closed' });
});
