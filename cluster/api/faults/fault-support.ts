/** Applies what each kind of fault declares about its availability. The server, the CLI and the console share this. */

import type { LocalizedMessage } from '#i18n/message.ts';
import { zookeeperFaultsMessages as messages } from '#i18n/messages/zookeeper-faults.en.ts';
import { byImplementation, type EngineName } from '../engine/engines.ts';
import { faultCatalogue } from './catalogue.ts';
import type { Implementation } from './definition/define-kind.ts';
import { type FaultField, faultFields } from './fault-fields.ts';
import type { Fault, FaultKind } from './faults.ts';

const implementations = byImplementation<Implementation>({ embedded: 'embedded', zookeeper: 'zookeeper' });

const unavailableSettings = (engine: EngineName, kind: FaultKind) =>
  faultCatalogue[kind].unavailableSettings?.[implementations[engine]] ?? [];

/** Null if the engine supports the kind. */
export function kindUnavailableReason(engine: EngineName, kind: FaultKind): LocalizedMessage | null {
  return faultCatalogue[kind].unavailable?.[implementations[engine]] ?? null;
}

/** The kind's settings without those, and without the choices, that the engine lacks. */
export function availableFields(engine: EngineName, kind: FaultKind): readonly FaultField[] {
  return faultFields(kind).flatMap((field) => {
    const limits = unavailableSettings(engine, kind).filter(({ name }) => name === field.name);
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
  for (const { name, choices, reason } of unavailableSettings(engine, kind)) {
    const value = values.get(name);
    const isUsed =
      choices?.includes(String(value)) ??
      value !== faultFields(kind).find((field) => field.name === name)?.defaultValue;
    if (!isUsed) continue;
    const setting = `${name}=${value}`;
    return messages.settingUnavailable({ kind, setting, reason });
  }
  return faultCatalogue[kind].refusal?.(fault) ?? null;
}
