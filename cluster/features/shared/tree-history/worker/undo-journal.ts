/**
 * Records the writes to a tree, so that they can be undone and redone. Each step holds the state that the tree does
 * not have at present, and applying it swaps the two.
 */
import type { ChangeKind } from '#api/tree/tree-history.ts';
import { assert } from '#base/assert.ts';
import type { Zxid } from '#base/ids.ts';
import { isWithin, quotaPath } from '#base/path.ts';
import { isSession } from '#engine/store/owner.ts';
import type { Acl } from '#engine/store/records.ts';
import type { Tree, TreeObserver } from '#engine/store/tree.ts';
import type { Znode } from '#engine/store/znode.ts';
import type { LoadedZnode } from '#engine/store/znode-fields.ts';
import { copyOf } from '#zookeeper-files/format/imported-tree.ts';
import { type Change, countLeading } from './change-index.ts';

type Step =
  | { readonly kind: 'presence'; readonly path: string; readonly znode: LoadedZnode | null }
  | {
      readonly kind: 'data';
      readonly path: string;
      readonly data: Uint8Array | null;
      readonly version: number;
      readonly zxid: Zxid;
      readonly timeMs: number;
    }
  | { readonly kind: 'acl'; readonly path: string; readonly acl: readonly Acl[]; readonly aversion: number }
  | {
      readonly kind: 'children';
      readonly path: string;
      readonly childrenCreated: number;
      readonly pzxid: Zxid;
    }
  | { readonly kind: 'tree'; readonly tree: Tree };

const noBytes = new Uint8Array(0);
const bytesPerStep = 200;

export class UndoJournal implements TreeObserver {
  tree: Tree;
  /** An estimate of the memory that the steps take. */
  sizeBytes = 0;
  readonly #isReversible: boolean;
  readonly #steps: Step[] = [];
  /** The zxid of each step of a finished transaction. */
  readonly #zxids: number[] = [];
  /** The number of steps that the tree includes. */
  #position = 0;
  #changes: Change[] = [];

  constructor(tree: Tree, { isReversible }: { readonly isReversible: boolean }) {
    this.#isReversible = isReversible;
    this.tree = tree;
  }

  /** The number of steps between the present state and a moment. */
  distanceTo(zxid: number): number {
    return Math.abs(
      countLeading(this.#zxids.length, (step) => (this.#zxids[step] as number) <= zxid) - this.#position,
    );
  }

  moveTo(zxid: number): void {
    this.tree.observer = null;
    const zxids = this.#zxids;
    while (this.#position > 0 && (zxids[this.#position - 1] as number) > zxid) this.#swap(--this.#position);
    while (this.#position < zxids.length && (zxids[this.#position] as number) <= zxid)
      this.#swap(this.#position++);
  }

  /** Goes to the last state, and records the writes until the next move. */
  record(): void {
    this.moveTo(Number.POSITIVE_INFINITY);
    this.tree.observer = this;
  }

  /** Ends a transaction, after which the state is in `tree`. Returns the changes that clients can see. */
  commit(zxid: number, tree: Tree): readonly Change[] {
    if (tree !== this.tree) {
      this.#steps.push({ kind: 'tree', tree: this.tree });
      this.tree.observer = null;
      this.tree = tree;
      tree.observer = this;
    }
    if (!this.#isReversible) this.#steps.length = 0;
    for (; this.#position < this.#steps.length; this.#position += 1) {
      this.#zxids.push(zxid);
      this.sizeBytes += bytesPerStep;
    }
    const changes = this.#changes;
    if (changes.length > 0) this.#changes = [];
    return changes;
  }

  created(znode: Znode): void {
    const { path } = znode;
    this.#steps.push({ kind: 'presence', path, znode: null });
    this.#note('created', znode, { path, before: null, after: znode.data ?? noBytes });
  }

  removing(znode: Znode): void {
    const copy = copyOf(znode);
    const { path } = copy;
    this.#steps.push({ kind: 'presence', path, znode: copy });
    this.#note('deleted', znode, { path, before: copy.data ?? noBytes, after: null });
  }

  settingData(znode: Znode, { data, version }: Parameters<TreeObserver['settingData']>[1]): void {
    const step = dataStep(znode.path, znode);
    const { path } = step;
    this.#steps.push(step);
    // The servers count the usage of a quota with every write.
    if (!isWithin(path, quotaPath) || !path.endsWith('/zookeeper_stats'))
      this.#note('data', znode, { path, before: step.data ?? noBytes, after: data ?? noBytes }, version);
  }

  settingAcl(znode: Znode): void {
    const { path } = znode;
    const data = znode.data ?? noBytes;
    this.#steps.push(aclStep(path, znode));
    this.#note('acl', znode, { path, before: data, after: data });
  }

  settingChildStats(znode: Znode): void {
    this.#steps.push(childrenStep(znode.path, znode));
  }

  rolledBack(): void {
    this.#steps.length = this.#position;
    this.#changes = [];
  }

  #note(
    kind: ChangeKind,
    znode: Znode,
    { path, before, after }: Pick<Change, 'path' | 'before' | 'after'>,
    version = znode.version,
  ): void {
    this.sizeBytes += Math.max(before?.length ?? 0, after?.length ?? 0);
    this.#changes.push({ kind, path, before, after, version, isEphemeral: isSession(znode.owner) });
  }

  #swap(position: number): void {
    this.#steps[position] = this.#apply(this.#steps[position] as Step);
  }

  /** Returns the step that reverses it. */
  #apply(step: Step): Step {
    const { tree } = this;
    if (step.kind === 'tree') {
      this.tree = step.tree;
      return { kind: 'tree', tree };
    }
    const { path } = step;
    if (step.kind === 'presence' && step.znode !== null) {
      const loaded = tree.load({ ...step.znode, acl: tree.internAcl(step.znode.acl.acl) });
      assert(loaded !== null, 'a recorded znode does not fit into the tree', { path });
      return { kind: 'presence', path, znode: null };
    }
    const znode = tree.get(path);
    assert(znode !== undefined, 'a recorded znode is missing', { path });
    const reverse = saved[step.kind](path, znode);
    if (step.kind === 'presence') tree.remove(znode, znode.parent?.pzxid ?? znode.pzxid);
    else if (step.kind === 'data') tree.setData(znode, step, step);
    else if (step.kind === 'acl') tree.setAcl(znode, step);
    else tree.setChildStats(znode, step);
    return reverse;
  }
}

function dataStep(path: string, { data, version, mzxid, mtimeMs }: Znode) {
  return { kind: 'data', path, data, version, zxid: mzxid, timeMs: mtimeMs } as const;
}

function aclStep(path: string, { acl, aversion }: Znode): Step {
  return { kind: 'acl', path, acl: acl.acl, aversion };
}

function childrenStep(path: string, { childrenCreated, pzxid }: Znode): Step {
  return { kind: 'children', path, childrenCreated, pzxid };
}

const saved = {
  presence: (path: string, znode: Znode): Step => ({ kind: 'presence', path, znode: copyOf(znode) }),
  data: dataStep,
  acl: aclStep,
  children: childrenStep,
};
