/** Builds the record for a new or existing ensemble at startup, and allocates its ports. */

import { randomBytes } from 'node:crypto';
import { unavailableReason } from '#api/engine/engine-capabilities.ts';
import { defaultEngine, type EngineName } from '#api/engine/engines.ts';
import {
  defaultSettings,
  type EnsembleSettings,
  mergeSettings,
  type SettingsUpdate,
  settingsProblem,
} from '#api/ensemble/settings.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { defaultTiming, type MemberTiming } from '#engine/member/protocol/member-messages.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { zookeeperErrors } from '#i18n/messages/zookeeper.en.ts';
import { prepareTls } from './certificates/tls-folder.ts';
import { type DataFolder, saveRecord } from './data-folder.ts';
import type { EnsembleRecord } from './ensemble-file.ts';
import type { StartError } from './failures.ts';
import { defaultClientPort, planPorts } from './ports.ts';
import { tlsPortProblem } from './tls-ports.ts';

const defaultMembers = 3;

/** Null fields use the stored value or the default. */
export interface RequestedEnsemble {
  readonly engine?: EngineName | undefined;
  readonly name: string | null;
  readonly members: number | null;
  /** The first of consecutive client ports; 0 picks free ports. */
  readonly clientPortBase: number | null;
  readonly timing: MemberTiming | null;
  readonly settings: SettingsUpdate;
  /** The longest session timeout of a new ensemble. Unlike the settings, it also applies to Apache ZooKeeper. */
  readonly sessionTimeoutMaxMs?: number | undefined;
  /** A new ensemble will hold a copy of another cluster's data. */
  readonly isCopy?: boolean;
}

/** A data folder keeps the engine that created it. */
export function selectEngine(
  { path, record }: DataFolder,
  options: RequestedEnsemble,
): Result<EngineName, StartError> {
  const stored = record === null ? null : record.engine;
  const engine = options.engine ?? stored ?? defaultEngine;
  if (stored !== null && stored !== engine)
    return fail(zookeeperErrors.engineDiffers({ folder: path, stored, requested: engine }));
  const reason = unavailableReason(engine, 'settings');
  const hasSettings = Object.values(options.settings).some(
    (value) => typeof value !== 'object' || Object.keys(value ?? {}).length > 0,
  );
  return reason !== null && hasSettings ? fail(settingsUnavailable(engine, reason)) : ok(engine);
}

/** Persists the record before any member starts with it. */
export async function planAndSave(
  folder: DataFolder,
  options: RequestedEnsemble,
): Promise<Result<EnsembleRecord, StartError>> {
  const planned = await planEnsemble(folder.record, options);
  if (!planned.ok) return planned;
  const saved = saveRecord(folder.path, planned.value);
  if (!saved.ok) return saved;
  const prepared = await ensureCertificates(folder.path, planned.value.settings);
  return prepared.ok ? planned : prepared;
}

/** Preserves the stored members and identities, and their ports where those are free. */
async function planEnsemble(
  stored: EnsembleRecord | null,
  options: RequestedEnsemble,
): Promise<Result<EnsembleRecord, StartError>> {
  const before = stored ?? newRecord(options);
  if (stored !== null && options.members !== null && options.members !== stored.members.length) {
    return fail(
      supervisorErrors.membersDiffer(
        { stored: stored.members.length, requested: options.members },
        { stored: stored.members.length, wished: options.members },
      ),
    );
  }
  const base = options.clientPortBase ?? before.clientPortBase;
  const keepsPorts = stored !== null && base === before.clientPortBase;
  const clientPorts = await planPorts(
    before.members.map(({ id, clientPort }) => (keepsPorts ? clientPort : base === 0 ? 0 : base + id - 1)),
  );
  if (clientPorts === null) return fail(supervisorErrors.noPorts({ base }));
  const peerPorts = await planPorts(
    before.members.map(({ peerPort }) => (stored === null ? 0 : peerPort)),
    new Set(clientPorts),
  );
  if (peerPorts === null) return fail(supervisorErrors.noPorts({ base }));
  const adminPorts = await planPorts(
    before.members.map(({ adminPort }) => adminPort),
    new Set([...clientPorts, ...peerPorts]),
  );
  if (adminPorts === null) return fail(supervisorErrors.noPorts({ base }));
  const members = before.members.map((member, index) => ({
    ...member,
    clientPort: clientPorts[index] ?? member.clientPort,
    peerPort: peerPorts[index] ?? member.peerPort,
    adminPort: adminPorts[index] ?? member.adminPort,
  }));
  const timing = options.timing ?? before.timing;
  const { sessionTimeoutMaxMs = before.settings.clients.sessionTimeoutMaxMs } = options;
  const sessionTimeoutMinMs = Math.min(before.settings.clients.sessionTimeoutMinMs, sessionTimeoutMaxMs);
  const limited = mergeSettings(before.settings, { clients: { sessionTimeoutMinMs, sessionTimeoutMaxMs } });
  const settings = mergeSettings(limited, options.settings);
  const isTlsRequested = (options.settings.clients?.tlsPortBase ?? null) !== null;
  const problem = settingsProblem(settings) ?? (isTlsRequested ? tlsPortProblem(settings, members) : null);
  if (problem !== null) return fail(supervisorErrors.conflictingSettings({ problem }));
  const name = options.name ?? before.name;
  return ok({ ...before, name, clientPortBase: base, timing, settings, members });
}

/** Creates the certificates if TLS is enabled. */
export async function ensureCertificates(
  dataFolder: string,
  { clients }: Pick<EnsembleSettings, 'clients'>,
): Promise<Result<null, StartError>> {
  if (clients.tlsPortBase === null) return ok(null);
  try {
    await prepareTls(dataFolder);
    return ok(null);
  } catch (failure) {
    return fail(supervisorErrors.certificatesFailed({ reason: errorText(failure) }));
  }
}

/** The ports are placeholders until they are allocated. */
export function newRecord(
  options: Pick<RequestedEnsemble, 'engine' | 'name' | 'members' | 'isCopy'>,
): EnsembleRecord {
  const count = options.members ?? defaultMembers;
  return {
    state: 'creating',
    name: options.name ?? 'muster',
    engine: options.engine ?? defaultEngine,
    clusterId: randomBytes(6).readUIntBE(0, 6),
    secret: randomBytes(32).toString('hex'),
    timing: defaultTiming,
    settings: defaultSettings,
    clientPortBase: defaultClientPort,
    members: Array.from({ length: count }, (_, index) => ({
      id: index + 1,
      clientPort: 1,
      peerPort: 1,
      adminPort: 0,
      incarnation: randomIncarnation(),
      membership: 'creating',
    })),
    removed: [],
    recoveredTerm: 0,
    change: null,
    autopilot: [],
    ...(options.isCopy && { isCopy: true }),
  };
}

/** Returns the 48 random bits that identify a new data directory. */
export function randomIncarnation(): number {
  return randomBytes(6).readUIntBE(0, 6);
}

function settingsUnavailable(engine: EngineName, reason: DisplayText): StartError {
  return {
    code: 'settingsContradict',
    what: `Ensemble, client and authentication options do not apply to the ${engine} engine.`,
    meaning: reason,
    todo: 'Omit these options.',
    facts: { engine },
  };
}
