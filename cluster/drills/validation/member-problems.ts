/** Detects member ids that cannot exist in any run of a drill. */

import { drillMessages } from '#i18n/messages/drill.en.ts';
import type { Drill } from '../drill-file.ts';
import type { Path } from '../list-checks.ts';
import type { PathProblem } from './problem.ts';

/** These fields hold an id, a list of ids, or a string such as `1,3`. */
const memberFields = new Set(['member', 'members', 'target', 'peers']);

export function memberProblems(drill: Drill): readonly PathProblem[] {
  // Added members receive the next ids.
  const highest = drill.ensemble.size + countMatches(drill, isAddition);
  return findUnknownMembers(drill, { highest, path: [] });
}

function findUnknownMembers(
  value: unknown,
  { highest, path }: { readonly highest: number; readonly path: Path },
): readonly PathProblem[] {
  return entriesOf(value).flatMap(([name, item]) => {
    const childPath = [...path, Array.isArray(value) ? Number(name) : name];
    if (!memberFields.has(name)) return findUnknownMembers(item, { highest, path: childPath });
    const unknown = [item]
      .flat()
      .flatMap((id) => String(id).split(','))
      .find((id) => /^[0-9]+$/.test(id) && Number(id) > highest);
    if (unknown === undefined) return [];
    return [{ path: childPath, reason: drillMessages.unknownMember({ member: unknown, highest }) }];
  });
}

/** Matches a membership change or a fault that adds a member. */
function isAddition(value: unknown): boolean {
  return entriesOf(value).some(
    ([name, item]) => name === 'kind' && (item === 'add' || item === 'addInvalidMember'),
  );
}

function countMatches(value: unknown, predicate: (value: unknown) => boolean): number {
  return entriesOf(value).reduce(
    (sum, [, item]) => sum + countMatches(item, predicate),
    predicate(value) ? 1 : 0,
  );
}

function entriesOf(value: unknown): readonly (readonly [string, unknown])[] {
  return typeof value === 'object' && value !== null ? Object.entries(value) : [];
}
