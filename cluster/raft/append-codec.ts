/** Binary encoding of appendEntries messages. */
import { ByteReader, type ByteWriter, MalformedInput } from '../base/bytes.ts';
import type { Entry, EntryKind } from '../base/entry.ts';
import { nextIndex, type Term } from '../base/ids.ts';
import { readMembershipRecord } from '../base/membership-codec.ts';
import { readIndex, readTerm } from './codec-fields.ts';
import type { AppendEntries } from './messages.ts';

const kinds = ['command', 'noop', 'membership'] as const satisfies readonly EntryKind[];
const kindCodes = { command: 0, noop: 1, membership: 2 } as const satisfies Record<EntryKind, number>;
/** Term, kind, length. */
const entryHeaderBytes = 4 + 1 + 4;
/** Upper estimate for kind, term, previous entry, commit index and entry count. */
const fieldsBytes = 64;

export function estimateAppendBytes({ entries }: AppendEntries): number {
  let bytes = fieldsBytes;
  for (const entry of entries) bytes += entryHeaderBytes + entry.payload.length;
  return bytes;
}

/** Entry indexes are omitted because they follow consecutively from `previousIndex`. */
export function writeAppend(writer: ByteWriter, message: AppendEntries): void {
  writer.writeInt64(message.previousIndex);
  writer.writeUint32(message.previousTerm);
  writer.writeInt64(message.commit);
  writer.writeInt32(message.entries.length);
  for (const entry of message.entries) {
    writer.writeUint32(entry.term);
    writer.writeUint8(kindCodes[entry.kind]);
    writer.writeBuffer(entry.payload);
  }
}

export function readAppend(reader: ByteReader, term: Term): AppendEntries {
  const previousIndex = readIndex(reader);
  const previousTerm = readTerm(reader);
  const commit = readIndex(reader);
  const count = reader.readCount(entryHeaderBytes);
  const entries: Entry[] = [];
  let index = previousIndex;
  let lastTerm = previousTerm;
  for (let read = 0; read < count; read += 1) {
    if (index === Number.MAX_SAFE_INTEGER) throw new MalformedInput('log index overflow');
    index = nextIndex(index);
    const entryTerm = readTerm(reader);
    if (entryTerm < lastTerm) throw new MalformedInput('entry terms decrease');
    lastTerm = entryTerm;
    const kind = kinds[reader.readUint8()];
    if (kind === undefined) throw new MalformedInput('unknown entry kind');
    const payload = reader.readBuffer();
    if (payload === null) throw new MalformedInput('entry has no payload');
    if (kind === 'membership') validateMembership(payload);
    entries.push({ index, term: entryTerm, kind, payload });
  }
  if (lastTerm > term) throw new MalformedInput('entry term exceeds the leader term');
  return { kind: 'appendEntries', term, previousIndex, previousTerm, commit, entries };
}

/** Keeps invalid memberships out of the log. */
function validateMembership(payload: Uint8Array): void {
  const reader = new ByteReader(payload);
  readMembershipRecord(reader);
  reader.expectEnd();
}
