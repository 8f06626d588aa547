/** Metadata for each fault kind. The console imports this file, so it must not load the Chinese catalogue. */
import type { ComponentRepair, FaultKind } from '#api/faults/faults.ts';
import type { LocalizedMessage } from '#i18n/message.ts';
import { faultsMessages } from '#i18n/messages/faults.en.ts';

/** Values of `process.platform`. */
export type FaultPlatform = 'linux' | 'darwin' | 'win32';

export interface FaultMetadata {
  readonly code: `F${number}`;
  /** `control` covers clock, configuration and membership; `store` covers applying entries and client load. */
  readonly layer: 'process' | 'links' | 'disk' | 'control' | 'store';
  readonly what: LocalizedMessage;
  readonly undo: LocalizedMessage;
  /** A real incident of this kind, or a tool that injects the same fault. */
  readonly anchor: string;
  readonly systems: readonly FaultPlatform[];
  /**
   * - `process`: ends when the affected process exits.
   * - `condition`: survives restarts until it is healed.
   * - `deed`: a one-time action that healing reverts.
   */
  readonly lasts: 'process' | 'condition' | 'deed';
  /** The `component.repair` category that clears this fault, if any. */
  readonly site: ComponentRepair['component'] | null;
}

const allSystems: readonly FaultPlatform[] = ['linux', 'darwin', 'win32'];
/** SIGSTOP does not exist on Windows. */
const posix: readonly FaultPlatform[] = ['linux', 'darwin'];

export const faultCatalogue: Readonly<Record<FaultKind, FaultMetadata>> = {
  kill: {
    code: 'F01',
    layer: 'process',
    lasts: 'deed',
    site: null,
    systems: allSystems,
    what: faultsMessages.describeKill,
    undo: faultsMessages.undoByStarting,
    anchor: 'etcd, KillFailpoint',
  },
  stop: {
    code: 'F02',
    layer: 'process',
    lasts: 'deed',
    site: null,
    systems: allSystems,
    what: faultsMessages.describeStop,
    undo: faultsMessages.undoByStarting,
    anchor: 'Pumba, stop',
  },
  pause: {
    code: 'F03',
    layer: 'process',
    lasts: 'deed',
    site: null,
    systems: posix,
    what: faultsMessages.describePause,
    undo: faultsMessages.undoPause,
    anchor: 'Jepsen, pause',
  },
  starve: {
    code: 'F04',
    layer: 'process',
    lasts: 'process',
    site: null,
    systems: allSystems,
    what: faultsMessages.describeStarve,
    undo: faultsMessages.undoStarve,
    anchor: 'Chaos Mesh, StressChaos',
  },
  crashAt: {
    code: 'F05',
    layer: 'process',
    lasts: 'process',
    site: null,
    systems: allSystems,
    what: faultsMessages.describeCrashAt,
    undo: faultsMessages.undoCrashAt,
    anchor: 'etcd, gofail',
  },
  partition: {
    code: 'F06',
    layer: 'links',
    lasts: 'condition',
    site: 'links',
    systems: allSystems,
    what: faultsMessages.describePartition,
    undo: faultsMessages.undoLinkFault,
    anchor: 'etcd, BlackholePeerNetwork',
  },
  oneWayPartition: {
    code: 'F07',
    layer: 'links',
    lasts: 'condition',
    site: 'links',
    systems: allSystems,
    what: faultsMessages.describeOneWayPartition,
    undo: faultsMessages.undoLinkFault,
    anchor: "simplex partitions, OSDI'18",
  },
  partialPartition: {
    code: 'F08',
    layer: 'links',
    lasts: 'condition',
    site: 'links',
    systems: allSystems,
    what: faultsMessages.describePartialPartition,
    undo: faultsMessages.undoLinkFault,
    anchor: 'Cloudflare, 2020-11-02',
  },
  delayLinks: {
    code: 'F09',
    layer: 'links',
    lasts: 'condition',
    site: 'links',
    systems: allSystems,
    what: faultsMessages.describeDelayLinks,
    undo: faultsMessages.undoDelayLinks,
    anchor: 'toxiproxy, latency',
  },
  unreliableLinks: {
    code: 'F10',
    layer: 'links',
    lasts: 'condition',
    site: 'links',
    systems: allSystems,
    what: faultsMessages.describeUnreliableLinks,
    undo: faultsMessages.undoLinkFault,
    anchor: 'netem',
  },
  throttleLinks: {
    code: 'F11',
    layer: 'links',
    lasts: 'condition',
    site: 'links',
    systems: allSystems,
    what: faultsMessages.describeThrottleLinks,
    undo: faultsMessages.undoThrottleLinks,
    anchor: 'toxiproxy, bandwidth',
  },
  breakConnections: {
    code: 'F12',
    layer: 'links',
    lasts: 'condition',
    site: 'links',
    systems: allSystems,
    what: faultsMessages.describeBreakConnections,
    undo: faultsMessages.undoLinkFault,
    anchor: 'toxiproxy, reset_peer',
  },
  clientLinks: {
    code: 'F13',
    layer: 'links',
    lasts: 'condition',
    site: 'clientLinks',
    systems: allSystems,
    what: faultsMessages.describeClientLinks,
    undo: faultsMessages.undoClientLinks,
    anchor: 'KAFKA-14845',
  },
  slowDisk: {
    code: 'F14',
    layer: 'disk',
    lasts: 'condition',
    site: 'disk',
    systems: allSystems,
    what: faultsMessages.describeSlowDisk,
    undo: faultsMessages.undoSlowDisk,
    anchor: 'Chaos Mesh, IOChaos',
  },
  writeErrors: {
    code: 'F15',
    layer: 'disk',
    lasts: 'condition',
    site: 'disk',
    systems: allSystems,
    what: faultsMessages.describeWriteErrors,
    undo: faultsMessages.undoWriteErrors,
    anchor: 'ZOOKEEPER-3701',
  },
  tornWrite: {
    code: 'F16',
    layer: 'disk',
    lasts: 'deed',
    site: null,
    systems: allSystems,
    what: faultsMessages.describeTornWrite,
    undo: faultsMessages.undoFileFault,
    anchor: 'ZOOKEEPER-2332',
  },
  flipBits: {
    code: 'F17',
    layer: 'disk',
    lasts: 'deed',
    site: null,
    systems: allSystems,
    what: faultsMessages.describeFlipBits,
    undo: faultsMessages.undoFileFault,
    anchor: 'Jepsen, bitflip',
  },
  ignoreFsync: {
    code: 'F18',
    layer: 'disk',
    lasts: 'condition',
    site: 'disk',
    systems: allSystems,
    what: faultsMessages.describeIgnoreFsync,
    undo: faultsMessages.undoIgnoreFsync,
    anchor: 'lazyfs, etcd #14140',
  },
  deleteFiles: {
    code: 'F19',
    layer: 'disk',
    lasts: 'deed',
    site: null,
    systems: allSystems,
    what: faultsMessages.describeDeleteFiles,
    undo: faultsMessages.undoFileFault,
    anchor: 'TigerBeetle VOPR, reformat',
  },
  skewClock: {
    code: 'F20',
    layer: 'control',
    lasts: 'condition',
    site: 'clock',
    systems: allSystems,
    what: faultsMessages.describeSkewClock,
    undo: faultsMessages.undoSkewClock,
    anchor: 'ZOOKEEPER-1366',
  },
  misconfigure: {
    code: 'F21',
    layer: 'control',
    lasts: 'condition',
    site: 'configuration',
    systems: allSystems,
    what: faultsMessages.describeMisconfigure,
    undo: faultsMessages.undoMisconfigure,
    anchor: 'etcd, learner design',
  },
  addInvalidMember: {
    code: 'F22',
    layer: 'control',
    lasts: 'deed',
    site: 'configuration',
    systems: allSystems,
    what: faultsMessages.describeAddInvalidMember,
    undo: faultsMessages.undoAddInvalidMember,
    anchor: 'etcd #3477',
  },
  startRemovedMember: {
    code: 'F23',
    layer: 'control',
    lasts: 'deed',
    site: 'removedMembers',
    systems: allSystems,
    what: faultsMessages.describeStartRemovedMember,
    undo: faultsMessages.undoStartRemovedMember,
    anchor: 'etcd, zombie members',
  },
  disruptApply: {
    code: 'F24',
    layer: 'store',
    lasts: 'process',
    site: null,
    systems: allSystems,
    what: faultsMessages.describeDisruptApply,
    undo: faultsMessages.undoDisruptApply,
    anchor: 'etcd #13766',
  },
  load: {
    code: 'F25',
    layer: 'store',
    lasts: 'deed',
    site: 'load',
    systems: allSystems,
    what: faultsMessages.describeLoad,
    undo: faultsMessages.undoLoad,
    anchor: 'Roblox, 2021-10-28',
  },
  client: {
    code: 'F26',
    layer: 'links',
    lasts: 'condition',
    site: 'clientLinks',
    systems: allSystems,
    what: faultsMessages.describeClient,
    undo: faultsMessages.undoClientLinks,
    anchor: 'Curator, KillSession',
  },
};

export function isFaultSupported(kind: FaultKind, platform: string): boolean {
  return faultCatalogue[kind].systems.some((system) => system === platform);
}
