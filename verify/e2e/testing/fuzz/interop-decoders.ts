/** Fuzz targets for third-party formats: certificates, SASL, server configuration lines and transaction logs. */

import { readDer } from '#base/der.ts';
import { zxid } from '#base/ids.ts';
import { decodeUtf8, encodeUtf8 } from '#base/utf8.ts';
import { subjectOf } from '#engine/runtime/distinguished-name.ts';
import { sampleCertificate } from '#engine/runtime/testing/sample-certificate.ts';
import { openAcl } from '#engine/store/acl.ts';
import { noOwner } from '#engine/store/owner.ts';
import { planReconfig } from '#engine/store/reconfig.ts';
import { SaslHandshake } from '#engine/store/sasl-digest.ts';
import { parseServerLines, type ServerLine } from '#engine/store/server-lines.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { initialFields } from '#engine/store/znode-fields.ts';
import { ImportedTree } from '#zookeeper-files/format/imported-tree.ts';
import {
  created,
  dataSet,
  multi,
  refused,
  sessionClosed,
  txn,
  txnLog,
} from '#zookeeper-files/format/testing/txn-bytes.ts';
import { readTxn } from '#zookeeper-files/format/txn.ts';
import { replayTxn } from '#zookeeper-files/format/txn-replay.ts';
import { readTxnLog } from '#zookeeper-files/testing/read-txn-log.ts';
import type { FuzzedDecoder } from './fuzz.ts';

const users = [{ name: 'bob', key: '0'.repeat(32) }];
const login =
  'charset=utf-8,username="bob",realm="zk-sasl-md5",nonce="00000000000000000000000000000000",nc=00000001,' +
  'cnonce="abc",digest-uri="zookeeper/zk-sasl-md5",maxbuf=65536,response=0123456789abcdef,qop=auth';

const lines = [
  'server.1=127.0.0.1:20001:2181:participant;127.0.0.1:2181\nserver.2=localhost:1:2:observer;3\nversion=100000000',
  '1,2,3',
];
const servers: readonly ServerLine[] = [1, 2, 3].map((id) => ({
  id,
  peerPort: 20_000 + id,
  clientPort: 2_180 + id,
  role: 'participant',
}));

const transactions = txnLog(
  txn(1, opcodes.create, created('/a', { data: 'one', childrenCreated: 1 })),
  txn(2, opcodes.multi, multi([opcodes.setData, dataSet('/a', { data: 'two', version: 1 })], refused)),
  txn(3, opcodes.closeSession, sessionClosed(['/a'])),
);

/** Shared by all inputs, so transactions accumulate. */
const tree = new ImportedTree();
tree.znode({
  path: '/',
  data: null,
  acl: openAcl,
  fields: initialFields({ zxid: zxid(0), timeMs: 0 }, noOwner),
});

export const interopDecoders: readonly FuzzedDecoder[] = [
  {
    name: 'ZooKeeper transactions',
    samples: [transactions, txn(4, opcodes.setData, dataSet('/a', { data: '', version: 2 }))],
    // Checksums reject most mutated logs (magic `ZKLG`), so bare transactions are fuzzed as well.
    read: (input) => {
      if (input[0] === 0x5a) for (const { txn: logged } of readTxnLog(input)) replayTxn(tree, logged);
      else replayTxn(tree, readTxn(input));
    },
  },
  {
    name: 'certificates',
    samples: [sampleCertificate],
    read: (input) => {
      readDer(input);
      subjectOf(input);
    },
  },
  {
    name: 'SASL responses',
    samples: [encodeUtf8(login)],
    read: (input) => {
      const handshake = new SaslHandshake({ randomBytes: (count) => new Uint8Array(count) });
      handshake.evaluate(new Uint8Array(0), users);
      handshake.evaluate(input, users);
    },
  },
  {
    name: 'reconfig server lines',
    samples: lines.map(encodeUtf8),
    read: (input) => {
      const text = decodeUtf8(input);
      parseServerLines(text);
      const request = { kind: 'reconfig', members: null, fromVersion: -1 } as const;
      planReconfig({ ...request, joining: text, leaving: text }, { servers, version: 1 });
    },
  },
];
