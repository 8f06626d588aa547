/** English messages for rehearsing an outage on copies of its files. */

import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const rehearsalMessages = defineMessages('rehearsal', {
  version: 'The servers run ZooKeeper {version}. Another version may treat the same files differently.',
  environment: 'Full disks, file permissions, the network and your clients are not reproduced.',
  configuration:
    'The configuration is generated, with autopurge off. Only server ids and roles come from your files; settings, JVM flags, TLS and SASL do not.',
  resources:
    'Each server has a heap of {heap} MiB and a `jute.maxbuffer` of {buffer} bytes, which fit this data. An outage that lower limits caused is not reproduced.',
  addressesIgnored:
    'The `ip` entries of ACLs match no client, because every user of this computer has the same address. Use the login instead.',
  loginRequired:
    'The original servers accept only clients with a login or a certificate, so these accept only the login of this rehearsal.',
  allStarted: 'Which servers were running is not reproduced.',
  noDynamicList: 'The dynamic configuration of {name} was not given, so it lists every server.',
  oneFolder: 'The files of `dataLogDir` are in `data/version-2`, together with the snapshots.',
  generatedIds: 'No copy has a `myid` file, so the servers are numbered in the order of their names.',
  absentServer:
    'The files of server {id} were not given. Member {member} takes its place, empty and stopped.',
  unusedCopy: '{name} is not the data directory of a server, and is not used.',
  bestComplete: 'The best possible recovery keeps every transaction in the files.',
  bestIncomplete: 'Transactions that no recovery can read or apply, and that are not counted below: {total}.',
  bestHistory:
    'The files hold several histories. The best possible recovery keeps history {history}, and loses the writes of the others unless you import them: {total}.',
  kept: 'Logged writes kept: {kept}. Lost: {lost}. Znodes that are missing or differ: {znodes}.',
  ofHistory: 'History {history}. {result}',
  notServing: 'Not serving clients.',
  notRead: 'The znodes could not be read: {problem}',
});

export const rehearsalErrors = defineErrors('rehearsal', {
  notRehearsal: {
    code: 'refused',
    what: 'This ensemble does not reproduce an outage.',
    todo: 'Start one with `muster rehearse --from PATH`, and select it with --data.',
  },
  serverCount: {
    code: 'refused',
    what: 'A rehearsal needs 1 to {max} servers, but the files describe {servers}.',
    todo: 'Give one data directory for each server.',
  },
  tooLittleMemory: {
    code: 'refused',
    what: 'The servers of this rehearsal need about {needed} MiB of memory, but this computer has {total} MiB.',
    todo: 'Rehearse on a computer with more memory.',
  },
  unsafeRelease: {
    code: 'refused',
    what: 'The logs contain a `reconfig` transaction, whose addresses this installation could contact.',
    todo: 'Use ZooKeeper 3.8 or newer, for example with --fetch, and Java 9 or newer.',
  },
});
