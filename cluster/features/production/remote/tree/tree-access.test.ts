import { expect, it, onTestFinished } from 'vitest';
import { RemoteEnsemble } from '../remote-ensemble.ts';
import { srvrText, startWordServer, testConnection } from '../testing/word-server.ts';
import { treeAccess } from './tree-access.ts';

const zookeeper = (version: string) => ({ srvr: srvrText('follower').replace('3.8.0', version) });
const keeper = {
  srvr: srvrText('follower').replace(/^.*/, 'ClickHouse Keeper version: v23.8.1.1-stable-0123abcd'),
};

it.each([
  { name: 'ZooKeeper 3.6', responses: zookeeper('3.6.0'), expected: true },
  { name: 'ZooKeeper 3.5', responses: zookeeper('3.5.10'), expected: false },
  { name: 'ClickHouse Keeper', responses: keeper, expected: false },
  { name: 'of an unknown version', responses: {}, expected: false },
])('uses multiRead if the other server is $name: $expected', async ({ responses, expected }) => {
  const servers = await Promise.all([startWordServer(zookeeper('3.8.0')), startWordServer(responses)]);
  const { connection, target } = testConnection(servers.map(({ address }) => address).join(','));
  const ensemble = new RemoteEnsemble(connection, target);
  onTestFinished(async () => {
    await ensemble.close();
    await Promise.all(servers.map((server) => server.stop()));
  });
  expect(await treeAccess(ensemble).supportsMultiRead?.()).toBe(expected);
});
