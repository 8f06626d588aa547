/** Calls a member's admin HTTP handler directly, advancing virtual time until it responds. */
import type { MemberId } from '../../base/ids.ts';
import { decodeUtf8, encodeUtf8 } from '../../base/utf8.ts';
import type { AdminRequest } from '../../ports/admin.ts';
import type { VirtualEnsemble } from './virtual-ensemble.ts';

export interface AdminAnswer {
  readonly status: number;
  readonly contentType: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly bytes: Uint8Array;
  readonly text: string;
}

/** Set either `body` or `stream`. */
export type AskedRequest = Partial<Omit<AdminRequest, 'body'>> & {
  readonly body?: readonly Uint8Array[];
  readonly stream?: AsyncIterable<Uint8Array>;
};

export async function askAdmin(
  ensemble: VirtualEnsemble,
  member: MemberId,
  request: AskedRequest,
): Promise<AdminAnswer> {
  let answer: AdminAnswer | null = null;
  const asking = ask(ensemble, member, request).then((answered) => {
    answer = answered;
  });
  while (answer === null) {
    await Promise.race([asking, new Promise((settle) => setImmediate(settle))]);
    ensemble.run(10);
  }
  return answer;
}

async function ask(
  ensemble: VirtualEnsemble,
  member: MemberId,
  { body = [], stream = inTurns(body), ...request }: AskedRequest,
): Promise<AdminAnswer> {
  const response = await ensemble.replica(member).admin.answerRequest({
    method: 'GET',
    path: '/',
    query: new Map(),
    authorization: null,
    remoteAddress: '127.0.0.1',
    fromOtherSite: false,
    ...request,
    body: stream,
  });
  const pieces: Uint8Array[] = [];
  for await (const piece of response.body) pieces.push(typeof piece === 'string' ? encodeUtf8(piece) : piece);
  const bytes = Uint8Array.from(pieces.flatMap((piece) => [...piece]));
  const { status, contentType, headers } = response;
  return { status, contentType, headers, bytes, text: decodeUtf8(bytes) };
}

async function* inTurns(pieces: readonly Uint8Array[]): AsyncIterable<Uint8Array> {
  yield* pieces;
}
