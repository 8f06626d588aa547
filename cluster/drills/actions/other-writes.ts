/**
 * Decides which differences in the tree are the work of clients other than the player. A write that follows the
 * fault's own is a repair with another tool, so its result is still judged.
 */
import type { OtherWrite } from '#api/workload/workload.ts';
import { isWithin } from '#base/path.ts';

export interface Write {
  readonly path: string;
  /** `unknown` is a client that may be the player. */
  readonly by: 'fault' | 'player' | 'other' | 'unknown';
  readonly session: string | null;
}

interface PathState {
  /** Who has written it last. A `repairer` is another client whose writes have directly followed the fault's. */
  readonly last: Exclude<Write['by'], 'unknown'> | 'repairer';
  readonly session: string | null;
  /** Another client was writing it when the fault changed it, so it has no single right value. */
  readonly wasInUse: boolean;
  readonly order: number;
}

/** Further paths are judged like those of the player. */
const pathsMax = 500_000;

export class OtherWrites {
  readonly #paths = new Map<string, PathState>();
  /** By path, the first session of another client that has written it, other than for a repair. */
  readonly #firstSessions = new Map<string, string>();
  readonly #repaired = new Set<string>();
  #count = 0;

  /**
   * Records a write. Call it in the order of the log. The write of an unknown client is attributed to the player, unless
   * another client has already written the same znode.
   */
  add({ path, by: writer, session }: Write): void {
    const by = writer !== 'unknown' ? writer : this.#firstSessions.has(path) ? 'other' : 'player';
    const before = this.#paths.get(path);
    if (before === undefined && this.#paths.size === pathsMax) return;
    const wasInUse = (before?.wasInUse ?? false) || (by === 'fault' && before?.last === 'other');
    const isRepair =
      by === 'other' &&
      !wasInUse &&
      (before?.last === 'fault' || (before?.last === 'repairer' && before.session === session));
    this.#paths.set(path, { last: isRepair ? 'repairer' : by, session, wasInUse, order: ++this.#count });
    if (isRepair) this.#repaired.add(path);
    else if (by === 'other' && session !== null) this.#share(path, session);
  }

  /** Records an acknowledged write of another client. After a rollback, the transaction log may not contain it. */
  addAcknowledged({ path, session }: OtherWrite): void {
    if (!this.#repaired.has(path)) this.#share(path, session);
  }

  #share(path: string, session: string): void {
    if (!this.#firstSessions.has(path)) this.#firstSessions.set(path, session);
  }

  /** The znodes of a subtree that another client has written at any time, other than for a repair. */
  within(root: string): readonly OtherWrite[] {
    return [...this.#firstSessions].flatMap(([path, session]) =>
      isWithin(path, root) ? { path, session } : [],
    );
  }

  /** Whether another client accounts for the state of a znode. One that the fault has deleted must still come back. */
  explains(path: string, { isMissing }: { readonly isMissing: boolean }): boolean {
    const state = this.#paths.get(path);
    return state?.last === 'other' || (state?.wasInUse === true && state.last !== 'fault' && !isMissing);
  }

  /** Whether another client has made the latest write to a subtree. */
  hasWrittenLast(root: string): boolean {
    let latest: PathState | undefined;
    for (const [path, state] of this.#paths)
      if (state.order > (latest?.order ?? 0) && isWithin(path, root)) latest = state;
    return latest?.last === 'other' || latest?.last === 'repairer';
  }
}
