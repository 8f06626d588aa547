/**
 * The log of an ensemble that begins with a tree: who founds it, then the tree as a restore brings it. Every
 * founder's directory holds the same, so whoever is elected first commits it, before any client is served.
 */
import { assert } from '../../../base/assert.ts';
import { MalformedInput } from '../../../base/bytes.ts';
import type { Entry } from '../../../base/entry.ts';
import {
  type Incarnation,
  logIndex,
  type MemberId,
  type Term,
  term,
  type Zxid,
  zxidOf,
} from '../../../base/ids.ts';
import type { Membership } from '../../../base/membership.ts';
import { encodeMembershipRecord } from '../../../base/membership-codec.ts';
import type { Origin } from '../../../zk/command.ts';
import { encodeCommand, stampCommand } from '../../../zk/command-codec.ts';
import { ChunkBuilder } from '../../../zk/restore/chunk-builder.ts';
import { RestoreDigest } from '../../../zk/restore/restore-digest.ts';
import type { RestoreStep } from '../../../zk/restore/restore-step.ts';
import { SnapshotFileReader } from '../../../zk/snapshot-file/file-reader.ts';
import { createStore, type Store } from '../../../zk/store.ts';

export interface RebuildOptions {
  readonly membership: Membership;
  /** Of the entries that bring the tree. */
  readonly term: Term;
  /** A snapshot file, piece by piece. */
  readonly snapshot: Iterable<Uint8Array>;
  /** Wall milliseconds. */
  readonly nowMs: number;
}

export interface FoundingLog {
  /** From entry 1, which every founder's directory has already, on. */
  readonly entries: readonly Entry[];
  /** What they come to. */
  readonly store: Store;
}

/** Throws `MalformedInput` when the snapshot is none, or too large. */
export function foundingLog({ membership, term: at, snapshot, nowMs }: RebuildOptions): FoundingLog {
  const writer = new LogWriter({ membership, term: at, nowMs });
  const restore = writer.restoreId;
  const builder = new ChunkBuilder({ latest: restore });
  const reader = new SnapshotFileReader({ znode: (znode) => builder.add(znode) });
  const digest = new RestoreDigest();
  let chunks = 0;
  const take = (): void => {
    for (let records = builder.take(); records !== null; records = builder.take()) {
      digest.add(restore, { number: chunks, records });
      writer.add({ kind: 'chunk', restore, number: chunks, records });
      chunks += 1;
    }
  };
  writer.add({ kind: 'begin' });
  for (const bytes of snapshot) {
    reader.push(bytes);
    take();
  }
  reader.finish();
  builder.finish();
  take();
  writer.add({ kind: 'commit', restore, chunks, digest: digest.hex });
  return writer;
}

class LogWriter implements FoundingLog {
  readonly entries: Entry[] = [];
  readonly store = createStore();
  /** The zxid of the entry that begins the restore. */
  readonly restoreId: Zxid;
  readonly #term: Term;
  readonly #nowMs: number;
  /** A life that no process of the member has had: its own begin later. */
  readonly #origin: Origin;

  constructor({ membership, term: at, nowMs }: Omit<RebuildOptions, 'snapshot'>) {
    const [first] = membership.voters;
    assert(first !== undefined, 'an ensemble without voters');
    const founder: { readonly id: MemberId; readonly incarnation: Incarnation } = first;
    this.#origin = { member: founder.id, incarnation: founder.incarnation, life: 0 };
    this.#term = at;
    this.#nowMs = nowMs;
    this.#append({
      term: term(1),
      kind: 'membership',
      payload: encodeMembershipRecord({ membership, cause: 'founded' }),
    });
    // Where everything is of term 1, the founding itself had the first zxid.
    this.restoreId = zxidOf(at, at === 1 ? 1 : 0);
  }

  add(step: RestoreStep): void {
    const sequence = this.entries.length;
    const command = encodeCommand({ origin: this.#origin, sequence, body: { kind: 'restore', step } });
    this.#append({ term: this.#term, kind: 'command', payload: stampCommand(this.#nowMs, command) });
  }

  #append(entry: Omit<Entry, 'index'>): void {
    const whole = { ...entry, index: logIndex(this.entries.length + 1) };
    const { command } = this.store.apply(whole);
    if (command?.answer.kind === 'restoreRefused') throw new MalformedInput(command.answer.reason);
    this.entries.push(whole);
  }
}
