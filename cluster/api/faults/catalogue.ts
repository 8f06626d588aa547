/** The kinds of fault. Each is defined by its module in `kinds`. */
import type { z } from 'zod';
import { assert } from '#base/assert.ts';
import type { LocalizedMessage } from '#i18n/message.ts';
import type { EngineName } from '../engine/engines.ts';
import { commonLabels, type KindDefinition } from './definition/define-kind.ts';
import type { Link, LinkTargets } from './definition/links.ts';
import { addInvalidMember } from './kinds/add-invalid-member.ts';
import { breakConnections } from './kinds/break-connections.ts';
import { client } from './kinds/client.ts';
import { clientLinks } from './kinds/client-links.ts';
import { crashAt } from './kinds/crash-at.ts';
import { delayLinks } from './kinds/delay-links.ts';
import { deleteFiles } from './kinds/delete-files.ts';
import { disruptApply } from './kinds/disrupt-apply.ts';
import { flipBits } from './kinds/flip-bits.ts';
import { ignoreFsync } from './kinds/ignore-fsync.ts';
import { kill } from './kinds/kill.ts';
import { load } from './kinds/load.ts';
import { misconfigure } from './kinds/misconfigure.ts';
import { oneWayPartition } from './kinds/one-way-partition.ts';
import { partialPartition } from './kinds/partial-partition.ts';
import { partition } from './kinds/partition.ts';
import { pause } from './kinds/pause.ts';
import { skewClock } from './kinds/skew-clock.ts';
import { slowDisk } from './kinds/slow-disk.ts';
import { startRemovedMember } from './kinds/start-removed-member.ts';
import { starve } from './kinds/starve.ts';
import { stop } from './kinds/stop.ts';
import { throttleLinks } from './kinds/throttle-links.ts';
import { tornWrite } from './kinds/torn-write.ts';
import { unreliableLinks } from './kinds/unreliable-links.ts';
import { writeErrors } from './kinds/write-errors.ts';

/** The position of a kind gives its code, so a new kind goes at the end. */
const kinds = [
  kill,
  stop,
  pause,
  starve,
  crashAt,
  partition,
  oneWayPartition,
  partialPartition,
  delayLinks,
  unreliableLinks,
  throttleLinks,
  breakConnections,
  clientLinks,
  slowDisk,
  writeErrors,
  tornWrite,
  flipBits,
  ignoreFsync,
  deleteFiles,
  skewClock,
  misconfigure,
  addInvalidMember,
  startRemovedMember,
  disruptApply,
  load,
  client,
] as const;

type Schemas<Kinds> = {
  [Index in keyof Kinds]: Kinds[Index] extends { readonly schema: infer Schema } ? Schema : never;
};
export const faultSchemas = kinds.map(({ schema }) => schema) as unknown as Schemas<typeof kinds>;

type FaultFrom<Kind extends (typeof kinds)[number]> = z.output<Kind['schema']>;
type AnyFault = FaultFrom<(typeof kinds)[number]>;
/** The kinds that need an action when they are injected. */
export type ActingKind = FaultFrom<Extract<(typeof kinds)[number], { readonly hasAction: true }>>['kind'];

/** The functions of a row take only a fault of that kind, as in `faultCatalogue[fault.kind].account(fault, …)`. */
export const faultCatalogue = Object.fromEntries(
  kinds.map((kind, index) => [
    kind.schema.shape.kind.value,
    { ...kind, code: `F${String(index + 1).padStart(2, '0')}` },
  ]),
) as unknown as Readonly<Record<AnyFault['kind'], KindDefinition<AnyFault> & { readonly code: string }>>;

export const faultKinds = faultSchemas.map(({ shape }) => shape.kind.value);

export function isFaultSupported(kind: AnyFault['kind'], platform: string): boolean {
  return faultCatalogue[kind].systems.some((system) => system === platform);
}

/** The label of one of the kind's settings or choices. */
export function faultLabel(engine: EngineName, kind: AnyFault['kind'], name: string): LocalizedMessage {
  const { texts, labelsOn } = faultCatalogue[kind];
  const labels: Readonly<Record<string, LocalizedMessage>> = {
    ...commonLabels,
    ...texts,
    ...labelsOn?.[engine],
  };
  const label = labels[name];
  assert(label !== undefined, 'unknown setting or choice', { kind, name });
  return label;
}

/** The directed links between members that a fault affects. */
export function affectedLinks(fault: AnyFault, targets: LinkTargets): readonly Link[] {
  const { onLinks } = faultCatalogue[fault.kind];
  const links = targets.all.flatMap((from) =>
    targets.all.filter((to) => to !== from).map((to) => ({ from, to })),
  );
  return links.filter((link) => onLinks?.affects(fault, link, targets) === true);
}
