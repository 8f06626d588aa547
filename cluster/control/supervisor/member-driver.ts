/** The interface between the supervisor and an engine. `api/engine/engine-capabilities.ts` declares what each can do. */

import type { Outcome } from '#api/errors.ts';
import type { MemberFaults } from '#api/faults/definition/member-faults.ts';
import type { MisplacedDirectory } from '#api/findings/health.ts';
import type { Result } from '#base/result.ts';
import type { FatalReason } from '#engine/member/protocol/member-messages.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';
import type { MemberFolders } from './data-folder.ts';
import type { StartError } from './failures.ts';
import type { ProcessListener, SpawnedProcess } from './spawn-port.ts';

export interface MemberLauncher {
  /** The time that a member has to respond to a request. */
  readonly requestTimeoutMs: number;
  /** The process, or the driver on its behalf, speaks the protocol in `member/protocol`. */
  launch(
    member: { readonly id: number; readonly folders: MemberFolders },
    listener: ProcessListener,
  ): Promise<Result<SpawnedProcess, string>>;
}

export interface MemberDriver extends MemberLauncher {
  /** The release of the server software; null for an embedded engine. */
  readonly version: string | null;
  foldersOf(id: number): MemberFolders;
  /** Null if the member may start. `mayCreate` permits it to create its data directory. */
  startRefusal(id: number, mayCreate: boolean): FatalReason | null;
  isDirectoryMissing(id: number): boolean;
  /** Null unless a missing directory is explained by a wrong path in the member's configuration. */
  misplacedDirectory?(id: number): MisplacedDirectory | null;
  /** Applies the faults that take effect outside the members' processes. */
  setFaults?(faultsOf: (id: number) => MemberFaults): Outcome<null>;
  /** Notifies repeatedly while a process that the operator started is waiting for `launch` to adopt it. */
  onExternalStart?(listener: (id: number) => void): void;
  /** Reports the clients' traffic, if the members do not report it themselves. */
  onTraffic?(listener: (report: TrafficReport) => void): void;
  /** Creates the directories of a new ensemble record, if the members do not create them. */
  createDirectories?(): Result<null, StartError>;
  /** Called after all members have stopped. */
  close?(): Promise<void>;
}
