/** Writes through one member, so that a drill can give each side of a split ensemble its own data. */

import type { CommandInput } from '../../api/commands.ts';
import type { EnsembleView } from '../../api/ensemble.ts';
import type { Outcome } from '../../api/errors.ts';
import { fail, ok } from '../../base/result.ts';
import { encodeUtf8 } from '../../base/utf8.ts';
import { createZkClient } from '../../client/client.ts';
import { apiFailure } from '../../control/console-server/failures.ts';
import { supervisorErrors } from '../../i18n/messages/supervisor.en.ts';

/** Includes an election. */
const requestTimeoutMs = 90_000;

export async function createOnMember(
  { member, path, text }: CommandInput<'znode.createOn'>,
  { members }: EnsembleView,
): Outcome<null> {
  const target = members.find(({ id }) => id === member);
  if (target === undefined) return fail(supervisorErrors.unknownMember({ member }));
  const client = createZkClient({ servers: `127.0.0.1:${target.clientPort}`, requestTimeoutMs });
  try {
    const created = await client.create({ path, data: encodeUtf8(text) });
    return created.ok ? ok(null) : fail(apiFailure('operationFailed', created.error.what));
  } finally {
    await client.close();
  }
}
