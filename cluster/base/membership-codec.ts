/** Binary format of the membership records in log entries and snapshots. */
import { type ByteReader, ByteWriter, MalformedInput } from './bytes.ts';
import { incarnation, memberId } from './ids.ts';
import {
  findMembershipError,
  type MemberIdentity,
  type MembershipCause,
  type MembershipRecord,
} from './membership.ts';

const version = 1;
const causes = ['founded', 'changed', 'recovered'] as const satisfies readonly MembershipCause[];

export function encodeMembershipRecord(record: MembershipRecord): Uint8Array {
  const { membership, cause } = record;
  const writer = new ByteWriter();
  writer.writeUint8(version);
  writer.writeUint8(causes.indexOf(cause));
  for (const identities of [
    membership.voters,
    membership.outgoing,
    membership.learners,
    membership.removed,
  ]) {
    writeIdentities(writer, identities);
  }
  return writer.finish();
}

/** Throws `MalformedInput` if the encoding or the membership is invalid. */
export function readMembershipRecord(reader: ByteReader): MembershipRecord {
  const format = reader.readUint8();
  if (format !== version) throw new MalformedInput(`unsupported membership format ${format}`);
  const cause = causes[reader.readUint8()];
  if (cause === undefined) throw new MalformedInput('unknown membership cause');
  const voters = readIdentities(reader);
  const outgoing = readIdentities(reader);
  const learners = readIdentities(reader);
  const membership = { voters, outgoing, learners, removed: readIdentities(reader) };
  const error = findMembershipError(membership);
  if (error !== null) throw new MalformedInput(error);
  return { membership, cause };
}

function writeIdentities(writer: ByteWriter, identities: readonly MemberIdentity[]): void {
  writer.writeInt32(identities.length);
  for (const identity of identities) {
    writer.writeUint8(identity.id);
    writer.writeInt64(identity.incarnation);
  }
}

function readIdentities(reader: ByteReader): readonly MemberIdentity[] {
  const identities: MemberIdentity[] = [];
  for (let remaining = reader.readCount(9); remaining > 0; remaining -= 1) {
    const id = reader.readUint8();
    const rawIncarnation = reader.readSafeInteger();
    if (id === 0 || rawIncarnation >= 2 ** 48) throw new MalformedInput('invalid member identity');
    identities.push({ id: memberId(id), incarnation: incarnation(rawIncarnation) });
  }
  return identities;
}
