/** Narrows a response to the kind that its request produces. */
import { assert } from '../base/assert.ts';
import type { ReplyAnswer } from '../zk/wire/reply.ts';

/** A mismatch is a decoder bug, because the request determines the kind. */
export function expectKind<Kind extends ReplyAnswer['kind']>(
  answer: ReplyAnswer,
  kind: Kind,
): Extract<ReplyAnswer, { readonly kind: Kind }> {
  assert(answer.kind === kind, 'unexpected response kind', { expected: kind, got: answer.kind });
  return answer as Extract<ReplyAnswer, { readonly kind: Kind }>;
}
