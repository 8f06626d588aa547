/** Converts member groups to the sides of a network partition. */

import type { DisplayText } from '../../base/i18n/message.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';

/**
 * Returns the sides to isolate. The largest is omitted, because isolating the others also isolates it. Each
 * unlisted member forms its own side.
 */
export function sidesOf(
  members: readonly number[],
  groups: readonly (readonly number[])[],
): Result<readonly (readonly number[])[], DisplayText> {
  const named = groups.flat();
  const unknown = named.find((id) => !members.includes(id));
  if (unknown !== undefined) return fail(faultsMessages.unknownMember({ member: unknown }));
  const twice = named.find((id, at) => named.indexOf(id) !== at);
  if (twice !== undefined) return fail(faultsMessages.duplicateMember({ member: twice }));
  const alone = members.filter((id) => !named.includes(id)).map((id) => [id]);
  const sides = [...groups, ...alone].sort((one, other) => one.length - other.length);
  return ok(sides.slice(0, -1));
}
