/** Search and recursive delete for a remote ensemble, using ordinary client requests. */
import type { CommandInput, CommandOutput } from '../api/commands.ts';
import type { ApiError } from '../api/errors.ts';
import { type Deletion, hitsListedMax, type SearchHit, type TreeWork } from '../api/tree-work.ts';
import { remoteMessages } from '../base/i18n/messages/remote.en.ts';
import { isSpecialPath } from '../base/path.ts';
import { fail, ok, type Result } from '../base/result.ts';
import type { Ask } from '../ops/znodes/client/ask-znodes.ts';
import { matcherOf, type Subject, withTimeout } from '../ops/znodes/matcher.ts';
import { notAPattern } from '../ops/znodes/refusals.ts';
import { type Reporter, Works } from '../ops/znodes/works.ts';
import type { Outcome } from '../server/ports.ts';
import { crawl, type Met } from './crawl.ts';
import { notOurs } from './refusals.ts';

const pathsListedMax = 200;
const leftListedMax = 200;
const ownersListedMax = 10;

export class RemoteTree {
  readonly works = new Works();
  readonly #ask: Ask;

  constructor(ask: Ask) {
    this.#ask = ask;
  }

  async search({ from, path, ...query }: CommandInput<'tree.search'>): Outcome<{ readonly id: number }> {
    if (from.backup !== null) return fail(notOurs(remoteMessages.noBackups));
    const wantsData = query.text !== '' && query.where !== 'path';
    let match: ReturnType<typeof matcherOf>;
    try {
      match = query.syntax === 'pattern' ? withTimeout(matcherOf(query)) : matcherOf(query);
    } catch (failure) {
      return fail(notAPattern(query.text, String(failure)));
    }
    const run = async (reporter: Reporter) => {
      reporter.step('looking');
      let found = 0;
      let zxid = 0;
      const meet = (
        znode: Met,
        { looked, left }: { readonly looked: number; readonly left: number },
      ): void => {
        const hit: SearchHit | null = match(subjectOf(znode));
        zxid = Math.max(zxid, znode.stat.mzxid, znode.stat.pzxid);
        reporter.progress({ done: looked, total: looked + left });
        if (hit === null) return;
        found += 1;
        reporter.found(found, found <= hitsListedMax ? [hit] : []);
      };
      const crawled = await crawl(this.#ask, { from: path, wantsData, signal: reporter.signal, meet }).catch(
        (failure) => {
          if (failure?.code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw failure;
          return fail(notAPattern(query.text, remoteMessages.patternTimeout));
        },
      );
      return crawled.ok ? ok({ kind: 'search' as const, zxid: String(zxid) }) : crawled;
    };
    return ok(this.works.begin(run, { endsUnread: true }));
  }

  async survey(paths: readonly string[]): Outcome<CommandOutput<'tree.survey'>> {
    const now = await this.#newest(paths[0] ?? '/');
    if (!now.ok) return now;
    const owners = new Map<string, number>();
    const subtrees: CommandOutput<'tree.survey'>['subtrees'] = [];
    const listed: string[] = [];
    for (const root of outermost(paths)) {
      const own = { path: root, znodes: 0, ephemerals: 0, dataBytes: 0, isReserved: isReserved(root) };
      subtrees.push(own);
      if (own.isReserved) continue;
      const met = await this.#collect(root, new AbortController().signal);
      if (!met.ok) return met;
      for (const { path, stat } of met.value) {
        const owner = ownerOf(stat);
        own.znodes += 1;
        own.dataBytes += stat.dataLength;
        if (owner !== null) owners.set(owner, (owners.get(owner) ?? 0) + 1);
        own.ephemerals += owner === null ? 0 : 1;
        if (listed.length < pathsListedMax) listed.push(path);
      }
    }
    const sum = (of: 'znodes' | 'dataBytes' | 'ephemerals'): number =>
      subtrees.reduce((total, one) => total + one[of], 0);
    return ok({
      ...{ zxid: now.value, subtrees, znodes: sum('znodes'), dataBytes: sum('dataBytes') },
      ...{ ephemerals: sum('ephemerals'), ownersTotal: owners.size, paths: listed },
      // ACL restrictions are only detected during the deletion.
      guarded: 0,
      owners: [...owners]
        .sort(([, one], [, other]) => other - one)
        .slice(0, ownersListedMax)
        .map(([session, znodes]) => ({ session, znodes })),
    });
  }

  begin(work: TreeWork): Result<{ readonly id: number }, ApiError> {
    if (work.kind !== 'delete' || work.withBackup) return fail(notOurs(remoteMessages.deleteOnly));
    return ok(
      this.works.begin(async (reporter) => {
        const deleted = await this.#delete(work, reporter);
        return deleted.ok ? ok({ kind: 'delete', backup: null, ...deleted.value }) : deleted;
      }),
    );
  }

  /** Deletes children first, with version checks. Znodes written after the survey are preserved. */
  async #delete(
    { paths, seen }: Extract<TreeWork, { readonly kind: 'delete' }>,
    { signal, step, progress }: Reporter,
  ): Promise<Result<Deletion, ApiError>> {
    const result = { deleted: 0, goneAlready: 0, left: 0, leftListed: [] as Deletion['leftListed'] };
    const stay = (path: string, why: Deletion['leftListed'][number]['why']): void => {
      result.left += 1;
      if (result.leftListed.length < leftListedMax) result.leftListed.push({ path, why });
    };
    for (const root of outermost(paths).filter((path) => !isReserved(path))) {
      step('looking');
      const met = await this.#collect(root, signal);
      if (!met.ok) return met;
      step('deleting');
      const doomed = met.value.toReversed();
      for (const [at, { path, stat }] of doomed.entries()) {
        if (signal.aborted) return ok(result);
        progress({ done: at, total: doomed.length });
        if (stat.mzxid > Number(seen)) {
          stay(path, 'changed');
          continue;
        }
        const gone = await this.#ask(path, (client) => client.delete({ path, version: stat.version }));
        if (gone.ok) result.deleted += 1;
        else if (gone.error.code === 'noNode') result.goneAlready += 1;
        else if (gone.error.code === 'notEmpty') stay(path, 'hasChildren');
        else if (gone.error.code === 'badVersion') stay(path, 'changed');
        else if (gone.error.code === 'noAuth') stay(path, 'failed');
        else return gone;
      }
      progress({ done: doomed.length, total: doomed.length });
    }
    return ok(result);
  }

  async #collect(from: string, signal: AbortSignal): Promise<Result<readonly Met[], ApiError>> {
    const met: Met[] = [];
    const meet = (znode: Met): void => {
      met.push(znode);
    };
    const crawled = await crawl(this.#ask, { from, wantsData: false, signal, meet });
    return crawled.ok ? ok(met) : crawled;
  }

  /** Returns the server's latest zxid after a `sync`. */
  async #newest(path: string): Promise<Result<string, ApiError>> {
    let zxid = 0;
    const synced = await this.#ask(path, async (client) => {
      const answer = await client.sync(path);
      if (!answer.ok) return answer;
      const found = await client.exists(path);
      zxid = found.zxid ?? 0;
      return found;
    });
    return synced.ok ? ok(String(zxid)) : synced;
  }
}

/** Returns the decimal id of the session that owns an ephemeral znode. */
export function ownerOf({ ephemeralOwner, foreignOwner }: Met['stat']): string | null {
  return ephemeralOwner === 0 ? null : String(foreignOwner ?? ephemeralOwner);
}

function subjectOf({ path, stat, data }: Met): Subject {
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
