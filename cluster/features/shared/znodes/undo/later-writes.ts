/** Finds out from the newer undo files which later changes were Muster's own. */
import type { TreeWarning } from '#api/tree/tree-warnings.ts';
import { isWithin } from '#base/path.ts';
import type { Stat } from '#engine/store/records.ts';
import { describeFile, filesWarning } from '#features/shared/znodes/undo/files/undo-space.ts';
import { findDeletedByClients } from './deleted-by-clients.ts';
import { type FoundFile, findFiles, type UndoTarget } from './list-files.ts';
import { readUnlessDamaged, wroteAcl, wroteValue } from './saved-write.ts';
import type { UndoState } from './select-znodes.ts';

const writesNamedMax = 5;
const wrote = { value: wroteValue, acl: wroteAcl };
const parts = ['value', 'acl'] as const;

/** Reads the undo files of the writes that followed the undone one. Its methods throw system errors. */
export class LaterWrites {
  readonly #target: UndoTarget;
  readonly #undone: FoundFile;
  #files: readonly FoundFile[] | null = null;

  constructor(target: UndoTarget, undone: FoundFile) {
    this.#target = target;
    this.#undone = undone;
  }

  /** The undo of a later write raises the versions of a znode, which must not count as another client's change. */
  async findOtherChanges({
    saved,
    current,
  }: Pick<UndoState, 'saved' | 'current'>): Promise<UndoState['setByOthers']> {
    const unexplained = { value: new Map<string, Stat>(), acl: new Map<string, Stat>() };
    for (const [path, { stat }] of current)
      for (const part of parts)
        if (stat !== null && saved.znodes.get(path)?.[part] && !wrote[part](saved, path, stat))
          unexplained[part].set(path, stat);
    const isExplained = () => parts.every((part) => unexplained[part].size === 0);
    for (const { file, header, isSingle } of isExplained() ? [] : await this.#list()) {
      const isUnrelated = isSingle && !parts.some((part) => unexplained[part].has(header.path));
      if (isExplained() || isUnrelated || header.operation === 'delete') continue;
      const later = await readUnlessDamaged(file);
      // A damaged file explains no change, so the undo keeps those znodes and reports them.
      if (later === null) continue;
      for (const path of later.znodes.keys())
        for (const part of parts) {
          const stat = unexplained[part].get(path);
          if (stat !== undefined && wrote[part](later, path, stat)) unexplained[part].delete(path);
        }
    }
    return { value: new Set(unexplained.value.keys()), acl: new Set(unexplained.acl.keys()) };
  }

  /** Names the newest writes to these paths that have not been undone. */
  async warnAbout(paths: readonly string[]): Promise<readonly TreeWarning[]> {
    const files = paths.length === 0 ? [] : await this.#list();
    const undone = new Set(files.map(({ header }) => header.undoes));
    const overlaps = (root: string | undefined) =>
      root !== undefined && paths.some((path) => isWithin(path, root) || isWithin(root, path));
    const related = files.filter(
      ({ id, header: { operation, path, from } }) =>
        operation !== 'undo' && !undone.has(id) && [path, from].some(overlaps),
    );
    return filesWarning('undoNewerWrites', related.slice(0, writesNamedMax).map(describeFile));
  }

  /** Finds the deleted znodes that a later write has put back with the same value, and that a client then deleted. */
  async findDeletedAgain({
    saved,
    current,
  }: Pick<UndoState, 'saved' | 'current'>): Promise<ReadonlySet<string>> {
    const isMissing = (path: string) => saved.znodes.get(path)?.change === 'deleted' && !current.has(path);
    if (![...saved.znodes.keys()].some(isMissing)) return new Set();
    const files = await this.#list();
    const { deleted } = await findDeletedByClients({
      files: files.filter(({ header, isSingle }) =>
        isSingle ? isMissing(header.path) : header.operation !== 'acl',
      ),
      isMissing,
      request: this.#target.request,
      isSameZnode: (path, { value }) => value?.digest === saved.znodes.get(path)?.old?.digest,
      existing(path) {
        const { stat, digest = '' } = current.get(path) ?? {};
        return stat ? { czxid: stat.czxid, digest } : undefined;
      },
    });
    return deleted;
  }

  /** The folder can have thousands of files, so it is listed once. */
  async #list(): Promise<readonly FoundFile[]> {
    this.#files ??= (await findFiles(this.#target)).files.filter(
      ({ id, header, match }) =>
        id !== this.#undone.id && match !== 'other' && header.zxid >= this.#undone.header.zxid,
    );
    return this.#files;
  }
}
