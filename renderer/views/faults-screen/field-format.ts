/** Labels, units and input conversion for fault parameters. */
import type { FaultField } from '#api/faults/fault-fields.ts';
import type { LabelKey } from '#renderer/i18n/translate.ts';

const labels: Readonly<Record<string, LabelKey>> = {
  restartAfterMs: 'faults.field.restartAfterMs',
  cpuShare: 'faults.field.cpuShare',
  memoryBytes: 'faults.field.memoryBytes',
  point: 'faults.field.point',
  direction: 'faults.field.direction',
  peers: 'faults.field.peers',
  delayMs: 'faults.field.delayMs',
  jitterMs: 'faults.field.jitterMs',
  loss: 'faults.field.loss',
  duplicate: 'faults.field.duplicate',
  reorder: 'faults.field.reorder',
  bytesPerSecond: 'faults.field.bytesPerSecond',
  mode: 'faults.field.mode',
  everyMs: 'faults.field.everyMs',
  freeBytes: 'faults.field.freeBytes',
  stateAfter: 'faults.field.stateAfter',
  part: 'faults.field.part',
  bytes: 'faults.field.bytes',
  powerCutAfterMs: 'faults.field.powerCutAfterMs',
  files: 'faults.field.files',
  setting: 'faults.field.setting',
  offsetMs: 'faults.field.offsetMs',
  rate: 'faults.field.rate',
  entries: 'faults.field.entries',
  path: 'faults.field.path',
  clients: 'faults.field.clients',
  perSecond: 'faults.field.perSecond',
  rampUp: 'faults.field.rampUp',
  flag: 'faults.field.flag',
  sizeBytes: 'faults.field.sizeBytes',
  name: 'faults.field.name',
  value: 'faults.field.value',
};

export const choiceLabels: Readonly<Record<string, LabelKey>> = {
  running: 'faults.choice.running',
  down: 'faults.choice.down',
  beforeSave: 'faults.choice.beforeSave',
  afterSave: 'faults.choice.afterSave',
  beforeApply: 'faults.choice.beforeApply',
  afterApply: 'faults.choice.afterApply',
  duringSnapshot: 'faults.choice.duringSnapshot',
  to: 'faults.choice.to',
  from: 'faults.choice.from',
  reset: 'faults.choice.reset',
  halfOpen: 'faults.choice.halfOpen',
  cut: 'faults.choice.cut',
  disconnect: 'faults.choice.disconnect',
  expire: 'faults.choice.expire',
  loseReply: 'faults.choice.loseReply',
  delay: 'faults.choice.delay',
  full: 'faults.choice.full',
  failing: 'faults.choice.failing',
  log: 'faults.choice.log',
  newestSnapshot: 'faults.choice.newestSnapshot',
  hardState: 'faults.choice.hardState',
  anywhere: 'faults.choice.anywhere',
  directory: 'faults.choice.directory',
  snapshots: 'faults.choice.snapshots',
  newestLog: 'faults.choice.newestLog',
  peerAddresses: 'faults.choice.peerAddresses',
  ownAddress: 'faults.choice.ownAddress',
  memberId: 'faults.choice.memberId',
  dataFolder: 'faults.choice.dataFolder',
  unreachable: 'faults.choice.unreachable',
  duplicate: 'faults.choice.duplicate',
  stall: 'faults.choice.stall',
  skip: 'faults.choice.skip',
  retryStorm: 'faults.choice.retryStorm',
  watchStorm: 'faults.choice.watchStorm',
  deleteTree: 'faults.choice.deleteTree',
  largeZnodes: 'faults.choice.largeZnodes',
  holdConnections: 'faults.choice.holdConnections',
  currentEpoch: 'faults.choice.currentEpoch',
  acceptedEpoch: 'faults.choice.acceptedEpoch',
  recordLength: 'faults.choice.recordLength',
  database: 'faults.choice.database',
  serverList: 'faults.choice.serverList',
  property: 'faults.choice.property',
  systemProperty: 'faults.choice.systemProperty',
  peerNames: 'faults.choice.peerNames',
  ownServerLine: 'faults.choice.ownServerLine',
  heapSize: 'faults.choice.heapSize',
  dataPermissions: 'faults.choice.dataPermissions',
  lastRecord: 'faults.choice.lastRecord',
  logHeader: 'faults.choice.logHeader',
  growTree: 'faults.choice.growTree',
  publish: 'faults.choice.publish',
};

export function fieldLabel({ name }: FaultField): LabelKey {
  return labels[name] ?? 'faults.field.mode';
}

/** Fractions are stored as 0 to 1 and displayed as percentages. */
export function isFraction({ max, isInteger }: FaultField): boolean {
  return max === 1 && !isInteger;
}

/** Returns null for a plain count. */
export function unitOf(field: FaultField): string | null {
  if (isFraction(field)) return '%';
  if (field.name.endsWith('Ms')) return 'ms';
  if (field.name === 'bytesPerSecond') return 'B/s';
  if (field.name === 'rate') return '×';
  return field.name.endsWith('Bytes') ? 'B' : null;
}

type Value = string | number | boolean | null;

export function formatFieldValue(field: FaultField, value: Value): string {
  if (value === null) return '';
  return isFraction(field) ? String(Math.round(Number(value) * 10_000) / 100) : String(value);
}

/** Invalid numbers are returned as text, so that schema validation reports them. */
export function parseFieldValue(field: FaultField, text: string): Value {
  if (text.trim() === '') return field.isOptional ? null : text;
  if (field.type !== 'number') return text;
  const number = Number(text);
  if (Number.isNaN(number)) return text;
  return isFraction(field) ? number / 100 : number;
}
