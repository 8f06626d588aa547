/**
 * Generates the evidence of a sample outage, as `muster collect` would save it. Server 1 was stopped early, and a power
 * failure then damaged a different record on each of the others. Only all the logs together have every write.
 */

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Outcome } from '#api/errors.ts';
import { epochZxids } from '#api/history/log-ranges.ts';
import { loggedTime } from '#api/outage/logged-time.ts';
import { zxid } from '#base/ids.ts';
import { openAcl } from '#engine/store/acl.ts';
import { noOwner } from '#engine/store/owner.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { initialFields } from '#engine/store/znode-fields.ts';
import type { Incident } from '#features/production/outage/incident/incident-folder.ts';
import { exportTree } from '#zookeeper-files/format/export-tree.ts';
import { ImportedTree } from '#zookeeper-files/format/imported-tree.ts';
import { created, txn, txnLog } from '#zookeeper-files/format/write-txn.ts';
import { examineFiles } from './examine-files.ts';

const startMs = Date.UTC(2026, 2, 3, 9);
const writeSeconds = 3;
const servers = [
  { id: 1, writes: 120, damaged: null, role: 'FOLLOWING' },
  { id: 2, writes: 200, damaged: 150, role: 'FOLLOWING' },
  { id: 3, writes: 200, damaged: 180, role: 'LEADING' },
] as const;
type Server = Omit<(typeof servers)[number], 'id'> & { readonly id: number };

const [config, dataDir] = ['/opt/zookeeper/conf/zoo.cfg', '/var/lib/zookeeper'];
const hostOf = (id: number) => `zk-${id}.example`;
const orderOf = (number: number) => JSON.stringify({ order: number, state: 'paid' });

function emptySnapshot(): Buffer {
  const tree = new ImportedTree();
  for (const path of ['/', '/zookeeper', '/zookeeper/config', '/zookeeper/quota'])
    tree.znode({
      path,
      data: new Uint8Array(),
      acl: openAcl,
      fields: initialFields({ zxid: zxid(0), timeMs: 0 }, noOwner),
    });
  return Buffer.concat(Array.from(exportTree(tree, zxid(0)), (chunk) => Buffer.from(chunk)));
}

function transactionLog({ writes, damaged }: Server): Buffer {
  const records = Array.from({ length: writes }, (_, number) => {
    const body =
      number === 0
        ? created('/orders', { childrenCreated: 1 })
        : created(`/orders/order-${number}`, { data: orderOf(number), childrenCreated: number });
    return txn(epochZxids + number + 1, opcodes.create, body, {
      timeMs: startMs + (number + 1) * writeSeconds * 1_000,
    });
  });
  const log = Buffer.from(txnLog(...records));
  if (damaged !== null) log.writeUInt32BE(0, log.indexOf(orderOf(damaged)));
  return log;
}

function serverLog({ id, writes, damaged, role }: Server): readonly string[] {
  const line = (second: number, level: string, source: string, text: string) =>
    `${loggedTime(startMs + second * 1_000).replace('.', ',')} [myid:${id}] - ${level.padEnd(5)} [main:${source}] - ${text}`;
  const start = (second: number) => [
    line(second, 'INFO', 'QuorumPeerConfig@177', `Reading configuration from: ${config}`),
    line(second, 'INFO', 'QuorumPeerMain@152', `Starting quorum peer, myid=${id}`),
  ];
  const served = [
    ...start(0),
    line(1, 'INFO', 'QuorumPeer@1455', 'LOOKING'),
    line(2, 'INFO', 'QuorumPeer@1537', role),
    line(2, 'INFO', 'QuorumPeer@920', `Peer state changed: ${role.toLowerCase()} - broadcast`),
    line(writes * writeSeconds, 'INFO', 'PurgeTxnLog@145', 'Purge task completed.'),
  ];
  if (damaged === null) return served;
  return [
    ...served,
    ...start(720),
    line(721, 'ERROR', 'QuorumPeer@1200', 'Unable to load database on disk'),
    'java.io.IOException: CRC check failed',
    '\tat org.apache.zookeeper.server.persistence.FileTxnLog$FileTxnIterator.next(FileTxnLog.java:782)',
    line(721, 'ERROR', 'QuorumPeerMain@114', 'Unexpected exception, exiting abnormally'),
    'java.lang.RuntimeException: Unable to run quorum server',
    line(721, 'ERROR', 'ServiceUtils@48', 'Exiting JVM with code 1'),
  ];
}

export function filesOf(server: Server): Readonly<Record<string, Uint8Array | readonly string[]>> {
  const { id } = server;
  const manifest = {
    version: 2,
    name: `zk-${id}`,
    host: hostOf(id),
    config,
    dataDir,
    dataLogDir: dataDir,
    configuredDataDir: dataDir,
    configuredDataLogDir: dataDir,
    user: 'zookeeper',
    unit: 'zookeeper',
  };
  return {
    'manifest.txt': ['# muster collect', ...Object.entries(manifest).map((entry) => entry.join('='))],
    'result.txt': ['# muster collect', 'process=stopped', 'data=complete'],
    'conf/zoo.cfg': [
      'tickTime=2000',
      'initLimit=10',
      'syncLimit=5',
      `dataDir=${dataDir}`,
      'clientPort=2181',
      ...servers.map((it) => `server.${it.id}=${hostOf(it.id)}:2888:3888`),
    ],
    'logs/zookeeper.log': serverLog(server),
    'data/myid': [String(id)],
    'data/version-2/currentEpoch': Buffer.from('1'),
    'data/version-2/acceptedEpoch': Buffer.from('1'),
    'data/version-2/snapshot.0': emptySnapshot(),
    'data/version-2/log.100000001': transactionLog(server),
  };
}

export function fillSample(incident: Incident): Outcome<null> {
  for (const server of servers)
    for (const [name, content] of Object.entries(filesOf(server))) {
      const path = join(incident.folder, 'files', `zk-${server.id}`, name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, content instanceof Uint8Array ? content : `${content.join('\n')}\n`);
    }
  return examineFiles(incident, { collection: 'files' });
}
