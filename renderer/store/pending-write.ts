/** A write that is waiting for the operator's confirmation. */
import type { CommandName } from '../../cluster/api/commands.ts';

export interface PendingWrite {
  readonly command: CommandName;
  /** The first path, if the write affects several. */
  readonly path: string;
}
