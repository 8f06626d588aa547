/**
 * After identical requests, four-letter words and admin commands must match Apache ZooKeeper line by line,
 * apart from numbers, dates and paths.
 */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Supervisor } from '#app/supervisor.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { type ApacheEnsemble, findApache, startApacheEnsemble } from '#client/testing/apache.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { fourLetterWord } from '#client/testing/real-server.ts';
import { freePorts } from '#control/supervisor/testing/free-ports.ts';
import { TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';

const apache = findApache();
const title = apache.ok
  ? 'monitoring output compared with ZooKeeper'
  : `monitoring: skipped, ${apache.error}`;
const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });

const readOnlyWords = [
  'ruok',
  'isro',
  'srvr',
  'stat',
  'conf',
  'cons',
  'dump',
  'wchs',
  'wchc',
  'wchp',
  'dirs',
  'gtmk',
];

/** Creates one ephemeral and two persistent znodes, and watches an existing and a missing path. */
async function prepare(connect: string): Promise<ZkClient> {
  const client = createZkClient({ servers: connect });
  const watcher = (): void => undefined;
  await expectSuccess(client.create({ path: '/mine', data: new Uint8Array(3), mode: 'ephemeral' }));
  await expectSuccess(client.create({ path: '/a', data: new Uint8Array(3) }));
  await expectSuccess(client.create({ path: '/a/b', data: new Uint8Array(3) }));
  await expectSuccess(client.exists('/a', watcher));
  await expectSuccess(client.exists('/not-yet', watcher));
  return client;
}

/** Masks values that vary between servers. */
function normalize(text: string): string {
  return text
    .replace(/^(Zookeeper version|zookeeper\.version)([:=]).*$/gm, '$1$2')
    .replace(/^(data\w*Dir=).*$/gm, '$1')
    .replace(/\w{3} \w{3} \d\d [\d:]{8} UTC \d{4}/g, 'DATE')
    .replace(/lop=\w+/g, 'lop=')
    .replace(/lcxid=0x[0-9a-f]+,/g, '')
    .replace(/0x[0-9a-f]+/g, '0x')
    .replace(/\d+/g, '0');
}

/** Replaces values with their types and sorts keys, whose order in Java varies between runs. */
function shapeOf(value: unknown): unknown {
  if (Array.isArray(value)) return value.slice(0, 1).map(shapeOf);
  if (typeof value !== 'object' || value === null) return value === null ? null : typeof value;
  const entries = Object.entries(value).map(
    ([name, field]) => [name.replace(/^\d+$/, '0'), shapeOf(field)] as const,
  );
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
}

describe.skipIf(!apache.ok)(title, () => {
  let zookeeper: ApacheEnsemble;
  let muster: Supervisor;
  let apacheAdminPort = 0;
  const clients: ZkClient[] = [];

  beforeAll(async () => {
    [apacheAdminPort = 0] = await freePorts(1);
    zookeeper = await startApacheEnsemble({
      members: 1,
      tickMs: 2_000,
      configuration: [
        'admin.enableServer=true',
        'admin.serverAddress=127.0.0.1',
        `admin.serverPort=${apacheAdminPort}`,
      ],
    });
    muster = await ensembles.startHealthy({ members: 1 });
    clients.push(await prepare(zookeeper.connect), await prepare(muster.view().connect));
  });

  afterAll(async () => {
    for (const client of clients) await client.close();
    await zookeeper?.close();
    await ensembles.cleanUp();
  });

  it.each(readOnlyWords)('%s', async (word) => {
    const { clientPort = 0 } = muster.view().members[0] ?? {};
    const expected = await fourLetterWord(zookeeper.servers[0]?.clientPort ?? 0, word);
    expect(expected).not.toBe('');
    const linesOf = (text: string): readonly string[] => {
      const lines = text.split('\n');
      // ZooKeeper lists connections in arbitrary order, and two sessions may or may not share an expiry tick.
      return ['cons', 'stat', 'dump'].includes(word) ? [...new Set(lines)].sort() : lines;
    };
    expect(linesOf(normalize(await fourLetterWord(clientPort, word)))).toEqual(linesOf(normalize(expected)));
  });

  it('envi lists the same properties', async () => {
    const namesOf = async (port: number): Promise<readonly string[]> =>
      (await fourLetterWord(port, 'envi')).split('\n').map((line) => line.split('=', 1)[0] ?? '');
    const { clientPort = 0 } = muster.view().members[0] ?? {};
    expect(await namesOf(clientPort)).toEqual(await namesOf(zookeeper.servers[0]?.clientPort ?? 0));
  });

  it('mntr lists only keys that ZooKeeper also has', async () => {
    const keysOf = async (port: number): Promise<readonly string[]> =>
      (await fourLetterWord(port, 'mntr')).split('\n').map((line) => line.split('\t', 1)[0] ?? '');
    const { clientPort = 0 } = muster.view().members[0] ?? {};
    const known = new Set(await keysOf(zookeeper.servers[0]?.clientPort ?? 0));
    expect((await keysOf(clientPort)).filter((key) => !known.has(key))).toEqual([]);
  });

  const commands = [
    'configuration',
    'connections',
    'dirs',
    'dump',
    'environment',
    'get_trace_mask',
    'is_read_only',
  ];
  const serverCommands = [
    'last_snapshot',
    'leader',
    'observers',
    'ruok',
    'server_stats',
    'stats',
    'voting_view',
  ];
  const otherCommands = [
    'watch_summary',
    'watches',
    'watches_by_path',
    'zabstate',
    'nonsense',
    'set_trace_mask',
  ];

  it.each([...commands, ...serverCommands, ...otherCommands])('/commands/%s', async (command) => {
    const fetchShape = async (port: number) => {
      const response = await fetch(`http://127.0.0.1:${port}/commands/${command}`);
      const { status, headers } = response;
      return { status, type: headers.get('content-type'), fields: shapeOf(await response.json()) };
    };
    const { adminPort = 0 } = muster.view().members[0] ?? {};
    expect(await fetchShape(adminPort)).toEqual(await fetchShape(apacheAdminPort));
  });
});
