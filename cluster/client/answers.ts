/** Narrows a response to the kind that its request produces. */
import { assert } from '../base/assert.ts';
import type { ReplyAnswer } from '../zk/wire/reply.ts';

/** A mismatch is a decoder bug, because the request determines the kind. */
export function expectKind<Kind extends ReplyAnswer['kind']>(
  response: ReplyAnswer,
  kind: Kind,
): Extract<ReplyAnswer, { readonly kind: Kind }> {
  assert(response.kind === kind, 'unexpected response kind', { expected: kind, got: response.kind });
  return response as Extract<ReplyAnswer, { readonly kind: Kind }>;
}
