// All seeded bugs.
import { assertions } from './assertions.js';
import { elections } from './elections.js';
import { membership } from './membership.js';
import { paxos } from './paxos.js';
import { replication } from './replication.js';
import { service } from './service.js';
import { snapshots } from './snapshots.js';
import { storage } from './storage.js';

/** @type {readonly import('./mutation.js').SeededBug[]} */
export const seededBugs = [
  ...elections,
  ...replication,
  ...membership,
  ...storage,
  ...snapshots,
  ...service,
  ...paxos,
  ...assertions,
];
