/** Traverses a subtree with ordinary client requests, parents before children. */
import type { ApiError } from '../api/errors.ts';
import { remoteMessages } from '../base/i18n/messages/remote.en.ts';
import { childPathOf } from '../base/path.ts';
import { fail, ok, type Result } from '../base/result.ts';
import type { RunRequest } from '../ops/znodes/client/request-runner.ts';
import { apiFailure } from '../server/failures.ts';
import type { Stat } from '../zk/records.ts';

/** These limits protect remote servers, which other clients depend on. */
const concurrencyMax = 16;
export const crawledZnodesMax = 100_000;

export interface VisitedZnode {
  readonly path: string;
  readonly stat: Stat;
  /** Null if the data was not requested or is not readable. */
  readonly data: Uint8Array | null;
}

export interface CrawlOptions {
  readonly from: string;
  readonly includeData: boolean;
  readonly signal: AbortSignal;
  /** Progress counts the znodes visited and those still queued. */
  readonly visit: (
    znode: VisitedZnode,
    progress: { readonly visited: number; readonly queued: number },
  ) => void;
}

/** Skips znodes that are deleted during the traversal, and children that an ACL hides. */
export async function crawl(request: RunRequest, options: CrawlOptions): Promise<Result<null, ApiError>> {
  const stack = [options.from];
  let visited = 0;
  while (stack.length > 0 && !options.signal.aborted) {
    if (visited >= crawledZnodesMax) return fail(tooLarge(options.from));
    const batch = stack.splice(-concurrencyMax).reverse();
    const responses = await Promise.all(batch.map((path) => readZnode(request, path, options.includeData)));
    const childPaths: string[] = [];
    for (const response of responses) {
      if (!response.ok) return response;
      visited += 1;
      if (response.value === null) continue;
      const { znode, names } = response.value;
      options.visit(znode, { visited, queued: stack.length + childPaths.length });
      for (const name of names) childPaths.push(childPathOf(znode.path, name));
    }
    for (const path of childPaths.reverse()) stack.push(path);
  }
  return ok(null);
}

type ReadResult = Result<
  { readonly znode: VisitedZnode; readonly names: readonly string[] } | null,
  ApiError
>;

async function readZnode(request: RunRequest, path: string, includeData: boolean): Promise<ReadResult> {
  const read = includeData ? await request(path, (client) => client.getData(path)) : null;
  if (read !== null && !read.ok && !isSkippable(read.error)) return read;
  const stat = read?.ok === true ? ok(read.value.stat) : await request(path, (client) => client.exists(path));
  if (!stat.ok) return isSkippable(stat.error) ? ok(null) : stat;
  if (stat.value === null) return ok(null);
  const znode = { path, stat: stat.value, data: read?.ok === true ? read.value.data : null };
  if (stat.value.numChildren === 0) return ok({ znode, names: [] });
  const children = await request(path, (client) => client.getChildren(path));
  if (!children.ok && !isSkippable(children.error)) return children;
  return ok({ znode, names: children.ok ? [...children.value].sort() : [] });
}

function isSkippable({ code }: ApiError): boolean {
  return code === 'noNode' || code === 'noAuth';
}

function tooLarge(path: string): ApiError {
  return {
    ...apiFailure('tooMany', remoteMessages.subtreeTooLarge({ max: crawledZnodesMax, path })),
    meaning: remoteMessages.subtreeTooLargeDetail,
    todo: remoteMessages.subtreeTooLargeAdvice,
  };
}
