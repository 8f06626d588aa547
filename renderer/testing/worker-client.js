// A node-zookeeper-client session that owns one ephemeral znode and watches for the creation of another.
import { once } from 'node:events';
import { promisify } from 'node:util';
// @ts-expect-error: the package has no type declarations
import zookeeper from 'node-zookeeper-client';

/**
 * The returned session ID is hexadecimal, as ZooKeeper's tools print it.
 * @param {string} servers @param {{ owns: string, awaits: string }} paths
 * @returns {Promise<{ session: string, close: () => void }>}
 */
export async function connectWorker(servers, { owns, awaits }) {
  const client = zookeeper.createClient(servers, { sessionTimeout: 30_000 });
  const connected = once(client, 'connected');
  client.connect();
  await connected;
  const { EPHEMERAL } = zookeeper.CreateMode;
  await promisify(client.create).call(client, owns, Buffer.from('here'), EPHEMERAL);
  await promisify(client.exists).call(client, awaits, () => undefined);
  const id = BigInt(`0x${client.getSessionId().toString('hex')}`);
  return { session: `0x${id.toString(16)}`, close: () => client.close() };
}
