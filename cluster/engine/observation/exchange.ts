/** Describes a request with its reply. The list of requests and the judge of an application's test both read this. */

import { int32At } from '#base/frames.ts';
import { type EndReason, isFailure, type OperationName } from '#base/request-kinds.ts';
import { decodeUtf8 } from '#base/utf8.ts';
import type { CreateMode } from '#engine/store/records.ts';
import type { ClientRequest } from '#engine/store/requests.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { decodeFrame } from '#engine/store/wire/packet.ts';
import type { ResponseBody } from '#engine/store/wire/reply.ts';
import { errorOfCode, readResponseBody } from '#engine/store/wire/reply-client.ts';
import type { Field } from './write-records.ts';

/** A reply starts with its xid, zxid and error code. */
export const replyHeaderBytes = 16;
const pathLengthMax = 1_000;
const partsMax = 100;
const knownSchemes = ['digest', 'ip', 'x509', 'sasl', 'ensemble'];

export interface Operation {
  readonly operation: OperationName;
  /** A sequential znode has its full name. A `multi` has the path of its first failed operation, or else of its first. */
  readonly path: string | null;
  readonly watch: boolean;
  readonly result: string;
  /** The mode of a create or of a watch, or the scheme of a login. Neither a value nor a credential is recorded. */
  readonly detail?: string;
}

export interface Description extends Operation {
  /** The first operations of a `multi`, and the number of all. */
  readonly parts?: readonly Operation[];
  readonly partCount?: number;
}

/** The times are those of the machine's monotonic clock. */
export interface Exchange extends Description {
  /** When the request has arrived, or the notification was sent. */
  readonly atMs: number;
  readonly durationMs: number;
  readonly requestBytes: number;
  readonly replyBytes: number;
  readonly xid?: number;
  readonly reason?: EndReason;
  /** The zxid in the header of the reply or the notification, if it has one. */
  readonly zxid?: number;
  /** The change behind a notification is later than this zxid, which the client has seen before it. */
  readonly afterZxid?: number;
}

export const errorCodeOf = ({ bytes, at }: Field): number => int32At(bytes, at + replyHeaderBytes - 4);

/** Takes the position of a zxid. A packet without one has a negative number or 0 there. */
export const zxidAt = (bytes: Uint8Array, at: number): number =>
  int32At(bytes, at) * 2 ** 32 + (int32At(bytes, at + 4) >>> 0);

/** `reply` is the frame without its length, or null if the connection has ended without one. */
export function describeExchange(request: ClientRequest, reply: Uint8Array | null): Description {
  const code = reply === null ? 0 : errorCodeOf({ bytes: reply, at: 0 });
  const result = reply === null ? 'noReply' : code === 0 ? 'ok' : errorOfCode(code);
  const body = () => (reply === null || code !== 0 ? null : bodyOf(request, reply));
  if (request.kind !== 'multi' && request.kind !== 'multiRead')
    return describeOperation(request, result, request.kind === 'create' ? body() : null);
  const answered = body();
  const responses = answered !== null && 'parts' in answered ? answered.parts : [];
  const parts = request.parts.map((part, index) => {
    const response = responses[index];
    if (response?.kind === 'error') return describeOperation(part, response.error, null);
    if (response?.kind === 'rolledBack') return describeOperation(part, response.kind, null);
    return describeOperation(part, result, response ?? null);
  });
  const failed = parts.find((part) => isFailure(part.result) && part.result !== 'rolledBack');
  return {
    operation: request.kind,
    path: (failed ?? parts[0])?.path ?? null,
    watch: false,
    // The operations of a `multiRead` fail independently.
    result: failed?.result ?? result,
    parts: parts.slice(0, partsMax),
    partCount: parts.length,
  };
}

const largeOperations = new Map<number, OperationName>([
  [opcodes.create, 'create'],
  [opcodes.create2, 'create'],
  [opcodes.createContainer, 'create'],
  [opcodes.createTtl, 'create'],
  [opcodes.setData, 'setData'],
  [opcodes.setAcl, 'setAcl'],
  [opcodes.multi, 'multi'],
  [opcodes.multiRead, 'multiRead'],
  [opcodes.setWatches, 'setWatches'],
  [opcodes.setWatches2, 'setWatches'],
]);

/** Describes a request that is malformed, or of which only the start has arrived, as when it is too large. */
export function describeUndecoded(packet: Uint8Array, reply: Uint8Array | null): Description {
  const opcode = int32At(packet, 4);
  const operation = largeOperations.get(opcode) ?? 'unsupported';
  const described = { ...describeExchange({ kind: 'unsupported', opcode }, reply), operation };
  if (operation === 'unsupported' || operation === 'setWatches') return described;
  // The path follows the header of the request, and in a `multi` also that of the first operation.
  const rest = packet.subarray(operation === 'multi' || operation === 'multiRead' ? 17 : 8);
  const pathEnd = 4 + int32At(rest, 0);
  const hasPath = pathEnd > 4 && pathEnd <= rest.length;
  return hasPath ? { ...described, path: decodeUtf8(rest.subarray(4, pathEnd)) } : described;
}

/** Whether `describeExchange` gives a failure. Only the reply to a `multiRead` must be decoded to know that. */
export const hasFailed = (opcode: number, reply: Field): boolean =>
  errorCodeOf(reply) !== 0 ||
  (opcode === opcodes.multi && int32At(reply.bytes, reply.at + replyHeaderBytes) === opcodes.error);

/** Null if the reply is too large to have been kept whole. */
function bodyOf(request: ClientRequest, reply: Uint8Array): ResponseBody | null {
  const body = decodeFrame(reply.subarray(replyHeaderBytes), (reader) => readResponseBody(reader, request));
  return body.ok ? body.value : null;
}

function describeOperation(request: ClientRequest, result: string, response: ResponseBody | null): Operation {
  const operation = request.kind === 'ping' ? 'unsupported' : request.kind;
  const path = response?.kind === 'created' ? response.path : pathOf(request);
  const watch = 'watch' in request ? request.watch : operation === 'addWatch' || operation === 'setWatches';
  const described = { operation, path, watch, result };
  const detail = detailOf(request);
  return detail === null ? described : { ...described, detail };
}

/** Limits the memory that a recorded exchange takes. */
export function shortened(exchange: Exchange): Exchange {
  const isLong = ({ path }: Operation) => path !== null && path.length > pathLengthMax;
  const cut = <Part extends Operation>(part: Part): Part =>
    isLong(part) ? { ...part, path: `${[...(part.path ?? '')].slice(0, pathLengthMax).join('')}…` } : part;
  return cut(exchange.parts?.some(isLong) ? { ...exchange, parts: exchange.parts.map(cut) } : exchange);
}

function pathOf(request: ClientRequest): string | null {
  if (request.kind === 'getEphemerals') return request.prefix;
  return 'path' in request ? request.path : null;
}

function detailOf(request: ClientRequest): string | null {
  if (request.kind === 'create') return modeName(request.mode);
  if (request.kind === 'addWatch') return request.mode;
  // A careless client can send its credential as the scheme.
  if (request.kind === 'auth' && knownSchemes.includes(request.scheme)) return request.scheme;
  return null;
}

function modeName(mode: CreateMode): string {
  if (typeof mode === 'string') return mode;
  return mode.isSequential ? 'ttlSequential' : 'ttl';
}

/** An exchange that has no packets, or whose caller adds their sizes. */
export function eventExchange(operation: OperationName, result: string, atMs: number): Exchange {
  return { operation, path: null, watch: false, result, atMs, durationMs: 0, requestBytes: 0, replyBytes: 0 };
}
