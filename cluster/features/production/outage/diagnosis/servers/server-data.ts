/** What one server's data files hold, compared with those of the others. */
import type { EvidenceLine } from '#api/outage/outage-diagnosis.ts';
import type { ServerDirectory } from '#api/recovery/recovery.ts';
import type { DataState } from '#zookeeper-files/input/data-state.ts';
import type { CopyBranch, DataFiles } from '../../repair-plan/situation.ts';

export interface ServerData extends DataFiles {
  readonly kind: 'data';
  /** `file` and `label` are those of another file of the same server. */
  readonly file: string;
  readonly label: string;
  readonly evidence: EvidenceLine;
  readonly state: DataState;
  readonly branches: CopyBranch[];
  /** The zxid of the copy's newest valid snapshot. */
  readonly snapshotZxid: number | null;
  /** The size of the tree that its files give. */
  readonly znodes: number;
  readonly sizes: ServerDirectory['sizes'];
  /** ZooKeeper's digest of that tree, which leaves out `/zookeeper/config`. */
  readonly digest: string | null;
  /** ZooKeeper loads the correct tree up to `lastZxid`, once `invalidFiles` are gone and `epochs` are written. */
  readonly isLoadable: boolean;
  /** The files of all servers together give the tree at its last transaction. */
  readonly isRecoverable: boolean;
  /**
   * The copy has every log and no snapshot, as release 3.4 can leave it. Later releases need `snapshot.trust.empty`.
   */
  readonly predatesSnapshots: boolean;
  /** Why ZooKeeper would load an incorrect tree without an error. */
  readonly wrongTree: { readonly isGap: boolean; readonly text: string } | null;
  /** A valid record that exceeds the default `jute.maxbuffer`. */
  readonly oversized: { readonly file: string; readonly bytes: number } | null;
}
