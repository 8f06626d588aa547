import { expect, it } from 'vitest';
import type { RemoteServerStatus } from '../api/remote-status.ts';
import { parseServerState } from './server-stats.ts';
import { findVersionWithout } from './server-versions.ts';

const server = (version: string): RemoteServerStatus => ({
  ...{ number: 1, address: 'zk1:2181', atMs: 1 },
  state: parseServerState({ text: `Zookeeper version: ${version}-abc, built on\n`, tookMs: 1 }, null),
});

it('limits features to those of the oldest known server version', () => {
  expect(findVersionWithout('persistentWatches', [server('3.8.0'), server('3.5.9')])).toBe('3.5.9');
  expect(findVersionWithout('identities', [server('3.6.4')])).toBe('3.6.4');
  expect(findVersionWithout('containersAndTtl', [server('3.10.1')])).toBeNull();
  const silent = { ...server('3.4.6'), state: { kind: 'withheld' as const } };
  expect(findVersionWithout('identities', [silent])).toBeNull();
});
