/**
 * Known differences between Muster and Apache ZooKeeper 3.8. The differential tests fail on an unlisted
 * difference and on an entry that no longer applies.
 */
import type { KnownDifference } from './compare.ts';

export const javaDifferences: readonly KnownDifference[] = [
  {
    pattern: /^access, exists with permission (0|2|4|8|16)$/,
    reason: 'exists requires READ permission, as in ZooKeeper since 3.8.4 and 3.9.3',
  },
  {
    pattern: /^creates, ACL \[31,s\{ip,::1\}\]$/,
    reason: 'the ip scheme supports IPv6, as in ZooKeeper since 3.9.5',
  },
  {
    pattern: /^(watches, all kinds at once, after (child|delete)|sessions, chroot events)$/,
    reason: 'watches of different modes coexist, as in ZooKeeper since 3.9 (ZOOKEEPER-4466)',
  },
  {
    pattern: /^ensemble, (joining 'server\.x=1'|leaving x)$/,
    reason: 'a non-numeric server ID is a bad argument; ZooKeeper reports a marshalling error',
  },
];

export const cDifferences: readonly KnownDifference[] = [];

export const shellDifferences: readonly KnownDifference[] = [
  { pattern: /whoami$/, reason: 'identities are listed in insertion order; ZooKeeper uses hash table order' },
];

export const kazooDifferences: readonly KnownDifference[] = [
  {
    pattern: /TestReadOnlyMode::test_read_only$/,
    reason:
      'passes with Muster; with the raised syncLimit, ZooKeeper needs over six seconds to detect quorum loss',
    isIntermittent: true,
  },
];

export const rawDifferences: readonly KnownDifference[] = [
  {
    pattern: /^(create|create2|createContainer|createTtl|setAcl|setWatches2?), -1 at \d+$/,
    reason: 'a list length below -1 is malformed; ZooKeeper treats the list as empty and continues parsing',
  },
  {
    pattern: /^check, -1 at 0$/,
    reason: 'a null path is always malformed; ZooKeeper makes an exception for check',
  },
  {
    pattern: /^checkWatches, -1 at 4$/,
    reason: 'ZooKeeper cannot respond to a path that is not valid UTF-8',
  },
  { pattern: /^auth, -1 at 14$/, reason: 'a null credential is treated as empty' },
  { pattern: /^sasl, -1 at 0$/, reason: 'a null token is treated as empty' },
  {
    pattern: /^deleteContainer, /,
    reason: 'this opcode is reserved for servers; ZooKeeper also accepts it from clients',
  },
];
