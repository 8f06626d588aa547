import { expect, it } from 'vitest';
import { parseServerState } from './server-stats.ts';
import { type ServerFeature, unsupportedFeatureError } from './server-versions.ts';

const server = (version: string) => ({
  state: parseServerState(`Zookeeper version: ${version}-abc, built on\nZxid: 0x1\nMode: leader\n`, 1),
  lastKnown: null,
});
const refusal = (feature: ServerFeature, ...servers: Parameters<typeof unsupportedFeatureError>[1]) =>
  unsupportedFeatureError(feature, servers)?.what.toString();

it('limits features to those of the oldest known server version', () => {
  expect(refusal('persistentWatches', server('3.8.0'), server('3.5.9'))).toContain('3.5.9');
  expect(refusal('identities', server('3.6.4'))).toContain('3.6.4');
  expect(refusal('containersAndTtl', server('3.10.1'))).toBeUndefined();
  expect(
    refusal('identities', server('3.8.0'), { state: { kind: 'withheld' }, lastKnown: null }),
  ).toBeUndefined();
});

it('remembers the version of a server that is down', () => {
  const { state: stats } = server('3.4.6');
  const lastKnown = stats.kind === 'answered' ? { atMs: 0, stats } : null;
  expect(refusal('identities', server('3.8.0'), { state: { kind: 'notServing' }, lastKnown })).toContain(
    '3.4.6',
  );
});
