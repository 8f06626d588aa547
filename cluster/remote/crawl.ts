/** Traverses a subtree with ordinary client requests, parents before children. */
import type { ApiError } from '../api/errors.ts';
import { remoteMessages } from '../base/i18n/messages/remote.en.ts';
import { childPathOf } from '../base/path.ts';
import { fail, ok, type Result } from '../base/result.ts';
import type { Ask } from '../ops/znodes/client/ask-znodes.ts';
import { apiFailure } from '../server/failures.ts';
import type { Stat } from '../zk/records.ts';

/** These limits protect remote servers, which other clients depend on. */
const atOnceMax = 16;
export const crawledZnodesMax = 100_000;

export interface Met {
  readonly path: string;
  readonly stat: Stat;
  /** Null if the data was not requested or is not readable. */
  readonly data: Uint8Array | null;
}

export interface Crawl {
  readonly from: string;
  readonly wantsData: boolean;
  readonly signal: AbortSignal;
  /** Progress counts the znodes visited and those still queued. */
  readonly meet: (znode: Met, progress: { readonly looked: number; readonly left: number }) => void;
}

/** Skips znodes that are deleted during the traversal, and children that an ACL hides. */
export async function crawl(ask: Ask, wish: Crawl): Promise<Result<null, ApiError>> {
  const left = [wish.from];
  let looked = 0;
  while (left.length > 0 && !wish.signal.aborted) {
    if (looked >= crawledZnodesMax) return fail(tooLarge(wish.from));
    const batch = left.splice(-atOnceMax).reverse();
    const answers = await Promise.all(batch.map((path) => lookAt(ask, path, wish.wantsData)));
    const below: string[] = [];
    for (const answer of answers) {
      if (!answer.ok) return answer;
      looked += 1;
      if (answer.value === null) continue;
      const { znode, names } = answer.value;
      wish.meet(znode, { looked, left: left.length + below.length });
      for (const name of names) below.push(childPathOf(znode.path, name));
    }
    for (const path of below.reverse()) left.push(path);
  }
  return ok(null);
}

type Look = Result<{ readonly znode: Met; readonly names: readonly string[] } | null, ApiError>;

async function lookAt(ask: Ask, path: string, wantsData: boolean): Promise<Look> {
  const read = wantsData ? await ask(path, (client) => client.getData(path)) : null;
  if (read !== null && !read.ok && !mayBePassedOver(read.error)) return read;
  const found = read?.ok === true ? ok(read.value.stat) : await ask(path, (client) => client.exists(path));
  if (!found.ok) return mayBePassedOver(found.error) ? ok(null) : found;
  if (found.value === null) return ok(null);
  const znode = { path, stat: found.value, data: read?.ok === true ? read.value.data : null };
  if (found.value.numChildren === 0) return ok({ znode, names: [] });
  const children = await ask(path, (client) => client.getChildren(path));
  if (!children.ok && !mayBePassedOver(children.error)) return children;
  return ok({ znode, names: children.ok ? [...children.value].sort() : [] });
}

function mayBePassedOver({ code }: ApiError): boolean {
  return code === 'noNode' || code === 'noAuth';
}

function tooLarge(path: string): ApiError {
  return {
    ...apiFailure('tooMany', remoteMessages.subtreeTooLarge({ max: crawledZnodesMax, path })),
    meaning: remoteMessages.subtreeTooLargeDetail,
    todo: remoteMessages.subtreeTooLargeAdvice,
  };
}
