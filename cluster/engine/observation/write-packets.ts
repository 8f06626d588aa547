/** Finds the paths and values of an acknowledged write in its request and its reply, without decoding either. */

import { int32At } from '#base/frames.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { replyHeaderBytes } from './exchange.ts';
import { type Field, type WriteRecorder, writeKinds } from './write-records.ts';

/** A request starts with its xid and opcode. */
const requestHeaderBytes = 8;
/** Each operation of a `multi` starts with its opcode, the flag `done` and an error code. */
const multiHeaderBytes = 9;
const statBytes = 68;
/** The flags of the two ephemeral create modes. */
const ephemeralFlags = [1, 3];

/** `request` and `reply` are the starts of their frames. */
type Exchange = Readonly<Record<'request' | 'reply' | 'session', Field>>;

/** Records the write. Returns its kind, that of the last operation for a `multi`, or null if nothing was written. */
export function recordWrite(recorder: WriteRecorder, { request, reply, session }: Exchange): number | null {
  const zxid = { bytes: reply.bytes, at: reply.at + 4 };
  const asked = { bytes: request.bytes, at: request.at + requestHeaderBytes };
  const answered = { bytes: reply.bytes, at: reply.at + replyHeaderBytes };
  const record = (opcode: number): number | null => {
    const kind = kindOf(opcode, asked);
    if (kind === null) return null;
    const hasValue = kind !== writeKinds.delete && kind !== writeKinds.setAcl;
    const value = hasValue ? { bytes: asked.bytes, at: afterBuffer(asked.bytes, asked.at) } : undefined;
    // Only the reply has the name of a sequential znode.
    recorder.add(kind, { zxid, session, path: isCreate(opcode) ? answered : asked, value });
    return kind;
  };
  const opcode = int32At(request.bytes, request.at + 4);
  if (opcode !== opcodes.multi) return record(opcode);
  let kind: number | null = null;
  // Every result of a failed `multi` is an error.
  while (asked.bytes[asked.at + 4] === 0 && int32At(answered.bytes, answered.at) !== opcodes.error) {
    const part = int32At(asked.bytes, asked.at);
    const result = int32At(answered.bytes, answered.at);
    asked.at += multiHeaderBytes;
    answered.at += multiHeaderBytes;
    kind = record(part) ?? kind;
    asked.at = lastNumberAt(part, asked) + (part === opcodes.createTtl ? 12 : 4);
    if (isCreate(result)) answered.at = afterBuffer(answered.bytes, answered.at);
    if (result === opcodes.create2 || result === opcodes.setData) answered.at += statBytes;
  }
  return kind;
}

function isCreate(opcode: number): boolean {
  return (
    opcode === opcodes.create ||
    opcode === opcodes.create2 ||
    opcode === opcodes.createContainer ||
    opcode === opcodes.createTtl
  );
}

function kindOf(opcode: number, body: Field): number | null {
  if (opcode === opcodes.setData) return writeKinds.setData;
  if (opcode === opcodes.setAcl) return writeKinds.setAcl;
  if (opcode === opcodes.delete) return writeKinds.delete;
  if (!isCreate(opcode)) return null;
  return ephemeralFlags.includes(int32At(body.bytes, lastNumberAt(opcode, body)))
    ? writeKinds.createEphemeral
    : writeKinds.create;
}

/** The position of the flags of a create, or of the version of another operation of a `multi`. */
function lastNumberAt(opcode: number, { bytes, at: pathAt }: Field): number {
  const dataAt = afterBuffer(bytes, pathAt);
  if (!isCreate(opcode)) return opcode === opcodes.setData ? afterBuffer(bytes, dataAt) : dataAt;
  const aclAt = afterBuffer(bytes, dataAt);
  let at = aclAt + 4;
  // An entry of the ACL has its permissions, a scheme and an id.
  for (let left = int32At(bytes, aclAt); left > 0 && at < bytes.length; left -= 1)
    at = afterBuffer(bytes, afterBuffer(bytes, at + 4));
  return at;
}

/** A null buffer has the length -1. */
function afterBuffer(bytes: Uint8Array, at: number): number {
  return at + 4 + Math.max(0, int32At(bytes, at));
}
