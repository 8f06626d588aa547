/** Counts writes by their client and by the subtree that they are in. */

import type { DataChange } from '#api/history/accounts.ts';
import { isWithin, parentPath, rootPath } from '#base/path.ts';
import type { IdentifySession } from '../client-history/session-history.ts';

const groupsMax = 1_000;

export class WriteGroups {
  readonly #groups = new Map<string, DataChange['writes'][number]>();
  readonly #identify: IdentifySession;
  count = 0;
  /** The smallest subtree that contains all the writes. */
  path = rootPath;

  constructor(identify: IdentifySession) {
    this.#identify = identify;
  }

  /** The applications come first, and among them the largest groups. */
  get groups(): DataChange['writes'] {
    return [...this.#groups.values()].sort(
      (a, b) => Number(b.role === 'application') - Number(a.role === 'application') || b.count - a.count,
    );
  }

  add(writes: readonly { readonly session: string; readonly path: string }[]): this {
    for (const { session, path } of writes) {
      this.path = this.count === 0 ? path : commonAncestor(this.path, path);
      this.count += 1;
      const key = `${session} ${parentPath(path) === rootPath ? '' : topLevelName(path)}`;
      const { name: client, role } = this.#identify(session);
      const group = this.#groups.get(key) ?? { session, client, role, path, count: 0 };
      if (group.count > 0 || this.#groups.size < groupsMax)
        this.#groups.set(key, { ...group, path: commonAncestor(group.path, path), count: group.count + 1 });
    }
    return this;
  }
}

export const topLevelName = (path: string): string => path.split('/', 2)[1] ?? '';

function commonAncestor(a: string, b: string): string {
  let ancestor = a;
  while (ancestor.length > 1 && !isWithin(b, ancestor)) ancestor = parentPath(ancestor);
  return ancestor;
}
