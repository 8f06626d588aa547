/** What the record of the clients reads from the supervisor. */

import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { Outcome } from '#api/errors.ts';
import type { FaultRecord } from '#api/faults/faults.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';
import type { SessionSource } from '#control/supervisor/query-member.ts';
import type { StorageReader } from '#features/shared/inspect/storage-reader.ts';
import type { ClientProcesses } from '../client-processes/process-lookup.ts';

export interface ClientSource {
  nowMs(): number;
  /** The clock of the members' records. */
  monotonicMs(): number;
  readonly processes: ClientProcesses;
  view(): EnsembleView;
  readonly query: SessionSource['query'];
  readonly storage: Pick<StorageReader, 'readLog' | 'searchLog' | 'findInLog'>;
  /** Whether each of up to 1,000 znodes exists. On ZooKeeper, this opens a session. */
  exist(paths: readonly string[]): Outcome<readonly boolean[]>;
  activeFaults(): readonly FaultRecord[];
  /** A drill withholds the account, and its servers must not receive the requests that confirm it. */
  readonly isDrill: boolean;
  event(event: NewEvent): void;
  /** Runs a task in the background, and reports an exception as a defect. */
  run(task: () => Promise<void>): void;
}
