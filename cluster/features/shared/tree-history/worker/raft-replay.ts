/** Replays the log of the Raft and Paxos engines. It holds requests, so only a replay shows their effects. */
import { ByteReader } from '#base/bytes.ts';
import type { Entry } from '#base/entry.ts';
import { readMembershipRecord } from '#base/membership-codec.ts';
import { applyEntry } from '#engine/store/apply-entry.ts';
import { proposalTimeMs } from '#engine/store/command-codec.ts';
import { digestOf, type StoreState } from '#engine/store/store-state.ts';
import type { Replay, Transaction } from './replay.ts';
import type { StatePoint } from './wal-reader.ts';

export interface RaftLogs {
  /** The committed entries after a state, up to the zxid `to`. */
  entriesAfter(from: StatePoint, to: number): Promise<readonly Entry[]>;
  /** The digests of the snapshots and backups of a zxid. */
  digestsAt(zxid: number): readonly string[];
}

export function raftReplay(state: StoreState, logs: RaftLogs): Replay {
  return {
    first: state.zxid,
    firstIndex: state.appliedIndex,
    get tree() {
      return state.tree;
    },
    canStopEarly: true,
    async advance(to) {
      const { appliedIndex: index, term, zxid } = state;
      return applyAll(state, await logs.entriesAfter({ index, term, zxid }, to));
    },
    isConfirmed() {
      const digests = logs.digestsAt(state.zxid);
      return digests.length === 0 || digests.includes(digestOf(state));
    },
  };
}

function* applyAll(state: StoreState, entries: readonly Entry[]): Generator<Transaction, void> {
  for (const entry of entries) {
    const { zxid, command } = applyEntry(state, entry);
    const { index, kind, payload } = entry;
    if (command !== null) {
      const { body, origin } = command;
      const operation = body.kind === 'write' ? body.request.kind : body.kind;
      const session = 'session' in body ? body.session : 0;
      yield { zxid, index, timeMs: proposalTimeMs(payload), operation, session, origin: origin.member };
      continue;
    }
    const isRecovery =
      kind === 'membership' && readMembershipRecord(new ByteReader(payload)).cause === 'recovered';
    // A membership entry has no time. The members describe the ensemble as soon as they serve again.
    const next = isRecovery ? entries.find((it) => it.index > index && it.kind === 'command') : undefined;
    const timeMs = next === undefined ? null : proposalTimeMs(next.payload);
    yield {
      zxid,
      index,
      timeMs,
      operation: isRecovery ? 'membership' : 'noop',
      session: 0,
      origin: 0,
      isRecovery,
    };
  }
}
