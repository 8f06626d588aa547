/** Detects member ids that cannot exist in any run of a drill. */

import { drillMessages } from '../../base/i18n/messages/drill.en.ts';
import type { Drill } from '../drill-file.ts';
import type { Path } from '../every-check.ts';
import type { PathProblem } from './problem.ts';

/** These fields hold an id, a list of ids, or a string such as `1,3`. */
const naming = new Set(['member', 'members', 'target', 'peers']);

export function memberProblems(drill: Drill): readonly PathProblem[] {
  // Added members receive the next ids.
  const highest = drill.ensemble.size + count(drill, isAddition);
  return beyond(drill, { highest, path: [] });
}

function beyond(
  value: unknown,
  { highest, path }: { readonly highest: number; readonly path: Path },
): readonly PathProblem[] {
  return partsOf(value).flatMap(([name, item]) => {
    const place = [...path, Array.isArray(value) ? Number(name) : name];
    if (!naming.has(name)) return beyond(item, { highest, path: place });
    const unknown = [item]
      .flat()
      .flatMap((one) => String(one).split(','))
      .find((one) => /^[0-9]+$/.test(one) && Number(one) > highest);
    if (unknown === undefined) return [];
    return [{ path: place, reason: drillMessages.unknownMember({ member: unknown, highest }) }];
  });
}

/** Matches a membership change or a fault that adds a member. */
function isAddition(value: unknown): boolean {
  return partsOf(value).some(
    ([name, item]) => name === 'kind' && (item === 'add' || item === 'misuseMembership'),
  );
}

function count(value: unknown, is: (value: unknown) => boolean): number {
  return partsOf(value).reduce((sum, [, item]) => sum + count(item, is), is(value) ? 1 : 0);
}

function partsOf(value: unknown): readonly (readonly [string, unknown])[] {
  return typeof value === 'object' && value !== null ? Object.entries(value) : [];
}
