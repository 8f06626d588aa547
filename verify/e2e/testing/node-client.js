// Exercises the full API of the node-zookeeper-client package.
import { promisify } from 'node:util';
// @ts-expect-error: it has no types
import zookeeper from 'node-zookeeper-client';

const { ACL, CreateMode, Permission } = zookeeper;
const timeoutMs = 20_000;
const methods = /** @type {const} */ ([
  'create',
  'remove',
  'removeRecursive',
  'exists',
  'getChildren',
  'getData',
  'setData',
  'getACL',
  'setACL',
  'mkdirp',
  'listSubTreeBFS',
]);

/** @typedef {Record<(typeof methods)[number], (...args: any[]) => Promise<any>>} Methods */
/** @typedef {(label: string, send: () => Promise<any>) => Promise<void>} Check */

/**
 * Returns `label => response` lines.
 * @param {string} servers @returns {Promise<readonly string[]>}
 */
export async function exerciseNodeClient(servers) {
  const client = await connect(servers);
  const zk = /** @type {Methods} */ (
    Object.fromEntries(methods.map((name) => [name, promisify(client[name]).bind(client)]))
  );
  /** @type {string[]} */
  const lines = [];
  /** @type {Check} */
  const check = async (label, send) => {
    const response = await send().catch((failure) => `refused: ${failure.name}`);
    lines.push(`${label} => ${response === undefined ? 'done' : JSON.stringify(response)}`);
  };
  await znodes(zk, check);
  await watches(zk, check);
  await transactions(client, check);
  await access({ zk, client, servers }, check);
  await check('removeRecursive', () => zk.removeRecursive('/node'));
  await check('exists after removal', async () => (await zk.exists('/node')) === null);
  client.close();
  return lines;
}

/** @param {string} servers */
async function connect(servers) {
  const client = zookeeper.createClient(servers, { sessionTimeout: 10_000 });
  const connected = new Promise((resolve) => client.once('connected', resolve));
  client.connect();
  await connected;
  return client;
}

/** @param {Methods} zk @param {Check} check */
async function znodes(zk, check) {
  await check('mkdirp', () => zk.mkdirp('/node/a/b'));
  for (const [name, mode] of Object.entries(CreateMode)) {
    await check(`create ${name}`, () => zk.create(`/node/${name}-`, Buffer.from('x'), mode));
  }
  await check('create again', () => zk.create('/node/a'));
  await check('create without a parent', () => zk.create('/none/a'));
  await check('exists', async () => (await zk.exists('/node/a')).numChildren);
  await check('exists absent', async () => (await zk.exists('/none')) ?? null);
  await check('setData', async () => (await zk.setData('/node/a', Buffer.from('hello'), 0)).version);
  await check('setData with a wrong version', () => zk.setData('/node/a', Buffer.from('hello'), 7));
  await check('getData', async () => String(await zk.getData('/node/a')));
  await check('getData absent', () => zk.getData('/none'));
  await check('getChildren', async () => (await zk.getChildren('/node')).sort());
  await check('listSubTreeBFS', async () => (await zk.listSubTreeBFS('/node/a')).sort());
  await check('remove a parent', () => zk.remove('/node/a'));
}

/** @param {Methods} zk @param {Check} check */
async function watches(zk, check) {
  /** @type {string[]} */
  const events = [];
  const watcher = (/** @type {any} */ event) => events.push(`${event.getName()} ${event.getPath()}`);
  await check('watches', async () => {
    await zk.exists('/node/later', watcher);
    await zk.getData('/node/a', watcher);
    await zk.getChildren('/node/a', watcher);
    await zk.create('/node/later');
    await zk.setData('/node/a', Buffer.alloc(0));
    await zk.create('/node/a/c');
    const deadlineMs = performance.now() + timeoutMs;
    while (events.length < 3 && performance.now() < deadlineMs) {
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
    return events;
  });
}

/** @param {any} client @param {Check} check */
async function transactions(client, check) {
  const commit = (/** @type {any} */ transaction) => promisify(transaction.commit).bind(transaction)();
  await check('a transaction', async () => {
    const transaction = client.transaction().create('/node/t', Buffer.from('1')).check('/node/t', 0);
    const results = await commit(transaction.setData('/node/t', Buffer.from('2'), 0).remove('/node/t', 1));
    return results.map((/** @type {any} */ { type }) => type);
  });
  await check('a transaction that fails', () =>
    commit(client.transaction().create('/node/t').check('/node/a', 99)),
  );
}

/** @param {{ zk: Methods, client: any, servers: string }} ensemble @param {Check} check */
async function access({ zk, client, servers }, check) {
  client.addAuthInfo('digest', Buffer.from('alice:secret'));
  await check('setACL', async () => {
    const mine = [...ACL.CREATOR_ALL_ACL, new ACL(Permission.READ, ACL.OPEN_ACL_UNSAFE[0].id)];
    return (await zk.setACL('/node/a', mine, -1)).aversion;
  });
  await check('getACL', async () =>
    (await zk.getACL('/node/a')).map(
      (/** @type {any} */ { permission, id }) => `${permission} ${id.scheme} ${id.id}`,
    ),
  );
  const anonymous = await connect(servers);
  await check('unauthenticated write', () =>
    promisify(anonymous.setData).bind(anonymous)('/node/a', Buffer.alloc(0)),
  );
  anonymous.close();
}
