/** The editable settings, with their groups, input types and labels. */
import type { LabelKey } from '#renderer/i18n/translate.ts';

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
  readonly help: LabelKey;
}

const clients = {
  'clients.packetBytesMax': {
    kind: 'number',
    help: 'setting.clients.packetBytesMax.help',
  },
  'clients.sessionTimeoutMinMs': {
    kind: 'number',
    help: 'setting.clients.sessionTimeoutMinMs.help',
  },
  'clients.sessionTimeoutMaxMs': {
    kind: 'number',
    help: 'setting.clients.sessionTimeoutMaxMs.help',
  },
  'clients.connectionsPerAddressMax': {
    kind: 'number',
    help: 'setting.clients.connectionsPerAddressMax.help',
  },
  'clients.connectionsMax': {
    kind: 'number',
    help: 'setting.clients.connectionsMax.help',
  },
  'clients.requestsPerSessionMax': {
    kind: 'number',
    help: 'setting.clients.requestsPerSessionMax.help',
  },
  'clients.requestsMax': {
    kind: 'number',
    help: 'setting.clients.requestsMax.help',
  },
  'clients.fourLetterWords': {
    kind: 'words',
    help: 'setting.clients.fourLetterWords.help',
  },
  'clients.tlsPortBase': {
    kind: 'optionalNumber',
    help: 'setting.clients.tlsPortBase.help',
  },
  'clients.tlsClientAuth': {
    kind: 'clientAuth',
    help: 'setting.clients.tlsClientAuth.help',
  },
  'clients.containerCheckMs': {
    kind: 'number',
    help: 'setting.clients.containerCheckMs.help',
  },
  'clients.quotas': { kind: 'onOff', help: 'setting.clients.quotas.help' },
  'clients.readOnlyMode': {
    kind: 'onOff',
    help: 'setting.clients.readOnlyMode.help',
  },
} as const satisfies Record<string, SettingRow>;

const consensus = {
  elections: { kind: 'elections', help: 'setting.elections.help' },
  preVote: { kind: 'onOff', help: 'setting.preVote.help' },
  checkQuorum: { kind: 'onOff', help: 'setting.checkQuorum.help' },
  linearizableReads: {
    kind: 'onOff',
    help: 'setting.linearizableReads.help',
  },
  slowDiskMs: { kind: 'optionalNumber', help: 'setting.slowDiskMs.help' },
} as const satisfies Record<string, SettingRow>;

const snapshots = {
  'snapshots.everyEntries': {
    kind: 'number',
    help: 'setting.snapshots.everyEntries.help',
  },
  'snapshots.everyBytes': {
    kind: 'number',
    help: 'setting.snapshots.everyBytes.help',
  },
  'snapshots.kept': { kind: 'number', help: 'setting.snapshots.kept.help' },
  'snapshots.logEntriesKept': {
    kind: 'number',
    help: 'setting.snapshots.logEntriesKept.help',
  },
} as const satisfies Record<string, SettingRow>;

const identities = {
  'identities.superSubject': {
    kind: 'optionalText',
    help: 'setting.identities.superSubject.help',
  },
  'identities.saslSuperUsers': {
    kind: 'words',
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
