/**
 * Fuzz targets for peer messages and on-disk formats. Checksums are recomputed so that input reaches the
 * parsers.
 */
import { ByteReader, ByteWriter } from '#base/bytes.ts';
import { crc32c } from '#base/checksum.ts';
import { clusterId, incarnation, logIndex, memberId, term, zxid } from '#base/ids.ts';
import { emptyMembership } from '#base/membership.ts';
import { encodeMembershipRecord, readMembershipRecord } from '#base/membership-codec.ts';
import { decodeHardState, encodeHardState } from '#engine/consensus/hard-state-codec.ts';
import { paxosCodec } from '#engine/paxos/codec.ts';
import { raftCodec } from '#engine/raft/codec.ts';
import { decodePeerMessage, encodePeerMessage } from '#engine/replica/peers/peer-message.ts';
import { helloBytes, makeHello, readHello } from '#engine/runtime/peer-handshake.ts';
import { openAcl } from '#engine/store/acl.ts';
import { checkCommand, decodeCommand, encodeCommand, stampCommand } from '#engine/store/command-codec.ts';
import { createStore } from '#engine/store/store.ts';
import { bytesOf } from '#engine/store/testing/image.ts';
import { create, logWith } from '#engine/store/testing/log.ts';
import { encodeFrame, readFrame } from '#engine/wal/frame.ts';
import { type Item, readItems, writeItem } from '#engine/wal/item.ts';
import { encodeSegmentStart, readSegmentStart } from '#engine/wal/segment.ts';
import {
  decodeSnapshotFooter,
  decodeSnapshotHeader,
  encodeSnapshotFooter,
  encodeSnapshotHeader,
} from '#engine/wal/snapshot-format.ts';
import type { FuzzedDecoder } from './fuzz.ts';

const cluster = clusterId(7);
const origin = { member: memberId(1), incarnation: incarnation(5), life: 1 };
const secret = new Uint8Array(32);
const self = { cluster, self: memberId(1), incarnation: incarnation(5), secret };
const other = { cluster, self: memberId(2), incarnation: incarnation(6), secret };
const identity = { id: memberId(1), incarnation: incarnation(5) };
const membership = { ...emptyMembership, voters: [identity], learners: [{ ...identity, id: memberId(2) }] };
const record = encodeMembershipRecord({ membership, cause: 'changed' });

const createPart = { kind: 'create', wantsStat: true, path: '/a', data: record, acl: openAcl } as const;
const parts = [
  { ...createPart, mode: 'ephemeral' },
  { kind: 'delete', path: '/a', version: 1 },
] as const;
const session = logWith().session;
const commands = [
  { kind: 'createSession', timeoutMs: 4_000, password: secret },
  { kind: 'write', session, auth: [{ scheme: 'ip', id: '::1' }], request: { kind: 'multi', parts } },
  { kind: 'closeSession', session },
  { kind: 'restore', step: { kind: 'chunk', restore: zxid(1), number: 0, records: record } },
  { kind: 'restore', step: { kind: 'commit', restore: zxid(1), chunks: 1, digest: '0'.repeat(16) } },
] as const;
const encodedCommands = commands.map((body) => encodeCommand({ origin, sequence: 3, body }));

const entry = (index: number, kind: 'command' | 'noop' | 'membership', payload: Uint8Array) =>
  ({ index: logIndex(index), term: term(2), kind, payload }) as const;
const entries = [entry(3, 'command', secret), entry(4, 'membership', record), entry(5, 'noop', secret)];
const append = { term: term(2), previousIndex: logIndex(2), previousTerm: term(1), commit: logIndex(2) };
const accepted = { ballot: term(11), slot: logIndex(4) };
const proposed = { ballot: term(22), firstSlot: logIndex(1), chosen: logIndex(0), values: entries };
const paxosMessages = [
  { kind: 'prepare', ballot: term(22), firstSlot: logIndex(3), accepted, reason: 'noLeader' },
  { kind: 'promise', ...proposed, accepted, lost: accepted, snapshot: accepted },
  { kind: 'accept', ...proposed },
  { kind: 'outOfOrder', ballot: term(22), firstSlot: logIndex(9), expectedSlot: logIndex(3) },
] as const;

/** Apart from appends, every message consists of a type byte followed by numbers. */
const shortMessages = Array.from({ length: 18 }, (_, kind) =>
  Uint8Array.of(kind, 0, 0, 0, 2, ...new Uint8Array(40)),
);

const last = { index: logIndex(5), term: term(2) };
const items: readonly Item[] = [
  ...entries.map((logEntry): Item => ({ kind: 'entry', entry: logEntry })),
  {
    kind: 'hardState',
    hardState: { version: 1, bytes: encodeHardState({ term: term(2), votedFor: identity }) },
  },
];
const payload = new ByteWriter();
for (const item of items) writeItem(payload, item);
const position = { seed: 9, offset: 0 };
const wal = { cluster, member: memberId(1), incarnation: incarnation(5) };
const start = { life: 1, previous: { segment: 0, bytes: 0 }, last, hardState: { version: 0, bytes: null } };
const snapshotMetadata = { ...last, zxid: zxid(5), digest: '0'.repeat(16), membership };

/** Returns a copy with the CRC of the preceding bytes written at `at`. */
function withChecksum(bytes: Uint8Array, { at = bytes.length - 4, seed = 0 } = {}): Uint8Array {
  const copy = bytes.slice();
  if (at >= 0 && at + 4 <= copy.length) {
    new DataView(copy.buffer).setUint32(at, crc32c(copy.subarray(0, at), seed));
  }
  return copy;
}

/** Returns a copy with valid header and payload checksums. */
function withFrameChecksums(bytes: Uint8Array): Uint8Array {
  const copy = bytes.slice();
  if (copy.length < 32) return copy;
  new DataView(copy.buffer).setUint32(12, crc32c(copy.subarray(32)));
  return withChecksum(copy, { at: 28, seed: position.seed });
}

const peers: readonly FuzzedDecoder[] = [
  {
    name: 'consensus messages',
    samples: [raftCodec.encode({ kind: 'appendEntries', ...append, entries }), ...shortMessages],
    read: (input) => void raftCodec.decode(input),
  },
  {
    name: 'Paxos messages',
    samples: paxosMessages.map((message) => paxosCodec.encode(message)),
    read: (input) => void paxosCodec.decode(input),
  },
  {
    name: 'peer messages',
    samples: [
      encodePeerMessage({ kind: 'forward', term: term(2), commands: encodedCommands }),
      encodePeerMessage({ kind: 'hello', term: term(2), origin }),
      encodePeerMessage({ kind: 'touch', term: term(3), life: 2, sentAtMs: 9, sessions: [session, session] }),
      encodePeerMessage({ kind: 'digest', index: logIndex(4), digest: '0'.repeat(16) }),
      ...shortMessages,
    ],
    read: (input) => void decodePeerMessage(input),
  },
  {
    name: 'peer hellos',
    samples: [makeHello(other, memberId(1))],
    // The transport always reads exactly `helloBytes` bytes.
    read: (input) => void (input.length === helloBytes && readHello(input, self)),
  },
  {
    name: 'memberships',
    samples: [record],
    read: (input) => void readMembershipRecord(new ByteReader(input)),
  },
  { name: 'forwarded commands', samples: encodedCommands, read: checkCommand },
  {
    name: 'logged commands',
    samples: encodedCommands.map((encoded) => stampCommand(1_000, encoded)),
    read: (input) => void decodeCommand(input),
  },
];

const disk: readonly FuzzedDecoder[] = [
  {
    name: 'hard state',
    samples: [encodeHardState({ term: term(2), votedFor: identity })],
    read: (input) => void decodeHardState(input),
  },
  {
    name: 'WAL items',
    samples: [payload.finish()],
    read: (input) => void readItems(new ByteReader(input)),
  },
  {
    name: 'WAL frames',
    samples: [encodeFrame(items, position, last)],
    read: (input) => void (input.length > 0 && readFrame(withFrameChecksums(input), position)),
  },
  {
    name: 'WAL segment headers',
    samples: [encodeSegmentStart(wal, 1, start)],
    read: (input) => void readSegmentStart(input, position.seed),
  },
  {
    name: 'snapshot headers',
    samples: [encodeSnapshotHeader(snapshotMetadata, cluster)],
    read: (input) => void decodeSnapshotHeader(withChecksum(input), cluster),
  },
  {
    name: 'snapshot footers',
    samples: [encodeSnapshotFooter({ chunks: 2, bytes: 100, checksum: 5 })],
    read: (input) => void decodeSnapshotFooter(withChecksum(input)),
  },
  {
    name: 'store images',
    samples: [
      bytesOf(
        logWith(create('/a', { data: 'x' }), create('/a/b', { mode: 'ephemeral' })).log.store.beginImage(),
      ),
    ],
    read: (input) => {
      const loader = createStore().loader();
      loader.push(input);
      loader.finish();
    },
  },
];

export const memberDecoders: readonly FuzzedDecoder[] = [...peers, ...disk];
