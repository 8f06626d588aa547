/** Groups of members that are to hear only each other, as sides of partitions. */

import type { DisplayText } from '../../base/i18n/message.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';

/**
 * All sides but the largest: each of them cut off from everybody else, and only the groups hear themselves. A
 * member in no group is alone. Fails with a sentence when a group names an unknown member, or two groups one.
 */
export function sidesOf(
  members: readonly number[],
  groups: readonly (readonly number[])[],
): Result<readonly (readonly number[])[], DisplayText> {
  const named = groups.flat();
  const unknown = named.find((id) => !members.includes(id));
  if (unknown !== undefined) return fail(faultsMessages.thereNoMember({ member: unknown }));
  const twice = named.find((id, at) => named.indexOf(id) !== at);
  if (twice !== undefined) return fail(faultsMessages.memberNamedTwice({ twice }));
  const alone = members.filter((id) => !named.includes(id)).map((id) => [id]);
  const sides = [...groups, ...alone].sort((one, other) => one.length - other.length);
  return ok(sides.slice(0, -1));
}
