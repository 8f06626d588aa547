/** Display names of the fault types, and their grouping by layer. */
import type { FaultKind } from '#api/faults/faults.ts';
import { type FaultMetadata, faultCatalogue } from '#engine/fault-injection/catalogue.ts';
import type { LabelKey } from '#renderer/i18n/translate.ts';

export interface FaultGroup {
  readonly layer: FaultMetadata['layer'];
  readonly label: LabelKey;
  readonly kinds: readonly FaultKind[];
}

const layers = {
  process: 'faults.layer.process',
  links: 'faults.layer.links',
  disk: 'faults.layer.disk',
  control: 'faults.layer.control',
  store: 'faults.layer.store',
} as const satisfies Record<FaultMetadata['layer'], LabelKey>;

const rows = Object.entries(faultCatalogue) as [FaultKind, FaultMetadata][];

export const faultGroups: readonly FaultGroup[] = Object.entries(layers).map(([layer, label]) => ({
  layer: layer as FaultMetadata['layer'],
  label,
  kinds: rows.flatMap(([kind, row]) => (row.layer === layer ? [kind] : [])),
}));

export const faultNames: Readonly<Record<FaultKind, LabelKey>> = {
  kill: 'faults.name.kill',
  stop: 'faults.name.stop',
  pause: 'faults.name.pause',
  starve: 'faults.name.starve',
  crashAt: 'faults.name.crashAt',
  partition: 'faults.name.partition',
  oneWayPartition: 'faults.name.oneWayPartition',
  partialPartition: 'faults.name.partialPartition',
  delayLinks: 'faults.name.delayLinks',
  unreliableLinks: 'faults.name.unreliableLinks',
  throttleLinks: 'faults.name.throttleLinks',
  breakConnections: 'faults.name.breakConnections',
  clientLinks: 'faults.name.clientLinks',
  client: 'faults.name.client',
  slowDisk: 'faults.name.slowDisk',
  writeErrors: 'faults.name.writeErrors',
  tornWrite: 'faults.name.tornWrite',
  flipBits: 'faults.name.flipBits',
  ignoreFsync: 'faults.name.ignoreFsync',
  deleteFiles: 'faults.name.deleteFiles',
  skewClock: 'faults.name.skewClock',
  misconfigure: 'faults.name.misconfigure',
  addInvalidMember: 'faults.name.addInvalidMember',
  startRemovedMember: 'faults.name.startRemovedMember',
  disruptApply: 'faults.name.disruptApply',
  load: 'faults.name.load',
};
