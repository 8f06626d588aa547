/** The wire format between members: a kind byte followed by the body. Consensus messages are opaque. */

import { unreachable } from '#base/assert.ts';
import { ByteReader, ByteWriter, MalformedInput } from '#base/bytes.ts';
import {
  incarnation,
  type LogIndex,
  logIndex,
  type MemberId,
  memberId,
  type SessionId,
  sessionId,
  type Term,
  term,
} from '#base/ids.ts';
import type { MemberIdentity } from '#base/membership.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { Origin } from '#engine/store/command.ts';
import { checkCommand } from '#engine/store/command-codec.ts';

interface Touched {
  /** The boot of the member whose monotonic clock gave `sentAtMs`. */
  readonly life: number;
  readonly sentAtMs: number;
  readonly sessions: readonly SessionId[];
}

export type PeerMessage =
  | { readonly kind: 'consensus'; readonly message: Uint8Array }
  /** Asks the leader of `term` where this origin should resume forwarding. */
  | { readonly kind: 'hello'; readonly term: Term; readonly origin: Origin }
  /** The response to `hello`: the leader has this origin's commands up to `sequence`. */
  | { readonly kind: 'welcome'; readonly term: Term; readonly origin: Origin; readonly sequence: number }
  /** Encoded commands with consecutive sequences. */
  | { readonly kind: 'forward'; readonly term: Term; readonly commands: readonly Uint8Array[] }
  /** Tells the leader of `term` which sessions have been active. */
  | ({ readonly kind: 'touch'; readonly term: Term } & Touched)
  /** The sessions of a `touch` that no leader can expire within their timeout from `sentAtMs`. */
  | ({ readonly kind: 'touchReply' } & Touched)
  /** The leader of `term` asks for a `termReply` from each member that knows no newer term. */
  | { readonly kind: 'termRequest'; readonly term: Term; readonly round: number }
  | { readonly kind: 'termReply'; readonly term: Term; readonly round: number }
  /** Measures a link's round trip; `token` comes back in the reply. */
  | { readonly kind: 'probe'; readonly token: number }
  | { readonly kind: 'probeReply'; readonly token: number }
  /** A `lengthMax` of 0 requests only the snapshot's size. */
  | {
      readonly kind: 'snapshotRequest';
      readonly index: LogIndex;
      readonly offset: number;
      readonly lengthMax: number;
    }
  | {
      readonly kind: 'snapshotChunk';
      readonly index: LogIndex;
      readonly totalBytes: number;
      readonly offset: number;
      readonly bytes: Uint8Array;
    }
  /** The requested snapshot is missing or unreadable. */
  | { readonly kind: 'snapshotGone'; readonly index: LogIndex }
  /** The digest of the sender's store at applied index `index`. */
  | { readonly kind: 'digest'; readonly index: LogIndex; readonly digest: string }
  /** Requests a leadership transfer. If `to` is null, the leader chooses the target. */
  | { readonly kind: 'handOver'; readonly to: MemberId | null }
  /** Notifies a member that its incarnation was removed from the ensemble. */
  | { readonly kind: 'removed'; readonly identity: MemberIdentity };

export type PeerMessageOf<Kind extends PeerMessage['kind']> = Extract<PeerMessage, { readonly kind: Kind }>;

/** Values from 128 are reserved for the signals of idle mode, which never reach the replica. */
const kindBytes = {
  consensus: 1,
  hello: 2,
  welcome: 3,
  forward: 4,
  touch: 5,
  probe: 6,
  probeReply: 7,
  snapshotRequest: 8,
  snapshotChunk: 9,
  snapshotGone: 10,
  digest: 11,
  removed: 12,
  handOver: 13,
  touchReply: 14,
  termRequest: 15,
  termReply: 16,
} as const;

const digestPattern = /^[0-9a-f]{16}$/;

export function encodePeerMessage(message: PeerMessage): Uint8Array {
  const writer = new ByteWriter(sizeHint(message));
  writer.writeUint8(kindBytes[message.kind]);
  if (message.kind === 'consensus') writer.writeBytes(message.message);
  else encodeBody(writer, message);
  return writer.finish();
}

function sizeHint(message: PeerMessage): number {
  if (message.kind === 'consensus') return message.message.length + 1;
  return message.kind === 'snapshotChunk' ? message.bytes.length + 64 : 256;
}

function encodeBody(writer: ByteWriter, message: Exclude<PeerMessage, PeerMessageOf<'consensus'>>): void {
  switch (message.kind) {
    case 'hello':
      writer.writeInt32(message.term);
      writeOrigin(writer, message.origin);
      break;
    case 'welcome':
      writer.writeInt32(message.term);
      writeOrigin(writer, message.origin);
      writer.writeInt64(message.sequence);
      break;
    case 'forward':
      writer.writeInt32(message.term);
      writer.writeInt32(message.commands.length);
      for (const command of message.commands) writer.writeBuffer(command);
      break;
    case 'touch':
      writer.writeInt32(message.term);
      writeTouched(writer, message);
      break;
    case 'touchReply':
      writeTouched(writer, message);
      break;
    case 'termRequest':
    case 'termReply':
      writer.writeInt32(message.term);
      writer.writeInt64(message.round);
      break;
    case 'probe':
    case 'probeReply':
      writer.writeInt64(message.token);
      break;
    case 'snapshotRequest':
      writer.writeInt64(message.index);
      writer.writeInt64(message.offset);
      writer.writeInt32(message.lengthMax);
      break;
    case 'snapshotChunk':
      writer.writeInt64(message.index);
      writer.writeInt64(message.totalBytes);
      writer.writeInt64(message.offset);
      writer.writeBuffer(message.bytes);
      break;
    case 'snapshotGone':
      writer.writeInt64(message.index);
      break;
    case 'digest':
      writer.writeInt64(message.index);
      writer.writeString(message.digest);
      break;
    case 'handOver':
      writer.writeUint8(message.to ?? 0);
      break;
    case 'removed':
      writer.writeUint8(message.identity.id);
      writer.writeInt64(message.identity.incarnation);
      break;
    default:
      unreachable(message);
  }
}

export function decodePeerMessage(frame: Uint8Array): Result<PeerMessage, string> {
  try {
    return ok(decode(new ByteReader(frame)));
  } catch (failure) {
    if (failure instanceof MalformedInput) return fail(failure.message);
    throw failure;
  }
}

function decode(reader: ByteReader): PeerMessage {
  const kind = reader.readUint8();
  if (kind === kindBytes.consensus) {
    return { kind: 'consensus', message: reader.readBytes(reader.remaining) };
  }
  const message = decodeBody(kind, reader);
  reader.expectEnd();
  return message;
}

function decodeBody(kind: number, reader: ByteReader): PeerMessage {
  switch (kind) {
    case kindBytes.hello:
      return { kind: 'hello', term: readTerm(reader), origin: readOrigin(reader) };
    case kindBytes.welcome:
      return {
        kind: 'welcome',
        term: readTerm(reader),
        origin: readOrigin(reader),
        sequence: reader.readSafeInteger(),
      };
    case kindBytes.forward: {
      const leaderTerm = readTerm(reader);
      const commands: Uint8Array[] = [];
      for (let left = reader.readCount(4); left > 0; left -= 1) {
        const command = reader.readBuffer();
        if (command === null) throw new MalformedInput('a forwarded command is missing');
        checkCommand(command);
        commands.push(command);
      }
      return { kind: 'forward', term: leaderTerm, commands };
    }
    case kindBytes.touch:
      return { kind: 'touch', term: readTerm(reader), ...readTouched(reader) };
    case kindBytes.touchReply:
      return { kind: 'touchReply', ...readTouched(reader) };
    case kindBytes.termRequest:
      return { kind: 'termRequest', term: readTerm(reader), round: reader.readSafeInteger() };
    case kindBytes.termReply:
      return { kind: 'termReply', term: readTerm(reader), round: reader.readSafeInteger() };
    case kindBytes.probe:
      return { kind: 'probe', token: reader.readSafeInteger() };
    case kindBytes.probeReply:
      return { kind: 'probeReply', token: reader.readSafeInteger() };
    default:
      return decodeMaintenance(kind, reader);
  }
}

function decodeMaintenance(kind: number, reader: ByteReader): PeerMessage {
  switch (kind) {
    case kindBytes.snapshotRequest: {
      const position = { index: readIndex(reader), offset: reader.readSafeInteger() };
      const lengthMax = reader.readInt32();
      if (lengthMax < 0) throw new MalformedInput(`negative chunk length ${lengthMax}`);
      return { kind: 'snapshotRequest', ...position, lengthMax };
    }
    case kindBytes.snapshotChunk: {
      const position = {
        index: readIndex(reader),
        totalBytes: reader.readSafeInteger(),
        offset: reader.readSafeInteger(),
      };
      const bytes = reader.readBuffer();
      if (bytes === null || position.offset + bytes.length > position.totalBytes)
        throw new MalformedInput('snapshot chunk out of range');
      return { kind: 'snapshotChunk', ...position, bytes };
    }
    case kindBytes.snapshotGone:
      return { kind: 'snapshotGone', index: readIndex(reader) };
    case kindBytes.digest: {
      const index = readIndex(reader);
      const digest = reader.readString() ?? '';
      if (!digestPattern.test(digest)) throw new MalformedInput('invalid digest');
      return { kind: 'digest', index, digest };
    }
    case kindBytes.handOver: {
      const to = reader.readUint8();
      return { kind: 'handOver', to: to === 0 ? null : memberId(to) };
    }
    case kindBytes.removed:
      return { kind: 'removed', identity: readMemberIdentity(reader) };
    default:
      throw new MalformedInput(`unknown kind of peer message ${kind}`);
  }
}

function readTerm(reader: ByteReader): Term {
  const value = reader.readInt32();
  if (value < 0 || value >= 2 ** 21) throw new MalformedInput(`term ${value} out of range`);
  return term(value);
}

function readIndex(reader: ByteReader): LogIndex {
  return logIndex(reader.readSafeInteger());
}

function readMemberIdentity(reader: ByteReader): MemberIdentity {
  const id = reader.readUint8();
  const rawIncarnation = reader.readSafeInteger();
  if (id === 0 || rawIncarnation >= 2 ** 48) throw new MalformedInput('invalid member identity');
  return { id: memberId(id), incarnation: incarnation(rawIncarnation) };
}

function writeTouched(writer: ByteWriter, { life, sentAtMs, sessions }: Touched): void {
  writer.writeInt64(life);
  writer.writeInt64(sentAtMs);
  writer.writeInt32(sessions.length);
  for (const session of sessions) writer.writeInt64(session);
}

function readTouched(reader: ByteReader): Touched {
  const life = reader.readSafeInteger();
  const sentAtMs = reader.readSafeInteger();
  const sessions = Array.from({ length: reader.readCount(8) }, () => sessionId(reader.readSafeInteger()));
  return { life, sentAtMs, sessions };
}

function writeOrigin(writer: ByteWriter, origin: Origin): void {
  writer.writeUint8(origin.member);
  writer.writeInt64(origin.incarnation);
  writer.writeInt64(origin.life);
}

function readOrigin(reader: ByteReader): Origin {
  const { id, incarnation: originIncarnation } = readMemberIdentity(reader);
  return { member: id, incarnation: originIncarnation, life: reader.readSafeInteger() };
}
