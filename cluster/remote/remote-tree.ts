/** Search and recursive delete for a remote ensemble, using ordinary client requests. */
import type { CommandInput, CommandOutput } from '../api/commands.ts';
import type { ApiError } from '../api/errors.ts';
import {
  type Deletion,
  hitsListedMax,
  type SearchHit,
  type TreeOperationRequest,
} from '../api/tree-operations.ts';
import { remoteMessages } from '../base/i18n/messages/remote.en.ts';
import { isSpecialPath } from '../base/path.ts';
import { fail, ok, type Result } from '../base/result.ts';
import type { RunRequest } from '../ops/znodes/client/request-runner.ts';
import { invalidPattern } from '../ops/znodes/errors.ts';
import { createMatcher, type SearchCandidate, withTimeout } from '../ops/znodes/matcher.ts';
import { type Reporter, TreeTasks } from '../ops/znodes/tree-tasks.ts';
import type { Outcome } from '../server/ports.ts';
import { crawl, type VisitedZnode } from './crawl.ts';
import { unsupportedForRemote } from './failures.ts';

const pathsListedMax = 200;
const skippedListedMax = 200;
const ownersListedMax = 10;

export class RemoteTree {
  readonly operations = new TreeTasks();
  readonly #request: RunRequest;

  constructor(request: RunRequest) {
    this.#request = request;
  }

  async search({ from, path, ...query }: CommandInput<'tree.search'>): Outcome<{ readonly id: number }> {
    if (from.backup !== null) return fail(unsupportedForRemote(remoteMessages.noBackups));
    const includeData = query.text !== '' && query.where !== 'path';
    let match: ReturnType<typeof createMatcher>;
    try {
      match = query.syntax === 'pattern' ? withTimeout(createMatcher(query)) : createMatcher(query);
    } catch (failure) {
      return fail(invalidPattern(query.text, String(failure)));
    }
    const run = async (reporter: Reporter) => {
      reporter.step('looking');
      let found = 0;
      let zxid = 0;
      const visit = (
        znode: VisitedZnode,
        { visited, queued }: { readonly visited: number; readonly queued: number },
      ): void => {
        const hit: SearchHit | null = match(subjectOf(znode));
        zxid = Math.max(zxid, znode.stat.mzxid, znode.stat.pzxid);
        reporter.progress({ done: visited, total: visited + queued });
        if (hit === null) return;
        found += 1;
        reporter.found(found, found <= hitsListedMax ? [hit] : []);
      };
      const crawled = await crawl(this.#request, {
        from: path,
        includeData,
        signal: reporter.signal,
        visit,
      }).catch((failure) => {
        if (failure?.code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw failure;
        return fail(invalidPattern(query.text, remoteMessages.patternTimeout));
      });
      return crawled.ok ? ok({ kind: 'search' as const, zxid: String(zxid) }) : crawled;
    };
    return ok(this.operations.start(run, { requiresPolling: true }));
  }

  async survey(paths: readonly string[]): Outcome<CommandOutput<'tree.survey'>> {
    const latestZxid = await this.#latestZxid(paths[0] ?? '/');
    if (!latestZxid.ok) return latestZxid;
    const owners = new Map<string, number>();
    const subtrees: CommandOutput<'tree.survey'>['subtrees'] = [];
    const listed: string[] = [];
    for (const root of outermost(paths)) {
      const subtree = { path: root, znodes: 0, ephemerals: 0, dataBytes: 0, isReserved: isReserved(root) };
      subtrees.push(subtree);
      if (subtree.isReserved) continue;
      const znodes = await this.#collect(root, new AbortController().signal);
      if (!znodes.ok) return znodes;
      for (const { path, stat } of znodes.value) {
        const owner = ownerOf(stat);
        subtree.znodes += 1;
        subtree.dataBytes += stat.dataLength;
        if (owner !== null) owners.set(owner, (owners.get(owner) ?? 0) + 1);
        subtree.ephemerals += owner === null ? 0 : 1;
        if (listed.length < pathsListedMax) listed.push(path);
      }
    }
    const sum = (field: 'znodes' | 'dataBytes' | 'ephemerals'): number =>
      subtrees.reduce((total, entry) => total + entry[field], 0);
    return ok({
      ...{ zxid: latestZxid.value, subtrees, znodes: sum('znodes'), dataBytes: sum('dataBytes') },
      ...{ ephemerals: sum('ephemerals'), ownersTotal: owners.size, paths: listed },
      // ACL restrictions are only detected during the deletion.
      guarded: 0,
      owners: [...owners]
        .sort(([, entry], [, other]) => other - entry)
        .slice(0, ownersListedMax)
        .map(([session, znodes]) => ({ session, znodes })),
    });
  }

  begin(work: TreeOperationRequest): Result<{ readonly id: number }, ApiError> {
    if (work.kind !== 'delete' || work.withBackup)
      return fail(unsupportedForRemote(remoteMessages.deleteOnly));
    return ok(
      this.operations.start(async (reporter) => {
        const deleted = await this.#delete(work, reporter);
        return deleted.ok ? ok({ kind: 'delete', backup: null, ...deleted.value }) : deleted;
      }),
    );
  }

  /** Deletes children first, with version checks. Znodes written after the survey are preserved. */
  async #delete(
    { paths, seen }: Extract<TreeOperationRequest, { readonly kind: 'delete' }>,
    { signal, step, progress }: Reporter,
  ): Promise<Result<Deletion, ApiError>> {
    const result = { deleted: 0, goneAlready: 0, left: 0, leftListed: [] as Deletion['leftListed'] };
    const skip = (path: string, why: Deletion['leftListed'][number]['why']): void => {
      result.left += 1;
      if (result.leftListed.length < skippedListedMax) result.leftListed.push({ path, why });
    };
    for (const root of outermost(paths).filter((path) => !isReserved(path))) {
      step('looking');
      const znodes = await this.#collect(root, signal);
      if (!znodes.ok) return znodes;
      step('deleting');
      const childrenFirst = znodes.value.toReversed();
      for (const [index, { path, stat }] of childrenFirst.entries()) {
        if (signal.aborted) return ok(result);
        progress({ done: index, total: childrenFirst.length });
        if (stat.mzxid > Number(seen)) {
          skip(path, 'changed');
          continue;
        }
        const deletion = await this.#request(path, (client) =>
          client.delete({ path, version: stat.version }),
        );
        if (deletion.ok) result.deleted += 1;
        else if (deletion.error.code === 'noNode') result.goneAlready += 1;
        else if (deletion.error.code === 'notEmpty') skip(path, 'hasChildren');
        else if (deletion.error.code === 'badVersion') skip(path, 'changed');
        else if (deletion.error.code === 'noAuth') skip(path, 'failed');
        else return deletion;
      }
      progress({ done: childrenFirst.length, total: childrenFirst.length });
    }
    return ok(result);
  }

  async #collect(from: string, signal: AbortSignal): Promise<Result<readonly VisitedZnode[], ApiError>> {
    const znodes: VisitedZnode[] = [];
    const visit = (znode: VisitedZnode): void => {
      znodes.push(znode);
    };
    const crawled = await crawl(this.#request, { from, includeData: false, signal, visit });
    return crawled.ok ? ok(znodes) : crawled;
  }

  /** Returns the server's latest zxid after a `sync`. */
  async #latestZxid(path: string): Promise<Result<string, ApiError>> {
    let zxid = 0;
    const synced = await this.#request(path, async (client) => {
      const response = await client.sync(path);
      if (!response.ok) return response;
      const found = await client.exists(path);
      zxid = found.zxid ?? 0;
      return found;
    });
    return synced.ok ? ok(String(zxid)) : synced;
  }
}

/** Returns the decimal id of the session that owns an ephemeral znode. */
export function ownerOf({ ephemeralOwner, foreignOwner }: VisitedZnode['stat']): string | null {
  return ephemeralOwner === 0 ? null : String(foreignOwner ?? ephemeralOwner);
}

function subjectOf({ path, stat, data }: VisitedZnode): SearchCandidate {
  const owner = ownerOf(stat);
  const kind = owner === null ? 'persistent' : 'ephemeral';
  return { path, kind, owner, data, dataLength: stat.dataLength, mtimeMs: stat.mtimeMs };
}

function isReserved(path: string): boolean {
  return isSpecialPath(path) || path.startsWith('/zookeeper/');
}

/** Drops duplicates and paths that are descendants of another path. */
function outermost(paths: readonly string[]): readonly string[] {
  return [...new Set(paths)].filter(
    (path) => !paths.some((other) => other !== path && path.startsWith(other === '/' ? '/' : `${other}/`)),
  );
}
