/**
 * Encodes replies: `ReplyHeader` (xid, zxid, error code), then the body on success. See `reply-client.ts` for
 * the decoder.
 */
import { unreachable } from '../../base/assert.ts';
import { ByteWriter } from '../../base/bytes.ts';
import type { Zxid } from '../../base/ids.ts';
import { zkErrorCodes } from '../errors.ts';
import { listedNamesMin } from '../last-list.ts';
import type {
  ConnectionAnswer,
  MultiPartAnswer,
  ReadAnswer,
  ReadPartAnswer,
  WriteAnswer,
} from '../requests.ts';
import { writeMultiEnd, writeMultiHeader } from './multi-header.ts';
import { opcodes } from './opcodes.ts';
import { appendPacket } from './packet.ts';
import { writeAcl, writeIdentities, writeStat, writeTexts } from './records.ts';

export type ReplyAnswer = WriteAnswer | ReadAnswer | ConnectionAnswer;

export interface Reply {
  readonly xid: number;
  /** The last transaction that this member has applied. */
  readonly zxid: Zxid;
  readonly answer: ReplyAnswer;
}

export function encodeReply(reply: Reply): Uint8Array {
  const writer = new ByteWriter();
  appendReply(writer, reply);
  return writer.finish();
}

/** Appends a length-prefixed reply, so that a batch can share one buffer. */
export function appendReply(writer: ByteWriter, { xid, zxid, answer }: Reply): void {
  appendPacket(writer, () => {
    writer.writeInt32(xid);
    writer.writeInt64(zxid);
    writer.writeInt32(errorCodeOf(answer));
    writeAnswer(writer, answer);
  });
}

/** Many replies share the same large child list (`ChildListCache`), so its encoding is cached too. */
const encodedLists = new WeakMap<readonly string[], Uint8Array>();

function writeNames(writer: ByteWriter, names: readonly string[]): void {
  if (names.length < listedNamesMin) {
    writeTexts(writer, names);
    return;
  }
  let bytes = encodedLists.get(names);
  if (bytes === undefined) {
    const own = new ByteWriter();
    writeTexts(own, names);
    bytes = own.finish().slice();
    encodedLists.set(names, bytes);
  }
  writer.writeBytes(bytes);
}

function errorCodeOf(answer: ReplyAnswer): number {
  if (answer.kind === 'saslRefused') return zkErrorCodes.authFailed;
  return answer.kind === 'error' ? zkErrorCodes[answer.error] : zkErrorCodes.ok;
}

function writeAnswer(writer: ByteWriter, answer: ReplyAnswer): void {
  switch (answer.kind) {
    case 'created':
      writer.writeString(answer.path);
      if (answer.stat !== null) writeStat(writer, answer.stat);
      break;
    case 'stat':
      writeStat(writer, answer.stat);
      break;
    case 'data':
      writer.writeBuffer(answer.data);
      writeStat(writer, answer.stat);
      break;
    case 'acl':
      writeAcl(writer, answer.acl);
      writeStat(writer, answer.stat);
      break;
    case 'children':
      writeNames(writer, answer.names);
      if (answer.stat !== null) writeStat(writer, answer.stat);
      break;
    case 'multi':
      for (const part of answer.parts) writeMultiPart(writer, part);
      writeMultiEnd(writer);
      break;
    case 'childrenNumber':
      writer.writeInt32(answer.count);
      break;
    case 'multiRead':
      for (const part of answer.parts) writeReadPart(writer, part);
      writeMultiEnd(writer);
      break;
    case 'watchAdded':
      // An `ErrorResponse` with code 0.
      writer.writeInt32(zkErrorCodes.ok);
      break;
    case 'synced':
      writer.writeString(answer.path);
      break;
    case 'saslToken':
      writer.writeBuffer(answer.token);
      break;
    case 'saslRefused':
      writer.writeBuffer(null);
      break;
    case 'ephemerals':
      writeTexts(writer, answer.paths);
      break;
    case 'identities':
      writeIdentities(writer, answer.identities);
      break;
    case 'deleted':
    case 'checked':
    case 'empty':
    case 'error':
      break;
    default:
      unreachable(answer);
  }
}

/**
 * `MultiResponse`. The reply header of a failed multi has no error, or clients would skip the results. Each
 * `ErrorResult` repeats its code in header and body.
 */
function writeMultiPart(writer: ByteWriter, part: MultiPartAnswer): void {
  switch (part.kind) {
    case 'created':
      writeMultiHeader(writer, {
        opcode: part.stat === null ? opcodes.create : opcodes.create2,
        errorCode: zkErrorCodes.ok,
      });
      writeAnswer(writer, part);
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
function writeReadPart(writer: ByteWriter, part: ReadPartAnswer): void {
  if (part.kind === 'error') {
    writeErrorPart(writer, zkErrorCodes[part.error]);
    return;
  }
  const opcode = part.kind === 'data' ? opcodes.getData : opcodes.getChildren;
  writeMultiHeader(writer, { opcode, errorCode: zkErrorCodes.ok });
  writeAnswer(writer, part);
}

function writeErrorPart(writer: ByteWriter, errorCode: number): void {
  writeMultiHeader(writer, { opcode: opcodes.error, errorCode });
  writer.writeInt32(errorCode);
}
