/** Lists the watches on all members, grouped by path. */

import type { ApiError } from '../../api/errors.ts';
import { type WatchedPath, type WatchList, watchersListedMax } from '../../api/sessions.ts';
import { ok, type Result } from '../../base/result.ts';
import { askMember, type LookEnvironment } from './ask.ts';

export async function listWatches(
  environment: LookEnvironment,
  { text, member, count }: { readonly text: string; readonly member: number | null; readonly count: number },
): Promise<Result<WatchList, ApiError>> {
  const ids = environment.view().members.map(({ id }) => id);
  const asked = member === null ? ids : ids.filter((id) => id === member);
  const question = { kind: 'listWatches', text, count } as const;
  const answers = await Promise.all(asked.map((id) => askMember(environment, id, question)));
  const found = answers.flatMap((answer) => (answer.ok ? [answer.value.finding] : []));
  const paths = joined(found.flatMap((one) => one.paths));
  return ok({
    atMs: Date.now(),
    paths: paths.slice(0, count),
    more: paths.length > count || found.some(({ more }) => more),
    watches: found.reduce((sum, { watches }) => sum + watches, 0),
    silent: asked.filter((_, at) => answers[at]?.ok === false),
  });
}

function joined(paths: readonly WatchedPath[]): WatchedPath[] {
  const byPath = new Map<string, WatchedPath>();
  for (const one of paths) {
    const known = byPath.get(one.path);
    const watchers = [...(known?.watchers ?? []), ...one.watchers].slice(0, watchersListedMax);
    byPath.set(one.path, { path: one.path, total: (known?.total ?? 0) + one.total, watchers });
  }
  return [...byPath.values()].sort((one, other) => (one.path < other.path ? -1 : 1));
}
