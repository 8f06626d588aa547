/** Fake search and bulk jobs on `ScriptedZnodes`. They complete immediately. */
import type { CommandInput, CommandOutput } from '#api/commands.ts';
import type { ApiError } from '#api/errors.ts';
import type { TreeOperationOutcome, TreeOperationView } from '#api/tree/tree-operations.ts';
import { ok, type Result } from '#base/result.ts';
import { decodeBytes, strictUtf8 } from '#renderer/format/bytes.ts';
import { noon } from '#renderer/store/testing/samples.ts';
import { apiFailure, type ScriptedZnodes } from './scripted-znodes.ts';

export class ScriptedTreeJobs {
  readonly #znodes: ScriptedZnodes;
  readonly #views: TreeOperationView[] = [];

  constructor(znodes: ScriptedZnodes) {
    this.#znodes = znodes;
  }

  scan({ paths }: CommandInput<'tree.scan'>): Result<CommandOutput<'tree.scan'>, ApiError> {
    const allPaths = paths.flatMap((path) => this.#znodes.subtreePaths(path));
    return ok({
      zxid: String(2 ** 40),
      subtrees: paths.map((path) => ({
        path,
        dataBytes: 0,
        ephemerals: 0,
        isReserved: false,
        znodes: this.#znodes.subtreePaths(path).length,
      })),
      znodes: allPaths.length,
      dataBytes: 10,
      ephemerals: 0,
      owners: [],
      ownersTotal: 0,
      guarded: 0,
      paths: allPaths,
    });
  }

  search({ text, path }: CommandInput<'tree.search'>): Result<{ id: number }, ApiError> {
    const all = this.#znodes.subtreePaths(path);
    const hits = all.flatMap((candidate) => {
      const read = this.#znodes.get(candidate);
      const value = read.ok ? (strictUtf8(decodeBytes(read.value.data)) ?? '') : '';
      const at = value.indexOf(text);
      const inPath = candidate.includes(text)
        ? { from: candidate.indexOf(text), to: candidate.indexOf(text) + text.length }
        : null;
      if (at === -1 && inPath === null) return [];
      const inValue = { before: value.slice(0, at), found: text, after: value.slice(at + text.length) };
      const hit = {
        path: candidate,
        kind: 'persistent',
        owner: null,
        dataLength: value.length,
        mtimeMs: noon,
      } as const;
      return [{ ...hit, inPath, inValue: inPath === null ? inValue : null }];
    });
    return this.finish(
      { kind: 'search', zxid: String(2 ** 40) },
      { found: hits.length, hits, total: all.length },
    );
  }

  start(work: CommandInput<'tree.begin'>): Result<{ id: number }, ApiError> {
    if (work.kind !== 'delete')
      return apiFailure('unimplemented', `ScriptedServer does not implement ${work.kind}.`);
    const targets = work.paths.flatMap((path) => this.#znodes.subtreePaths(path)).toReversed();
    for (const path of targets) this.#znodes.erase(path);
    const counts = { deleted: targets.length, goneAlready: 0, left: 0, leftListed: [], backup: null };
    const undo = `20260301-140500-${String(this.#views.length).padStart(4, '0')}`;
    return this.finish({ kind: 'delete', ...counts, undo }, { total: targets.length });
  }

  progress({ id, after }: CommandInput<'tree.progress'>): Result<TreeOperationView, ApiError> {
    const view = this.#views[id];
    if (view === undefined) return apiFailure('refused', `Job ${id} does not exist.`);
    return ok({ ...view, hits: view.hits.slice(after) });
  }

  finish(outcome: TreeOperationOutcome, view: Partial<TreeOperationView>): Result<{ id: number }, ApiError> {
    const id = this.#views.length;
    const times = { startedAtMs: noon, endedAtMs: noon } as const;
    const counts = { done: view.total ?? 0, total: 0, found: 0, hits: [] };
    this.#views.push({
      id,
      state: 'done',
      step: 'looking',
      ...times,
      ...counts,
      outcome,
      error: null,
      ...view,
    });
    return ok({ id });
  }
}
