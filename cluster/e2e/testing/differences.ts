/**
 * Known differences between Muster and Apache ZooKeeper 3.8. The differential tests fail on an unlisted
 * difference and on an entry that no longer applies.
 */
import type { KnownDifference } from './compare.ts';

export const javaDifferences: readonly KnownDifference[] = [
  {
    where: /^access, exists with permission (0|2|4|8|16)$/,
    why: 'exists requires READ permission, as in ZooKeeper since 3.8.4 and 3.9.3',
  },
  {
    where: /^creates, ACL \[31,s\{ip,::1\}\]$/,
    why: 'the ip scheme supports IPv6, as in ZooKeeper since 3.9.5',
  },
  {
    where: /^(watches, all kinds at once, after (child|delete)|sessions, its events)$/,
    why: 'watches of different modes coexist, as in ZooKeeper since 3.9 (ZOOKEEPER-4466)',
  },
  {
    where: /^ensemble, (joining 'server\.x=1'|leaving x)$/,
    why: 'a non-numeric server ID is a bad argument; ZooKeeper reports a marshalling error',
  },
];

export const cDifferences: readonly KnownDifference[] = [];

export const shellDifferences: readonly KnownDifference[] = [
  { where: /whoami$/, why: 'identities are listed in insertion order; ZooKeeper uses hash table order' },
];

export const kazooDifferences: readonly KnownDifference[] = [
  {
    where: /TestReadOnlyMode::test_read_only$/,
    why: 'passes with Muster; with the raised syncLimit, ZooKeeper needs over six seconds to detect quorum loss',
    isUnsteady: true,
  },
];

export const rawDifferences: readonly KnownDifference[] = [
  {
    where: /^(create|create2|createContainer|createTtl|setAcl|setWatches2?), -1 at \d+$/,
    why: 'a list length below -1 is malformed; ZooKeeper treats the list as empty and continues parsing',
  },
  { where: /^check, -1 at 0$/, why: 'a null path is always malformed; ZooKeeper makes an exception for check' },
  { where: /^checkWatches, -1 at 4$/, why: 'ZooKeeper cannot respond to a path that is not valid UTF-8' },
  { where: /^auth, -1 at 14$/, why: 'a null credential is treated as empty' },
  { where: /^sasl, -1 at 0$/, why: 'a null token is treated as empty' },
  { where: /^deleteContainer, /, why: 'this opcode is reserved for servers; ZooKeeper also accepts it from clients' },
];
