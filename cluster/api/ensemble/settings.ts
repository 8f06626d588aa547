/** Ensemble settings. They apply to all members and are stored in the data folder. */
import { z } from 'zod';
import type { DisplayText } from '#i18n/message.ts';
import { apiMessages } from '#i18n/messages/api.en.ts';
import {
  type ClientSettings,
  clientDefaults,
  clientLimits,
  identityDefaults,
  identityLimits,
} from './client-settings.ts';

const onOff = z.enum(['on', 'off']);

const snapshotSettings = z.object({
  /**
   * A snapshot is taken after this many applied entries or log bytes. For a large tree, the entry threshold
   * rises to the znode count, up to four times `everyEntries`.
   */
  everyEntries: z.number().int().min(100),
  everyBytes: z
    .number()
    .int()
    .min(1024 * 1024),
  /** The number of snapshots to retain. */
  kept: z.number().int().min(1).max(100),
  /** Entries retained before the latest snapshot, so that slow followers can catch up from the log. */
  logEntriesKept: z.number().int().min(0),
});

export const ensembleSettings = z.object({
  /** With `manual`, members campaign only at the operator's request. */
  elections: z.enum(['automatic', 'manual']),
  /** Checks that an election can be won before starting it (Raft thesis §9.6). */
  preVote: onOff,
  /** A leader steps down when it loses contact with a majority (Raft thesis §6.2). */
  checkQuorum: onOff,
  /** `on`: every read waits for a leader's confirmation, as if a `sync` came before it. */
  linearizableReads: onOff,
  /** The leader transfers leadership if its fsync p99 stays above this value; null disables that. */
  slowDiskMs: z.number().positive().nullable(),
  snapshots: snapshotSettings,
  clients: clientLimits,
  identities: identityLimits,
});
export type EnsembleSettings = z.infer<typeof ensembleSettings>;

/** Omitted settings remain unchanged. */
export const settingsUpdate = ensembleSettings
  .extend({
    snapshots: snapshotSettings.partial(),
    clients: clientLimits.partial(),
    identities: identityLimits.partial(),
  })
  .partial();
export type SettingsUpdate = z.infer<typeof settingsUpdate>;

export const defaultSettings: EnsembleSettings = {
  elections: 'automatic',
  preVote: 'on',
  checkQuorum: 'on',
  linearizableReads: 'off',
  slowDiskMs: null,
  snapshots: {
    everyEntries: 50_000,
    everyBytes: 64 * 1024 * 1024,
    kept: 3,
    logEntriesKept: 10_000,
  },
  clients: clientDefaults,
  identities: identityDefaults,
};

export function mergeSettings(before: EnsembleSettings, update: SettingsUpdate): EnsembleSettings {
  const { snapshots = {}, clients = {}, identities = {}, ...topLevel } = update;
  return {
    ...merge(before, topLevel),
    snapshots: merge(before.snapshots, snapshots),
    clients: merge(before.clients, clients),
    identities: merge(before.identities, identities),
  };
}

const restartRequired: ReadonlySet<string> = new Set<
  keyof EnsembleSettings | `clients.${keyof ClientSettings}`
>([
  'elections',
  'preVote',
  'checkQuorum',
  'slowDiskMs',
  'snapshots',
  'clients.tlsPortBase',
  'clients.tlsClientAuth',
]);

/** Whether a setting, named like `clients.quotas`, takes effect only at a member's next start. */
export function needsRestart(name: string): boolean {
  return restartRequired.has(name) || restartRequired.has(name.split('.')[0] ?? '');
}

/** Returns null if the setting is not numeric. */
export function settingBounds(name: string): { readonly min: number; readonly max: number } | null {
  const [group, fieldName = name] = name.split('.');
  const shape =
    group === 'clients'
      ? clientLimits.shape
      : group === 'snapshots'
        ? snapshotSettings.shape
        : ensembleSettings.shape;
  const field = new Map<string, z.ZodType>(Object.entries(shape)).get(fieldName);
  const number = field instanceof z.ZodNullable ? field.unwrap() : field;
  if (!(number instanceof z.ZodNumber)) return null;
  return { min: number.minValue ?? 0, max: number.maxValue ?? Number.MAX_SAFE_INTEGER };
}

/** Checks the constraints between settings; returns null if they hold. */
export function settingsProblem({ clients }: EnsembleSettings): DisplayText | null {
  const { sessionTimeoutMinMs, sessionTimeoutMaxMs } = clients;
  if (sessionTimeoutMinMs <= sessionTimeoutMaxMs) return null;
  return apiMessages.sessionTimeoutRange({ min: sessionTimeoutMinMs, max: sessionTimeoutMaxMs });
}

function merge<Group extends object>(
  before: Group,
  update: { readonly [Name in keyof Group]?: Group[Name] | undefined },
): Group {
  const definedEntries = Object.entries(update).filter(([, value]) => value !== undefined);
  return { ...before, ...Object.fromEntries(definedEntries) };
}

/** Settings for display, with user names in place of digests. */
export const redactedSettings = ensembleSettings.extend({
  identities: z.object({
    superUser: z.string().nullable(),
    superSubject: identityLimits.shape.superSubject,
    saslUsers: z.array(z.string()),
    saslSuperUsers: identityLimits.shape.saslSuperUsers,
  }),
});
export type RedactedSettings = z.infer<typeof redactedSettings>;

export function redactSettings(settings: EnsembleSettings): RedactedSettings {
  const { superDigest, superSubject, saslUsers, saslSuperUsers } = settings.identities;
  return {
    ...settings,
    identities: {
      superUser: superDigest === null ? null : superDigest.slice(0, superDigest.indexOf(':')),
      superSubject,
      saslUsers: saslUsers.map(({ name }) => name),
      saslSuperUsers,
    },
  };
}
