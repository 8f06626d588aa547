/** Replays the log of the Raft and Paxos engines. It holds requests, so only a replay shows their effects. */

import { ByteReader } from '#base/bytes.ts';
import type { Entry } from '#base/entry.ts';
import { zxidOf } from '#base/ids.ts';
import { readMembershipRecord } from '#base/membership-codec.ts';
import { applyEntry } from '#engine/store/apply-entry.ts';
import { proposalTimeMs } from '#engine/store/command-codec.ts';
import { digestOf, type StoreState } from '#engine/store/store-state.ts';
import type { Goal, Replay, Transaction } from './replay.ts';
import type { StatePoint } from './wal-reader.ts';

export interface RaftLogs {
  /** The committed entries after a state, up to the zxid `to`. */
  entriesAfter(from: StatePoint, to: number): Promise<readonly Entry[]>;
  /** The digests of the snapshots and backups of a zxid. */
  digestsAt(zxid: number): readonly string[];
}

/** A skip ends this many entries before its goal, so that steps back from there are quick. */
const entriesBeforeGoal = 5_000;
const entriesPerTurn = 5_000;

/** `known` are entries that follow the state, and have been read up to the zxid `to`. */
export function raftReplay(
  state: StoreState,
  logs: RaftLogs,
  known: { readonly to: number; readonly entries: readonly Entry[] } | null = null,
): Replay {
  let unread = known;
  const read = async (to: number) => {
    const { appliedIndex: index, term, zxid } = state;
    const entries = unread?.to === to ? unread.entries : null;
    unread = null;
    return entries ?? logs.entriesAfter({ index, term, zxid }, to);
  };
  return {
    first: state.zxid,
    firstIndex: state.appliedIndex,
    get tree() {
      return state.tree;
    },
    advance: async (to) => applyAll(state, await read(to)),
    async skipTowards(goal, { to, pause }) {
      const entries = await read(to);
      const count = Math.max(0, countBefore(goal, entries, state) - entriesBeforeGoal);
      for (const [position, entry] of entries.slice(0, count).entries()) {
        applyEntry(state, entry);
        if ((position + 1) % entriesPerTurn === 0) await pause();
      }
      return raftReplay(state, logs, { to, entries: entries.slice(count) });
    },
    isConfirmed() {
      const digests = logs.digestsAt(state.zxid);
      return digests.length === 0 || digests.includes(digestOf(state));
    },
  };
}

function countBefore(
  { moment = Number.POSITIVE_INFINITY, timeMs = Number.POSITIVE_INFINITY }: Goal,
  entries: readonly Entry[],
  state: Pick<StoreState, 'zxid'>,
): number {
  let zxid: number = state.zxid;
  const position = entries.findIndex(({ term, kind, payload }) => {
    zxid = Math.max(zxidOf(term, 0), zxid + 1);
    return zxid > moment || (kind === 'command' && proposalTimeMs(payload) > timeMs);
  });
  return position === -1 ? entries.length : position;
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
