/** Counts writes by their client and by the subtree that they are in. */

import type { DataChange } from '../../api/history/explanations.ts';
import { isWithin, parentPath, rootPath } from '../../base/path.ts';
import type { DisplayText } from '../../i18n/message.ts';

const groupsMax = 1_000;

export type NameSession = (session: string) => DisplayText;

export class WriteGroups {
  readonly #groups = new Map<string, DataChange['writes'][number]>();
  readonly #nameOf: NameSession;
  count = 0;
  /** The smallest subtree that contains all the writes. */
  path = rootPath;

  constructor(nameOf: NameSession) {
    this.#nameOf = nameOf;
  }

  /** The largest groups come first. */
  get groups(): DataChange['writes'] {
    return [...this.#groups.values()].sort((a, b) => b.count - a.count);
  }

  add(writes: readonly { readonly session: string; readonly path: string }[]): this {
    for (const { session, path } of writes) {
      this.path = this.count === 0 ? path : commonAncestor(this.path, path);
      this.count += 1;
      const key = `${session} ${parentPath(path) === rootPath ? '' : topLevelName(path)}`;
      const group = this.#groups.get(key) ?? { session, client: this.#nameOf(session), path, count: 0 };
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
