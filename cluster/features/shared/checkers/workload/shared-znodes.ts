/**
 * Finds the workload's znodes that another client has written too. The workload's history lacks those writes, so it
 * cannot tell the right value of such a znode.
 */
import type { OtherWrite, WorkloadVerdict } from '#api/workload/workload.ts';
import { parentPath, stripSequenceNumber } from '#base/path.ts';
import type { Operation } from '../history-operations.ts';
import type { Note } from './records.ts';

export class SharedZnodes {
  /** By the key of the history, which has no sequence number. */
  readonly #writes = new Map<string, OtherWrite>();
  readonly #parents = new Set<string>();

  constructor(writes: readonly OtherWrite[]) {
    for (const write of writes) {
      this.#writes.set(stripSequenceNumber(write.path), write);
      this.#parents.add(parentPath(write.path));
    }
  }

  /** Includes the parent of another client's znode, which the workload can no longer delete. */
  has(path: string | null | undefined): boolean {
    return (
      typeof path === 'string' && (this.#writes.has(stripSequenceNumber(path)) || this.#parents.has(path))
    );
  }

  /** Whether another client can have changed the fencing token or the total of a note. */
  affects({ observed }: Note): boolean {
    return (
      (observed.f === 'fenced' && this.has(observed.key)) ||
      (observed.f === 'audited' && this.has(observed.folder))
    );
  }

  /** Counts the shared znodes that the operations accessed. Returns undefined if there are none. */
  summarize(operations: readonly Operation[]): WorkloadVerdict['changedByOthers'] {
    const keys = new Set(operations.flatMap(({ key }) => (key !== null && this.has(key) ? key : [])));
    if (keys.size === 0) return undefined;
    const first = [...this.#writes].find(([key, { path }]) => keys.has(key) || keys.has(parentPath(path)));
    return first && { ...first[1], count: keys.size };
  }
}
