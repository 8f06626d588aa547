/**
 * Encodes replies: `ReplyHeader` (xid, zxid, error code), then the body on success. See `reply-client.ts` for
 * the decoder.
 */
import { unreachable } from '#base/assert.ts';
import { ByteWriter } from '#base/bytes.ts';
import type { Zxid } from '#base/ids.ts';
import { cachedNamesMin } from '../child-list-cache.ts';
import { zkErrorCodes } from '../errors.ts';
import type {
  ConnectionResponse,
  MultiPartResponse,
  ReadPartResponse,
  ReadResponse,
  WriteResponse,
} from '../requests.ts';
import { writeMultiEnd, writeMultiHeader } from './multi-header.ts';
import { opcodes } from './opcodes.ts';
import { appendPacket } from './packet.ts';
import { writeAcl, writeIdentities, writeStat, writeTexts } from './records.ts';

export type ResponseBody = WriteResponse | ReadResponse | ConnectionResponse;

export interface Reply {
  readonly xid: number;
  /** The last transaction that this member has applied. */
  readonly zxid: Zxid;
  readonly response: ResponseBody;
}

export function encodeReply(reply: Reply): Uint8Array {
  const writer = new ByteWriter();
  appendReply(writer, reply);
  return writer.finish();
}

/** Appends a length-prefixed reply, so that a batch can share one buffer. */
export function appendReply(writer: ByteWriter, { xid, zxid, response }: Reply): void {
  appendPacket(writer, () => {
    writer.writeInt32(xid);
    writer.writeInt64(zxid);
    writer.writeInt32(errorCodeOf(response));
    writeResponse(writer, response);
  });
}

/** Many replies share the same large child list (`ChildListCache`), so its encoding is cached too. */
const encodedLists = new WeakMap<readonly string[], Uint8Array>();

function writeNames(writer: ByteWriter, names: readonly string[]): void {
  if (names.length < cachedNamesMin) {
    writeTexts(writer, names);
    return;
  }
  let bytes = encodedLists.get(names);
  if (bytes === undefined) {
    const listWriter = new ByteWriter();
    writeTexts(listWriter, names);
    bytes = listWriter.finish().slice();
    encodedLists.set(names, bytes);
  }
  writer.writeBytes(bytes);
}

function errorCodeOf(response: ResponseBody): number {
  if (response.kind === 'saslRefused') return zkErrorCodes.authFailed;
  return response.kind === 'error' ? zkErrorCodes[response.error] : zkErrorCodes.ok;
}

function writeResponse(writer: ByteWriter, response: ResponseBody): void {
  switch (response.kind) {
    case 'created':
      writer.writeString(response.path);
      if (response.stat !== null) writeStat(writer, response.stat);
      break;
    case 'stat':
      writeStat(writer, response.stat);
      break;
    case 'data':
      writer.writeBuffer(response.data);
      writeStat(writer, response.stat);
      break;
    case 'acl':
      writeAcl(writer, response.acl);
      writeStat(writer, response.stat);
      break;
    case 'children':
      writeNames(writer, response.names);
      if (response.stat !== null) writeStat(writer, response.stat);
      break;
    case 'multi':
      for (const part of response.parts) writeMultiPart(writer, part);
      writeMultiEnd(writer);
      break;
    case 'childrenNumber':
      writer.writeInt32(response.count);
      break;
    case 'multiRead':
      for (const part of response.parts) writeReadPart(writer, part);
      writeMultiEnd(writer);
      break;
    case 'watchAdded':
      // An `ErrorResponse` with code 0.
      writer.writeInt32(zkErrorCodes.ok);
      break;
    case 'synced':
      writer.writeString(response.path);
      break;
    case 'saslToken':
      writer.writeBuffer(response.token);
      break;
    case 'saslRefused':
      writer.writeBuffer(null);
      break;
    case 'ephemerals':
      writeTexts(writer, response.paths);
      break;
    case 'identities':
      writeIdentities(writer, response.identities);
      break;
    case 'deleted':
    case 'checked':
    case 'empty':
    case 'error':
      break;
    default:
      unreachable(response);
  }
}

/**
 * `MultiResponse`. The reply header of a failed multi has no error, or clients would skip the results. Each
 * `ErrorResult` repeats its code in header and body.
 */
function writeMultiPart(writer: ByteWriter, part: MultiPartResponse): void {
  switch (part.kind) {
    case 'created':
      writeMultiHeader(writer, {
        opcode: part.stat === null ? opcodes.create : opcodes.create2,
        errorCode: zkErrorCodes.ok,
      });
      writeResponse(writer, part);
      break;
    case 'deleted':
      writeMultiHeader(writer, { opcode: opcodes.delete, errorCode: zkErrorCodes.ok });
      break;
    case 'stat':
      writeMultiHeader(writer, { opcode: opcodes.setData, errorCode: zkErrorCodes.ok });
      writeStat(writer, part.stat);
      break;
    case 'checked':
      writeMultiHeader(writer, { opcode: opcodes.check, errorCode: zkErrorCodes.ok });
      break;
    case 'rolledBack':
      writeErrorPart(writer, zkErrorCodes.ok);
      break;
    case 'error':
      writeErrorPart(writer, zkErrorCodes[part.error]);
      break;
    default:
      unreachable(part);
  }
}

/** Uses the same framing as `multi`. */
function writeReadPart(writer: ByteWriter, part: ReadPartResponse): void {
  if (part.kind === 'error') {
    writeErrorPart(writer, zkErrorCodes[part.error]);
    return;
  }
  const opcode = part.kind === 'data' ? opcodes.getData : opcodes.getChildren;
  writeMultiHeader(writer, { opcode, errorCode: zkErrorCodes.ok });
  writeResponse(writer, part);
}

function writeErrorPart(writer: ByteWriter, errorCode: number): void {
  writeMultiHeader(writer, { opcode: opcodes.error, errorCode });
  writer.writeInt32(errorCode);
}

/** The reply to a write whose header has a later zxid than the write, because an earlier reply had that zxid. */
export class DelayedWriteReply extends Uint8Array {
  /** The same reply with the zxid of the write, for the record of the clients. */
  withOwnZxid: Uint8Array = this;

  static encode(reply: Reply, ownZxid: Reply['zxid']): DelayedWriteReply {
    const bytes = encodeReply(reply);
    const packet = new DelayedWriteReply(bytes.length);
    packet.set(bytes);
    packet.withOwnZxid = encodeReply({ ...reply, zxid: ownZxid });
    return packet;
  }
}
