/** Maps each setting to its option of `up` and `settings`. */
import type { RedactedSettings } from '../api/settings.ts';

type Groups = 'snapshots' | 'clients' | 'identities';
type Flags<Settings> = Readonly<Record<keyof Settings, `--${string}`>>;

export const settingFlags: Flags<Omit<RedactedSettings, Groups>> & {
  readonly [Group in Groups]: Flags<RedactedSettings[Group]>;
} = {
  elections: '--elections',
  preVote: '--pre-vote',
  checkQuorum: '--check-quorum',
  linearizableReads: '--linearizable-reads',
  slowDiskMs: '--slow-disk',
  snapshots: {
    everyEntries: '--snapshot-every',
    everyBytes: '--snapshot-bytes',
    kept: '--snapshots-kept',
    logEntriesKept: '--log-kept',
  },
  clients: {
    packetBytesMax: '--max-packet',
    sessionTimeoutMinMs: '--min-session-timeout',
    sessionTimeoutMaxMs: '--max-session-timeout',
    connectionsPerAddressMax: '--max-client-cnxns',
    connectionsMax: '--max-cnxns',
    requestsPerSessionMax: '--max-session-requests',
    requestsMax: '--max-requests',
    fourLetterWords: '--four-letter-words',
    containerCheckMs: '--container-check',
    quotas: '--quotas',
    readOnlyMode: '--read-only-mode',
    tlsPortBase: '--tls-port',
    tlsClientAuth: '--tls-client-auth',
  },
  identities: {
    superUser: '--super-digest',
    superSubject: '--super-subject',
    saslUsers: '--sasl-users',
    saslSuperUsers: '--sasl-super-users',
  },
};
