/** The simulator's faults and operator actions, as named in reports and in `--without`. */

export const faultKinds = [
  // Process faults. `blackout` cuts power to all members.
  'crash',
  'crashLoop',
  'crashPoint',
  'powerCut',
  'blackout',
  'pause',
  // Ticks come late, as on a busy computer.
  'lateTicks',
  // Committed entries are not applied.
  'stalledApply',
  // Wall clock faults.
  'clockJump',
  'clockDrift',
  // Peer network faults.
  'partition',
  'oneWay',
  'ring',
  'reset',
  'slowLink',
  'flaky',
  'badLink',
  // Client network faults.
  'clientCut',
  'clientSlow',
  // Disk faults. `tornWrite`: power loss during a write. `lostSync`: fsync is skipped until the process is
  // killed. `amnesia`: the data directory is emptied.
  'tornWrite',
  'lostSync',
  'bitFlip',
  'amnesia',
  'slowDisk',
  'fullDisk',
  'ioError',
  // Operator actions.
  'transfer',
  'campaign',
  'snapshot',
  'addMember',
  'promote',
  'removeMember',
  'replaceMember',
  'forcedRecovery',
] as const;

export type FaultKind = (typeof faultKinds)[number];

export type FaultCounts = Record<FaultKind, number>;

export function noFaults(): FaultCounts {
  return Object.fromEntries(faultKinds.map((kind) => [kind, 0])) as FaultCounts;
}
