import { expect, it } from 'vitest';
import { parseResponseTable } from './response-table.ts';

it('parses mntr, srvr and conf output', () => {
  expect(parseResponseTable(['zk_version\t3.9\nzk_server_state\tleader\n', null])).toEqual([
    { name: 'zk_version', values: ['3.9', null] },
    { name: 'zk_server_state', values: ['leader', null] },
  ]);
  const modes = parseResponseTable([
    'Latency min/avg/max: 0/1.2/40\nMode: leader\n',
    'Mode: follower\nNode count: 7\n',
  ]);
  expect(modes?.[1]).toEqual({ name: 'Mode', values: ['leader', 'follower'] });
  expect(parseResponseTable(['clientPort=2181\ndataDir=/data/1\n'])?.[1]?.values).toEqual(['/data/1']);
});

it('returns null for output that is not key-value pairs', () => {
  expect(parseResponseTable(['imok'])).toBeNull();
  expect(
    parseResponseTable([' /127.0.0.1:40100[1](queued=1,recved=4)\n /127.0.0.1:40102[0](queued=0)\n']),
  ).toBeNull();
});
