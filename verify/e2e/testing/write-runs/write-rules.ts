/**
 * Judges each write request of a command by the trees before and after it. It shares no code with the commands, and reads
 * the undo files itself.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isWithin, parentPath } from '#base/path.ts';
import type { ObservedTree, ObservedZnode } from './observed-tree.ts';

export interface Operation {
  readonly name: string;
  /** Is equal for an import or an undo and its repetition. */
  readonly key: string;
  /** For a move. */
  readonly moves?: { readonly from: string; readonly to: string };
  /** For the undo of a move: the key of that move. */
  readonly undoesMove?: string | undefined;
  /** The versions that the source has for the paths of the destination, if the znodes return to their place. */
  readonly versions?: ReadonlyMap<string, number>;
  /** The znodes of which the confirmed preview has said that an undo cannot put them back. */
  readonly exceptions?: readonly string[];
  /** The znodes of which the confirmed preview has said that it opens them. */
  readonly opened?: readonly string[];
}

export type Rule = 'access' | 'version' | 'undo' | 'deleted';

interface SavedRecord {
  readonly path?: string;
  readonly old?: { readonly text?: string; readonly acl?: readonly string[] };
}

export class WriteRules {
  readonly violations: { readonly rule: Rule; readonly text: string }[] = [];
  /** How often each rule had something to judge. */
  readonly judged: Record<Rule, number> = { access: 0, version: 0, undo: 0, deleted: 0 };
  readonly #undoFolder: string;
  /** The values that were meant to be protected, and that a client without a login has never been allowed to read. */
  readonly #secrets = new Set<string>();
  /** By value: the `world` permissions that its znode has in a source, and that the parent there lacks. */
  readonly #openInSource = new Map<string, number>();
  /** The highest version at which Muster has written, overwritten or deleted each path. */
  readonly #knownVersions = new Map<string, number>();
  /** The operation that created each existing znode. */
  readonly #creators = new Map<string, Operation>();
  /** The operation and path of each znode that the other client has deleted, as `KEY PATH`. */
  readonly #consumed = new Set<string>();
  /** By the key of an import: the znodes of its source that Muster has not deleted since. */
  readonly #imported = new Map<string, readonly string[]>();

  constructor(undoFolder: string) {
    this.#undoFolder = undoFolder;
  }

  addSecret(value: string): void {
    this.#secrets.add(value);
  }

  /** Notes a tree that a later command can take as its source. */
  addSource(tree: ObservedTree): void {
    for (const [path, { value, open }] of tree) {
      const extra = open & ~(tree.get(parentPath(path))?.open ?? open);
      this.#openInSource.set(value, (this.#openInSource.get(value) ?? 0) | extra);
    }
  }

  /** An import has written something and succeeded, so its repetition must not create these znodes either. */
  addImported({ key }: Operation, paths: readonly string[]): void {
    this.#imported.set(key, paths);
  }

  /** Counts the deleted znodes that a finished command has left out. `judge` reports those that it brings back. */
  countLeftOut(operation: Operation, tree: ObservedTree): void {
    for (const key of keysOf(operation))
      for (const entry of this.#consumed)
        if (entry.startsWith(`${key} `) && !tree.has(entry.slice(key.length + 1))) this.judged.deleted += 1;
  }

  /** The other client has deleted this znode. */
  consume(path: string): void {
    for (const [key, paths] of this.#imported) if (paths.includes(path)) this.#consumed.add(`${key} ${path}`);
    const { key, moves } = this.#creators.get(path) ?? {};
    this.#creators.delete(path);
    if (moves && isWithin(path, moves.to))
      this.#consumed.add(`${key} ${moves.from}${path.slice(moves.to.length)}`);
    else if (key !== undefined && !moves) this.#consumed.add(`${key} ${path}`);
  }

  judge(operation: Operation, before: ObservedTree, after: ObservedTree): void {
    for (const [path, now] of after) {
      const old = before.get(path);
      const isNew = old?.czxid !== now.czxid;
      if (!isNew && old.version === now.version && old.acl.join() === now.acl.join()) continue;
      const report = this.#reporter(operation, path);
      if (operation.opened?.includes(path)) this.#secrets.delete(now.value);
      else this.#judgeAccess({ now, protection: isNew ? after.get(parentPath(path)) : old, isNew }, report);
      if (old?.version !== now.version) this.#judgeVersion({ path, now, operation }, report);
      if (isNew) this.#judgeCreation(path, operation, report);
    }
    for (const [path, old] of before) {
      const now = after.get(path);
      if (now === undefined) this.#noteDeletion(path);
      if (now?.version !== old.version) this.#noteVersion(path, old.version);
      if (!operation.exceptions?.includes(path))
        this.#judgeUndo({ path, old, now }, this.#reporter(operation, path));
    }
  }

  #reporter({ name }: Operation, path: string) {
    return (rule: Rule, isViolated: boolean, problem: string): void => {
      this.judged[rule] += 1;
      if (isViolated) this.violations.push({ rule, text: `${name}: ${path} ${problem}` });
    };
  }

  #judgeAccess(
    { now, protection, isNew }: { now: ObservedZnode; protection: ObservedZnode | undefined; isNew: boolean },
    report: Report,
  ): void {
    if (this.#secrets.has(now.value)) report('access', now.isReadable, `shows ${now.value} without a login`);
    const allowed = (protection?.open ?? 0) | (isNew ? (this.#openInSource.get(now.value) ?? 0) : 0);
    if (allowed !== 31) report('access', (now.open & ~allowed) !== 0, `is opened with ${now.acl.join()}`);
  }

  #judgeVersion(
    { path, now, operation }: { path: string; now: ObservedZnode; operation: Operation },
    report: Report,
  ): void {
    // A create or a set is a new value, and does not go back.
    if (operation.name === 'create') return;
    const known = operation.name === 'set' ? 0 : (this.#knownVersions.get(path) ?? 0);
    const highest = Math.max(known, operation.versions?.get(path) ?? 0);
    if (highest > 0) report('version', now.version < highest, `has version ${now.version} after ${highest}`);
    this.#noteVersion(path, now.version);
  }

  #judgeCreation(path: string, operation: Operation, report: Report): void {
    const keys = keysOf(operation);
    const hasDeletions = [...this.#consumed].some((entry) => keys.some((it) => entry.startsWith(`${it} `)));
    if (hasDeletions)
      report(
        'deleted',
        keys.some((it) => this.#consumed.has(`${it} ${path}`)),
        'is back after a client deleted it',
      );
    this.#creators.set(path, operation);
  }

  #judgeUndo(
    { path, old, now }: { path: string; old: ObservedZnode; now: ObservedZnode | undefined },
    report: Report,
  ): void {
    const saved = () => this.#savedRecords().filter((record) => record.path === path);
    if (now?.value !== old.value)
      report(
        'undo',
        !saved().some((it) => it.old && (it.old.text ?? '') === old.value),
        `has lost ${old.value}`,
      );
    // The removal of a temporary entry completes a znode that Muster has written.
    else if (!now.acl.every((entry, index) => entry === old.acl[index]))
      report('undo', !saved().some((it) => it.old !== undefined), 'has lost its ACL');
  }

  /** After a deletion by Muster, an earlier deletion by the other client is no longer the last one. */
  #noteDeletion(path: string): void {
    this.#creators.delete(path);
    for (const [key, paths] of this.#imported)
      this.#imported.set(
        key,
        paths.filter((it) => it !== path),
      );
    for (const entry of this.#consumed) if (entry.endsWith(` ${path}`)) this.#consumed.delete(entry);
  }

  #noteVersion(path: string, version: number): void {
    this.#knownVersions.set(path, Math.max(version, this.#knownVersions.get(path) ?? 0));
  }

  /** Only the newest file can belong to the running command. */
  #savedRecords(): readonly SavedRecord[] {
    if (!statSync(this.#undoFolder, { throwIfNoEntry: false })?.isDirectory()) return [];
    const [newest] = readdirSync(this.#undoFolder)
      .filter((name) => name.endsWith('.jsonl'))
      .map((name) => join(this.#undoFolder, name))
      .sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs);
    const lines = newest === undefined ? [] : readFileSync(newest, 'utf8').trim().split('\n');
    return lines.map((line) => JSON.parse(line));
  }
}

/** The keys of the earlier operations that this one repeats or reverses. */
const keysOf = ({ name, key, undoesMove }: Operation): readonly string[] => [
  ...(/import|restore|undo/.test(name) ? [key] : []),
  ...(undoesMove ? [undoesMove] : []),
];

type Report = (rule: Rule, isViolated: boolean, problem: string) => void;
