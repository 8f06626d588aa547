/** Tells the requests of one kind apart by their place in the tree, because different code sends them. */

import { parentPath } from '#base/path.ts';
import { generalize, siblingsPattern } from '#base/path-pattern.ts';
import type { RequestKind } from '#engine/observation/traced-requests.ts';
import type { Expectation } from './expectation.ts';
import { append } from './keys.ts';
import { siblingsApartMax } from './loops.ts';

/** In the name of a round, this separates the kind of request from its place. */
export const placeSeparator = '@';
const nameLengthMax = 40;

export interface Place {
  /** It is made from the parent, because the name of the znode itself is often random. */
  readonly name: string;
  /** The first path in the control. */
  readonly path: string;
  /** The patterns of the other places. The fault affects any path outside them, so this place may have a random name. */
  readonly except: readonly string[];
  readonly isRepeated: boolean;
  readonly isInStart: boolean;
}

/** Each parent is a place, and so is each of its children if it has only a few. The order is that of the first requests. */
export function placesOf({ control, repeated, start }: Expectation, kind: RequestKind): readonly Place[] {
  const activities = [...control.activities].filter(([, it]) => it.kind === kind);
  const parents = activities.filter(([key, { siblings }]) => key === siblings);
  const children = new Map<string, typeof activities>();
  for (const [key, activity] of activities)
    if (key !== activity.siblings) append(children, activity.siblings, [key, activity]);
  const startEndMs = (control.state.connectedAtMs ?? 0) + start.durationMs;
  const counts = new Map<string, number>();
  return parents.flatMap((parent) => {
    const [siblings] = parent;
    const own = children.get(siblings) ?? [];
    const apart = own.length > 1 && own.length <= siblingsApartMax ? own : [parent];
    const otherParents = parents.flatMap((it) => (it === parent ? [] : siblingsPattern(it[1].path)));
    return apart.map(([key, { path, occurrences }]) => {
      const name = nameOf(parentPath(path));
      const count = (counts.get(name) ?? 0) + 1;
      counts.set(name, count);
      return {
        name: count === 1 ? name : `${name}~${count}`,
        path,
        except: [
          ...otherParents,
          ...apart.flatMap(([other, it]) => (other === key ? [] : generalize(it.path))),
        ],
        isRepeated: [...repeated].some(([loop, it]) => loop === key || it.siblings === key),
        isInStart: start.requests.has(kind) && Number(occurrences[0]) <= startEndMs,
      };
    });
  });
}

/** The name is also that of a file, and a word of a command. */
function nameOf(parent: string): string {
  const names = generalize(parent).slice(1).replaceAll('/', '.').replaceAll('*', 'N');
  return names.replace(/[^\w.-]+/g, '_').slice(-nameLengthMax) || 'root';
}
