/** The kinds of fault, grouped by layer. */

import { faultCatalogue, faultKinds } from '#api/faults/catalogue.ts';
import type { FaultKind } from '#api/faults/faults.ts';
import type { LabelKey } from '#renderer/i18n/translate.ts';

type Layer = (typeof faultCatalogue)[FaultKind]['layer'];

export interface FaultGroup {
  readonly layer: Layer;
  readonly label: LabelKey;
  readonly kinds: readonly FaultKind[];
}

const layers = {
  process: 'faults.layer.process',
  links: 'faults.layer.links',
  disk: 'faults.layer.disk',
  control: 'faults.layer.control',
  store: 'faults.layer.store',
} as const satisfies Record<Layer, LabelKey>;

export const faultGroups: readonly FaultGroup[] = Object.entries(layers).map(([layer, label]) => ({
  layer: layer as Layer,
  label,
  kinds: faultKinds.filter((kind) => faultCatalogue[kind].layer === layer),
}));
