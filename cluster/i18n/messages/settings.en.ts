/** The English names of the ensemble settings and the autopilot policies. */
import { defineMessages } from '../message.ts';

export const settingsMessages = defineMessages('settings', {
  elections: 'Elections',
  preVote: 'Pre-vote',
  checkQuorum: 'Check quorum',
  linearizableReads: 'Linearizable reads',
  slowDiskMs: 'Slow disk threshold (ms)',
  'snapshots.everyEntries': 'Entries between snapshots',
  'snapshots.everyBytes': 'Log size between snapshots (bytes)',
  'snapshots.kept': 'Snapshots to retain',
  'snapshots.logEntriesKept': 'Log entries retained after compaction',
  'clients.packetBytesMax': 'Maximum packet size (bytes)',
  'clients.sessionTimeoutMinMs': 'Minimum session timeout (ms)',
  'clients.sessionTimeoutMaxMs': 'Maximum session timeout (ms)',
  'clients.connectionsPerAddressMax': 'Connections per IP address',
  'clients.connectionsMax': 'Total connections',
  'clients.requestsPerSessionMax': 'Outstanding requests per session',
  'clients.requestsMax': 'Total outstanding requests',
  'clients.fourLetterWords': 'Four-letter words',
  'clients.containerCheckMs': 'Clean-up interval (ms)',
  'clients.quotas': 'Quotas',
  'clients.readOnlyMode': 'Read-only mode',
  'clients.tlsPortBase': 'TLS base port',
  'clients.tlsClientAuth': 'Client certificates',
  'identities.superSubject': 'Super user certificate subject',
  'identities.saslSuperUsers': 'SASL super users',
  'identities.superDigest': 'Super user',
  'identities.saslUsers': 'SASL users',

  // Autopilot policies
  restartCrashed: 'Restart crashed members',
  restartStalled: 'Restart stalled members',
  resumePaused: 'Resume paused members',
  replaceLost: 'Replace lost members',
  replaceDiverged: 'Replace diverged members',
  drainSlowDisk: 'Avoid slow disks',
  readOnlyWhenFull: 'Read-only while a disk is full',
  backups: 'Automatic backups',
  applySettings: 'Restart to apply settings',

  // Changes to the autopilot
  autopilotOff: 'autopilot off',
  autopilotPolicies: 'autopilot on for: {policies}',
});
