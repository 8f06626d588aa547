/** Paths without the parts that differ between two runs of a client. */

import { childPathOf, parentPath } from './path.ts';

/** This matches a UUID, or a long number such as a sequence number, a session id or a timestamp. */
const generatedPart = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|(?=[a-f]*\d)[\da-f]{6,}/gi;

/** The path without its UUIDs and long numbers, which identify a session, a moment or a place in a sequence. */
export const withoutIds = (path: string): string => path.replace(generatedPart, '*');

/** The path without its numbers and UUIDs, which can be process ids, ports, session ids or sequence numbers. */
export const generalize = (path: string): string => withoutIds(path).replace(/[\d*]+/g, '*');

/** The pattern that a path shares with all its siblings. */
export const siblingsPattern = (path: string): string => childPathOf(generalize(parentPath(path)), '**');

/** Takes two paths or patterns that `generalize` makes equal, and generalizes only the names in which they differ. */
export function commonPattern(first: string, second: string): string {
  if (first === second) return first;
  const nameAt = first.lastIndexOf('/') + 1;
  const hasGeneralName = first.includes('*', nameAt) && !/\d/.test(first.slice(nameAt));
  if (hasGeneralName && second.startsWith(first.slice(0, nameAt))) return first;
  const others = second.split('/');
  return first
    .split('/')
    .map((name, index) => (name === others[index] ? name : generalize(name)))
    .join('/');
}

/** Whether a path that the pattern stands for can be `root` or lie below it. */
export function mayBeWithin(pattern: string, root: string): boolean {
  const names = pattern.split('/');
  const roots = root === '/' ? [] : root.split('/');
  const end = names.indexOf('**');
  return roots.slice(0, end < 0 ? undefined : end).every((name, index) => {
    const own = names[index];
    return own === name || (own?.includes('*') === true && own === generalize(name));
  });
}
