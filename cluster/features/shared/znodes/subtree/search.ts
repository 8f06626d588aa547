/** Searches the paths and data of a subtree. */

import type { ApiError, Outcome } from '#api/errors.ts';
import {
  hitsListedMax,
  type SearchHit,
  type SearchRequest,
  type TreeOperationOutcome,
} from '#api/tree/tree-operations.ts';
import { addUnreadable, type UnreadableZnodes } from '#api/tree/tree-unreadable.ts';
import { fail, ok } from '#base/result.ts';
import { noZnode } from '#features/shared/znodes/client/znode-failures.ts';
import {
  createMatcher,
  invalidPattern,
  matchAll,
  type SearchCandidate,
} from '#features/shared/znodes/matcher.ts';
import type { Reporter } from '#features/shared/znodes/tree-tasks.ts';
import { remoteMessages } from '#i18n/messages/remote.en.ts';
import type { TreeReader, VisitedZnode } from './target.ts';
import { Warnings } from './warnings.ts';
import { ownerOf } from './znode-facts.ts';

/** Starting the timer of a regular expression costs more than matching a small znode. */
const batchMax = { znodes: 256, bytes: 256 * 1024 };

type Query = Omit<SearchRequest, 'from'>;

/** Matches znodes in batches, and reports the matches as they are found. */
class MatchCollector {
  readonly #query: Query;
  readonly #reporter: Reporter;
  readonly #match: ReturnType<typeof createMatcher>;
  readonly #batch: SearchCandidate[] = [];
  #batchBytes = 0;
  #count = 0;
  /** A search by time lists the newest matches, which are known only at its end. */
  #newest: readonly SearchHit[] = [];

  constructor(query: Query, reporter: Reporter, warnings: Warnings) {
    this.#query = query;
    this.#reporter = reporter;
    this.#match = createMatcher(query, (path) => warnings.add('compressedValues', path));
  }

  /** Returns an error if the regular expression has exceeded its time limit, as `finish` does. */
  add(candidate: SearchCandidate): ApiError | undefined {
    this.#batch.push(candidate);
    this.#batchBytes += candidate.data?.length ?? 0;
    const isFull = this.#batch.length >= batchMax.znodes || this.#batchBytes >= batchMax.bytes;
    return isFull ? this.#matchBatch() : undefined;
  }

  finish(): ApiError | undefined {
    const error = this.#matchBatch();
    if (this.#newest.length > 0) this.#reporter.found(this.#count, this.#newest);
    return error;
  }

  #matchBatch(): ApiError | undefined {
    const hits = matchAll(this.#match, this.#batch.splice(0), this.#query.syntax);
    this.#batchBytes = 0;
    if (hits === null) return invalidPattern(this.#query.text, remoteMessages.patternTimeout);
    if (hits.length > 0) this.#report(hits);
    return undefined;
  }

  #report(hits: readonly SearchHit[]): void {
    const room = Math.max(0, hitsListedMax - this.#count);
    this.#count += hits.length;
    const isByTime = this.#query.sinceMs !== undefined;
    if (isByTime)
      this.#newest = [...this.#newest, ...hits].sort((a, b) => b.mtimeMs - a.mtimeMs).slice(0, hitsListedMax);
    this.#reporter.found(this.#count, isByTime ? [] : hits.slice(0, room));
  }
}

function candidateOf(znode: VisitedZnode, stat: NonNullable<VisitedZnode['stat']>): SearchCandidate {
  const owner = ownerOf(stat);
  return {
    path: znode.path,
    owner,
    kind: znode.kind ?? (owner === null ? 'persistent' : 'ephemeral'),
    data: znode.isReadable ? znode.data : null,
    dataLength: stat.dataLength,
    mtimeMs: stat.mtimeMs,
  };
}

/** The query must have passed `patternError`. */
export async function searchTree(
  reader: Pick<TreeReader, 'walk'>,
  query: Query,
  reporter: Reporter,
): Outcome<Extract<TreeOperationOutcome, { readonly kind: 'search' }>> {
  reporter.step('looking');
  const warnings = new Warnings();
  const matches = new MatchCollector(query, reporter, warnings);
  const unreadable: UnreadableZnodes = { count: 0, listed: [] };
  let newestZxid = 0;
  let hasRoot = false;
  const walked = await reader.walk({
    ...reporter,
    from: query.path,
    includeData: query.text !== '' && query.where !== 'path',
    includeSystem: true,
    visit(znode) {
      const { path, stat } = znode;
      hasRoot = true;
      if (!znode.isReadable) addUnreadable(unreadable, { path, why: 'noAuth' });
      if (stat === null) return undefined;
      newestZxid = Math.max(newestZxid, stat.mzxid, stat.pzxid);
      return matches.add(candidateOf(znode, stat));
    },
  });
  const error = matches.finish();
  if (!walked.ok) return walked;
  if (!hasRoot) return fail(noZnode(query.path));
  if (error !== undefined) return fail(error);
  return ok({ kind: 'search', zxid: String(newestZxid), unreadable, ...warnings.field });
}
