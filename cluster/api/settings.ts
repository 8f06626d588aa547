/** How an ensemble behaves where there is a choice: one set for all its members, kept in its data folder. */
import { z } from 'zod';
import type { DisplayText } from '../base/i18n/message.ts';
import { apiMessages } from '../base/i18n/messages/api.en.ts';
import {
  type ClientSettings,
  clientDefaults,
  clientLimits,
  clientSettings,
  identityDefaults,
  identityLimits,
  identitySettings,
} from './client-settings.ts';

const onOff = z.enum(['on', 'off']);

const snapshotSettings = z.object({
  /**
   * Applied entries, and bytes of log, after which a member takes its next snapshot. A tree with more
   * znodes than `everyEntries` waits for as many entries as it has znodes, or for four times this number.
   */
  everyEntries: z.number().int().min(100),
  everyBytes: z
    .number()
    .int()
    .min(1024 * 1024),
  /** Generations kept. */
  kept: z.number().int().min(1).max(100),
  /** Entries kept in the log behind the newest snapshot, for members that lag a little. */
  logEntriesKept: z.number().int().min(0),
});

export const ensembleSettings = z.object({
  /** `manual`: no member campaigns until the operator says so (passive failover). */
  elections: z.enum(['automatic', 'manual']),
  /** Asking whether an election could be won before starting one (thesis §9.6). */
  preVote: onOff,
  /** A leader that does not hear from a majority steps down (thesis §6.2). */
  checkQuorum: onOff,
  /** `on`: every read waits for a leader's confirmation, as if a `sync` came before it. */
  linearizableReads: onOff,
  /** A leader whose fsync p99 stays above this many milliseconds hands over; null: it does not. */
  slowDiskMs: z.number().positive().nullable(),
  snapshots: snapshotSettings,
  clients: clientSettings.prefault({}),
  identities: identitySettings.prefault({}),
});
export type EnsembleSettings = z.infer<typeof ensembleSettings>;

/** Settings to change; what is left out stays as it is. */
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

export function mergeSettings(before: EnsembleSettings, wish: SettingsUpdate): EnsembleSettings {
  const { snapshots = {}, clients = {}, identities = {}, ...plain } = wish;
  return {
    ...merge(before, plain),
    snapshots: merge(before.snapshots, snapshots),
    clients: merge(before.clients, clients),
    identities: merge(before.identities, identities),
  };
}

const readAtStart: ReadonlySet<string> = new Set<keyof EnsembleSettings | `clients.${keyof ClientSettings}`>([
  'elections',
  'preVote',
  'checkQuorum',
  'slowDiskMs',
  'snapshots',
  'clients.tlsPortBase',
  'clients.tlsClientAuth',
]);

/** Whether a setting, such as `clients.quotas`, changes with a member's next start and not at once. */
export function needsRestart(name: string): boolean {
  return readAtStart.has(name) || readAtStart.has(name.split('.')[0] ?? '');
}

/** Between which numbers a setting lies; null for what is no number. */
export function settingBounds(name: string): { readonly min: number; readonly max: number } | null {
  const [group, own = name] = name.split('.');
  const shape =
    group === 'clients'
      ? clientLimits.shape
      : group === 'snapshots'
        ? snapshotSettings.shape
        : ensembleSettings.shape;
  const field = new Map<string, z.ZodType>(Object.entries(shape)).get(own);
  const number = field instanceof z.ZodNullable ? field.unwrap() : field;
  if (!(number instanceof z.ZodNumber)) return null;
  return { min: number.minValue ?? 0, max: number.maxValue ?? Number.MAX_SAFE_INTEGER };
}

/** What is wrong with settings that are each in order, or null. */
export function settingsProblem({ clients }: EnsembleSettings): DisplayText | null {
  const { sessionTimeoutMinMs, sessionTimeoutMaxMs } = clients;
  if (sessionTimeoutMinMs <= sessionTimeoutMaxMs) return null;
  return apiMessages.shortestSessionTimeout({ min: sessionTimeoutMinMs, max: sessionTimeoutMaxMs });
}

function merge<Group extends object>(
  before: Group,
  wish: { readonly [Name in keyof Group]?: Group[Name] | undefined },
): Group {
  const wished = Object.entries(wish).filter(([, value]) => value !== undefined);
  return { ...before, ...Object.fromEntries(wished) };
}

/** For eyes and reports: who has a digest, and not the digests. */
export const shownSettings = ensembleSettings.extend({
  identities: z.object({
    /** Null: there is no super user. */
    superUser: z.string().nullable(),
    superSubject: identityLimits.shape.superSubject,
    saslUsers: z.array(z.string()),
    saslSuperUsers: identityLimits.shape.saslSuperUsers,
  }),
});
export type ShownSettings = z.infer<typeof shownSettings>;

export function showSettings(settings: EnsembleSettings): ShownSettings {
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
