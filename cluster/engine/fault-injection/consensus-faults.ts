/**
 * Faults between consensus and the store: stall applying while the member stays responsive (drill D12), skip
 * a write so that the store diverges (D16), or crash before or after applying. Without a fault, the engine is
 * called directly.
 */

import type { ApplyFault, MemberFaults } from '#api/faults/definition/member-faults.ts';
import type { Entry } from '#base/entry.ts';
import type { LogIndex, MemberId } from '#base/ids.ts';
import { isWithin } from '#base/path.ts';
import type { Consensus, ConsensusInput, Effects } from '#engine/ports/consensus.ts';
import { decodeCommand, encodeCommand, stampCommand } from '#engine/store/command-codec.ts';
import type { TreeWrite, WriteRequest } from '#engine/store/requests.ts';

const noOp: TreeWrite = { kind: 'check', path: '/', version: -1 };

const noEntries: readonly Entry[] = [];

export interface FaultyConsensus {
  readonly consensus: Consensus;
  readonly setApply: (fault: ApplyFault) => void;
  readonly setCrash: (point: MemberFaults['crashAt']) => void;
}

export function wrapConsensus(
  engine: Consensus,
  { self, crash }: { readonly self: MemberId; readonly crash: () => never },
): FaultyConsensus {
  let apply: ApplyFault = { kind: 'normal' };
  let crashAt: MemberFaults['crashAt'] = null;
  /** Committed entries not yet passed to the store. The engine retains them until they are applied. */
  let withheld: { readonly from: LogIndex; readonly count: number } | null = null;

  const entriesToApply = (committed: readonly Entry[]): readonly Entry[] => {
    if (apply.kind === 'stalled') {
      const [first] = committed;
      if (first !== undefined)
        withheld = { from: withheld?.from ?? first.index, count: (withheld?.count ?? 0) + committed.length };
      return noEntries;
    }
    const backlog = withheld === null ? noEntries : engine.entries(withheld.from, withheld.count);
    withheld = null;
    return [...backlog, ...committed].map(skipIfTargeted);
  };
  const skipIfTargeted = (entry: Entry): Entry => {
    const noOp = apply.kind === 'skipping' ? skipWrite(entry, { self, path: apply.path }) : null;
    if (apply.kind !== 'skipping' || noOp === null) return entry;
    apply = apply.writes > 1 ? { ...apply, writes: apply.writes - 1 } : { kind: 'normal' };
    return noOp;
  };
  const faultyStep = (input: ConsensusInput): Effects => {
    if (input.kind === 'applied' && crashAt === 'afterApply') crash();
    // The snapshot covers the withheld entries.
    if (input.kind === 'snapshotInstalled') withheld = null;
    const effects = engine.step(input);
    const entries = entriesToApply(effects.apply);
    if (entries.length > 0 && crashAt === 'beforeApply') crash();
    selectStep();
    return { ...effects, apply: entries };
  };

  const consensus = { ...engine };
  const selectStep = (): void => {
    const appliesNormally = apply.kind === 'normal' && withheld === null;
    const mayCrash = crashAt === 'beforeApply' || crashAt === 'afterApply';
    consensus.step = appliesNormally && !mayCrash ? engine.step : faultyStep;
  };
  return {
    consensus,
    setApply: (fault) => {
      apply = fault;
      selectStep();
    },
    setCrash: (point) => {
      crashAt = point;
      selectStep();
    },
  };
}

/**
 * Makes a member's store skip a write, to reproduce an apply bug such as etcd #13766. Returns the entry with
 * its write replaced by a no-op. Returns null unless the entry is a write at or below `path` that is certain to
 * change data. Writes from clients of `self` are excluded, because the client would receive the no-op's
 * response.
 */
function skipWrite(
  entry: Entry,
  { self, path }: { readonly self: MemberId; readonly path: string },
): Entry | null {
  if (entry.kind !== 'command') return null;
  const command = decodeCommand(entry.payload);
  const { body, origin, timeMs } = command;
  if (body.kind !== 'write' || origin.member === self || !changesUnconditionally(body.request, path))
    return null;
  const emptied = encodeCommand({ ...command, body: { ...body, request: noOp } });
  return { ...entry, payload: stampCommand(timeMs, emptied) };
}

function changesUnconditionally(request: WriteRequest, path: string): boolean {
  switch (request.kind) {
    case 'create':
      return isWithin(request.path, path);
    case 'setData':
      return request.version === -1 && isWithin(request.path, path);
    case 'multi':
      return request.parts.length > 0 && request.parts.every((part) => changesUnconditionally(part, path));
    default:
      return false;
  }
}
