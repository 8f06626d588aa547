/**
 * What Apache ZooKeeper 3.8 answers otherwise than we do, question by question, and why. The suites that ask both
 * fail on a difference that is not here, and on an entry that explains none.
 */
import type { KnownDifference } from './compare.ts';

export const javaDifferences: readonly KnownDifference[] = [
  {
    where: /^access, exists with permission (0|2|4|8|16)$/,
    why: 'exists needs READ, as in ZooKeeper from 3.8.4 and 3.9.3 on',
  },
  {
    where: /^creates, ACL \[31,s\{ip,::1\}\]$/,
    why: 'the scheme ip knows IPv6, as in ZooKeeper from 3.9.5 on',
  },
  {
    where: /^(watches, all kinds at once, after (child|delete)|sessions, its events)$/,
    why: 'watches of several modes live side by side, as in ZooKeeper from 3.9 on (ZOOKEEPER-4466)',
  },
  {
    where: /^ensemble, (joining 'server\.x=1'|leaving x)$/,
    why: 'a number that is none is a bad argument; ZooKeeper trips over it and calls it a marshalling error',
  },
];

export const cDifferences: readonly KnownDifference[] = [];

export const shellDifferences: readonly KnownDifference[] = [
  { where: /whoami$/, why: 'identities come in the order they were given; there in that of a hash table' },
];

export const kazooDifferences: readonly KnownDifference[] = [
  {
    where: /TestReadOnlyMode::test_read_only$/,
    why: 'passes here; a ZooKeeper whose limits suit a busy machine needs more than six seconds to miss its quorum',
    isUnsteady: true,
  },
];

export const rawDifferences: readonly KnownDifference[] = [
  {
    where: /^(create|create2|createContainer|createTtl|setAcl|setWatches2?), -1 at \d+$/,
    why: 'a list of a length below -1 is malformed; there it is an empty one, and what follows is read in its place',
  },
  { where: /^check, -1 at 0$/, why: 'a path that is null is malformed in every request, not in all but one' },
  { where: /^checkWatches, -1 at 4$/, why: 'asked about a path that is no text, ZooKeeper cannot answer' },
  { where: /^auth, -1 at 14$/, why: 'a credential that is null is an empty one' },
  { where: /^sasl, -1 at 0$/, why: 'a token that is null is an empty one' },
  { where: /^deleteContainer, /, why: 'only servers send it; ZooKeeper obeys whoever does' },
];
