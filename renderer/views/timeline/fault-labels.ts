/** Localized fault names for use within sentences. */
import type { FaultKind } from '../../../cluster/api/faults.ts';
import type { TimelineEvent } from '../../../cluster/api/timeline.ts';
import type { LabelKey, Translate } from '../../i18n/translate.ts';

const labels: Readonly<Record<FaultKind, LabelKey>> = {
  kill: 'fault.kill',
  stop: 'fault.stop',
  pause: 'fault.pause',
  starve: 'fault.starve',
  crashAt: 'fault.crashAt',
  partition: 'fault.partition',
  cutOneWay: 'fault.cutOneWay',
  cutPartly: 'fault.cutPartly',
  delayLinks: 'fault.delayLinks',
  unreliableLinks: 'fault.unreliableLinks',
  throttleLinks: 'fault.throttleLinks',
  breakConnections: 'fault.breakConnections',
  clientLinks: 'fault.clientLinks',
  slowDisk: 'fault.slowDisk',
  writeErrors: 'fault.writeErrors',
  tearTail: 'fault.tearTail',
  flipBits: 'fault.flipBits',
  lieAboutSync: 'fault.lieAboutSync',
  deleteFiles: 'fault.deleteFiles',
  skewClock: 'fault.skewClock',
  misconfigure: 'fault.misconfigure',
  misuseMembership: 'fault.misuseMembership',
  zombie: 'fault.zombie',
  spoilApply: 'fault.spoilApply',
  load: 'fault.load',
};

export function faultLabel(t: Translate, kind: FaultKind): string {
  return t(labels[kind]);
}

/** The `struck` fact lists the affected members. */
export function faultEventParams(
  t: Translate,
  { fault, struck }: TimelineEvent['facts'],
): { readonly fault: string; readonly members: string } {
  const label = Object.entries(labels).find(([kind]) => kind === fault)?.[1];
  return { fault: label === undefined ? String(fault) : t(label), members: String(struck) };
}
