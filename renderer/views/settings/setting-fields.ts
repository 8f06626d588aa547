/** The editable settings, with their groups, input types and labels. */
import type { LabelKey } from '../../i18n/translate.ts';

export type SettingKind =
  | 'onOff'
  | 'elections'
  | 'clientAuth'
  | 'number'
  /** An empty optional value is sent as null. */
  | 'optionalNumber'
  | 'optionalText'
  | 'words';

interface SettingRow {
  readonly kind: SettingKind;
  readonly label: LabelKey;
  readonly help: LabelKey;
}

const clients = {
  'clients.packetBytesMax': {
    kind: 'number',
    label: 'setting.clients.packetBytesMax',
    help: 'setting.clients.packetBytesMax.help',
  },
  'clients.sessionTimeoutMinMs': {
    kind: 'number',
    label: 'setting.clients.sessionTimeoutMinMs',
    help: 'setting.clients.sessionTimeoutMinMs.help',
  },
  'clients.sessionTimeoutMaxMs': {
    kind: 'number',
    label: 'setting.clients.sessionTimeoutMaxMs',
    help: 'setting.clients.sessionTimeoutMaxMs.help',
  },
  'clients.connectionsPerAddressMax': {
    kind: 'number',
    label: 'setting.clients.connectionsPerAddressMax',
    help: 'setting.clients.connectionsPerAddressMax.help',
  },
  'clients.connectionsMax': {
    kind: 'number',
    label: 'setting.clients.connectionsMax',
    help: 'setting.clients.connectionsMax.help',
  },
  'clients.requestsPerSessionMax': {
    kind: 'number',
    label: 'setting.clients.requestsPerSessionMax',
    help: 'setting.clients.requestsPerSessionMax.help',
  },
  'clients.requestsMax': {
    kind: 'number',
    label: 'setting.clients.requestsMax',
    help: 'setting.clients.requestsMax.help',
  },
  'clients.fourLetterWords': {
    kind: 'words',
    label: 'setting.clients.fourLetterWords',
    help: 'setting.clients.fourLetterWords.help',
  },
  'clients.tlsPortBase': {
    kind: 'optionalNumber',
    label: 'setting.clients.tlsPortBase',
    help: 'setting.clients.tlsPortBase.help',
  },
  'clients.tlsClientAuth': {
    kind: 'clientAuth',
    label: 'setting.clients.tlsClientAuth',
    help: 'setting.clients.tlsClientAuth.help',
  },
  'clients.containerCheckMs': {
    kind: 'number',
    label: 'setting.clients.containerCheckMs',
    help: 'setting.clients.containerCheckMs.help',
  },
  'clients.quotas': { kind: 'onOff', label: 'setting.clients.quotas', help: 'setting.clients.quotas.help' },
  'clients.readOnlyMode': {
    kind: 'onOff',
    label: 'setting.clients.readOnlyMode',
    help: 'setting.clients.readOnlyMode.help',
  },
} as const satisfies Record<string, SettingRow>;

const consensus = {
  elections: { kind: 'elections', label: 'setting.elections', help: 'setting.elections.help' },
  preVote: { kind: 'onOff', label: 'setting.preVote', help: 'setting.preVote.help' },
  checkQuorum: { kind: 'onOff', label: 'setting.checkQuorum', help: 'setting.checkQuorum.help' },
  linearizableReads: {
    kind: 'onOff',
    label: 'setting.linearizableReads',
    help: 'setting.linearizableReads.help',
  },
  slowDiskMs: { kind: 'optionalNumber', label: 'setting.slowDiskMs', help: 'setting.slowDiskMs.help' },
} as const satisfies Record<string, SettingRow>;

const snapshots = {
  'snapshots.everyEntries': {
    kind: 'number',
    label: 'setting.snapshots.everyEntries',
    help: 'setting.snapshots.everyEntries.help',
  },
  'snapshots.everyBytes': {
    kind: 'number',
    label: 'setting.snapshots.everyBytes',
    help: 'setting.snapshots.everyBytes.help',
  },
  'snapshots.kept': { kind: 'number', label: 'setting.snapshots.kept', help: 'setting.snapshots.kept.help' },
  'snapshots.logEntriesKept': {
    kind: 'number',
    label: 'setting.snapshots.logEntriesKept',
    help: 'setting.snapshots.logEntriesKept.help',
  },
} as const satisfies Record<string, SettingRow>;

const identities = {
  'identities.superSubject': {
    kind: 'optionalText',
    label: 'setting.identities.superSubject',
    help: 'setting.identities.superSubject.help',
  },
  'identities.saslSuperUsers': {
    kind: 'words',
    label: 'setting.identities.saslSuperUsers',
    help: 'setting.identities.saslSuperUsers.help',
  },
} as const satisfies Record<string, SettingRow>;

export const settingRows = { ...clients, ...consensus, ...snapshots, ...identities };
export type SettingName = keyof typeof settingRows;

/** Each group lists its settings in display order. */
export const settingGroups = {
  clients: Object.keys(clients) as SettingName[],
  consensus: Object.keys(consensus) as SettingName[],
  snapshots: Object.keys(snapshots) as SettingName[],
  identities: Object.keys(identities) as SettingName[],
} as const;
