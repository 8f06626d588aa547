/** Which recorded changes a watch on a znode reports. */

import { parentPath } from '#base/path.ts';
import { writeKinds } from '#engine/observation/write-records.ts';
import type { Change } from '../client-history/acknowledged-writes.ts';

export interface ChangeEvent {
  readonly path: string;
  readonly event: 'nodeCreated' | 'nodeDeleted' | 'nodeDataChanged' | 'nodeChildrenChanged';
}

/** The notifications that a change can cause. */
export function eventsOf({ kind, path }: Pick<Change, 'kind' | 'path'>): readonly ChangeEvent[] {
  if (kind === writeKinds.setAcl) return [];
  if (kind === writeKinds.setData) return [{ path, event: 'nodeDataChanged' }];
  return [
    { path, event: kind === writeKinds.delete ? 'nodeDeleted' : 'nodeCreated' },
    { path: parentPath(path), event: 'nodeChildrenChanged' },
  ];
}

/** The text with which all the paths begin. */
export function commonPrefix(paths: readonly string[]): string {
  const [first = [], ...others] = paths.map((path) => [...path]);
  const length = first.findIndex((character, index) => others.some((other) => other[index] !== character));
  return first.slice(0, length < 0 ? undefined : length).join('');
}
