/** The fault kinds and settings that each engine supports. The server, the CLI and the console share this table. */

import type { LocalizedMessage } from '#i18n/message.ts';
import { zookeeperFaultsMessages as messages } from '#i18n/messages/zookeeper-faults.en.ts';
import { byImplementation, type EngineName } from '../engine/engines.ts';
import { type FaultField, faultFields } from './fault-fields.ts';
import type { Fault, FaultKind, FaultOf } from './faults.ts';

interface UnavailableSetting {
  readonly kind: FaultKind;
  readonly name: string;
  /** The unavailable choices. If absent, only the default value is available. */
  readonly choices?: readonly string[];
  readonly reason: LocalizedMessage;
}

interface Unavailable {
  readonly kinds: Readonly<Partial<Record<FaultKind, LocalizedMessage>>>;
  readonly settings: readonly UnavailableSetting[];
}

const unavailable = byImplementation<Unavailable>({
  embedded: {
    kinds: {},
    settings: [
      {
        kind: 'flipBits',
        name: 'part',
        choices: ['currentEpoch', 'acceptedEpoch'],
        reason: messages.raftHasNoEpochFiles,
      },
      { kind: 'flipBits', name: 'part', choices: ['recordLength'], reason: messages.raftHasOwnLogFormat },
      { kind: 'deleteFiles', name: 'files', choices: ['database'], reason: messages.raftHasNoMyid },
      {
        kind: 'misconfigure',
        name: 'setting',
        choices: ['serverList', 'property', 'systemProperty', 'peerNames', 'ownServerLine', 'heapSize'],
        reason: messages.raftHasNoZooCfg,
      },
      {
        kind: 'misconfigure',
        name: 'setting',
        choices: ['dataPermissions'],
        reason: messages.raftHasWriteErrors,
      },
      { kind: 'tornWrite', name: 'mode', reason: messages.raftHasWriteErrors },
      { kind: 'misconfigure', name: 'name', reason: messages.raftHasNoZooCfg },
      { kind: 'misconfigure', name: 'value', reason: messages.raftHasNoZooCfg },
    ],
  },
  zookeeper: {
    kinds: {
      starve: messages.needsInstrumentation,
      crashAt: messages.needsInstrumentation,
      disruptApply: messages.needsInstrumentation,
      slowDisk: messages.needsFileSystem,
      writeErrors: messages.needsFileSystem,
      ignoreFsync: messages.needsFileSystem,
      skewClock: messages.needsClock,
      addInvalidMember: messages.needsMembership,
      startRemovedMember: messages.needsMembership,
    },
    settings: [
      { kind: 'flipBits', name: 'part', choices: ['hardState'], reason: messages.hasEpochFiles },
      { kind: 'unreliableLinks', name: 'duplicate', reason: messages.tcpKeepsOrder },
      { kind: 'unreliableLinks', name: 'reorder', reason: messages.tcpKeepsOrder },
    ],
  },
});

/** The most ids that `serverList` accepts. */
export const listedServersMax = 9;
/** Just below the default `jute.maxbuffer`. */
const znodeBytesMax = 1_000_000;
/** The JVM rejects a maximum heap size below the default `-Xms`. */
const heapMebibytes = { min: 32, max: 4_096 };
/** Properties that could make a server use files outside its directory or listen beyond loopback. */
const confinedProperty =
  /(dir|file|path|location|address|host|allips)$|Port$|^server\.|(^|\.)(admin|metricsProvider|jmxremote)\b|^(java|jdk|sun|com)\./i;

/** Null if the engine supports the kind. */
export function kindUnavailableReason(engine: EngineName, kind: FaultKind): LocalizedMessage | null {
  return unavailable[engine].kinds[kind] ?? null;
}

/** The kind's settings without those, and without the choices, that the engine lacks. */
export function availableFields(engine: EngineName, kind: FaultKind): readonly FaultField[] {
  return faultFields(kind).flatMap((field) => {
    const limits = unavailable[engine].settings.filter(
      (item) => item.kind === kind && item.name === field.name,
    );
    if (limits.some(({ choices }) => choices === undefined)) return [];
    const lacking = limits.flatMap(({ choices = [] }) => choices);
    return [{ ...field, choices: field.choices.filter((choice) => !lacking.includes(choice)) }];
  });
}

/** Returns why the fault cannot be injected on the engine, or null. */
export function faultRefusal(engine: EngineName, fault: Fault): LocalizedMessage | null {
  const { kind } = fault;
  const reason = kindUnavailableReason(engine, kind);
  if (reason !== null) return messages.kindUnavailable({ kind, reason });
  const values = new Map<string, unknown>(Object.entries(fault));
  for (const { name, choices, reason } of unavailable[engine].settings.filter((item) => item.kind === kind)) {
    const value = values.get(name);
    const isUsed =
      choices?.includes(String(value)) ??
      value !== faultFields(kind).find((field) => field.name === name)?.defaultValue;
    if (!isUsed) continue;
    const setting = `${name}=${value}`;
    return messages.settingUnavailable({ kind, setting, reason });
  }
  if (fault.kind === 'load' && fault.mode !== 'publish' && fault.sizeBytes > znodeBytesMax)
    return messages.znodeTooLarge({ max: znodeBytesMax });
  return fault.kind === 'misconfigure' ? misconfigurationProblem(fault) : null;
}

function misconfigurationProblem({ setting, name, value }: FaultOf<'misconfigure'>): LocalizedMessage | null {
  if (setting === 'property' || setting === 'systemProperty') {
    if (name === null || value === null) return messages.needsNameAndValue({ what: setting });
    return confinedProperty.test(name) ? messages.confinedProperty({ name }) : null;
  }
  if (name !== null) return messages.unusedSetting({ what: setting, name: 'name' });
  if (value === null) return null;
  if (setting === 'peerNames')
    return /^[a-z][a-z\d]{0,29}$/.test(String(value)) ? null : messages.needsSubdomain;
  if (setting === 'heapSize') {
    const size = /^\d+$/.test(String(value)) ? Number(value) : 0;
    return size >= heapMebibytes.min && size <= heapMebibytes.max
      ? null
      : messages.needsHeapSize(heapMebibytes);
  }
  if (setting !== 'memberId' && setting !== 'serverList')
    return messages.unusedSetting({ what: setting, name: 'value' });
  const ids = String(value).split(',');
  const areIds = ids.every((id) => /^[1-9]\d{0,2}$/.test(id) && Number(id) <= 255);
  if (setting === 'memberId') return areIds && ids.length === 1 ? null : messages.needsId;
  return areIds && ids.length <= listedServersMax ? null : messages.needsIds({ max: listedServersMax });
}
