/**
 * Replays ZooKeeper transactions on a tree (`DataTree.processTxn`). Apache snapshots are fuzzy and may
 * already contain the effects of later transactions, so replay must be idempotent.
 */
import { unreachable } from '../../base/assert.ts';
import type { Zxid } from '../../base/ids.ts';
import { isSession } from '../owner.ts';
import { countAllAnew } from '../quota.ts';
import { opcodes } from '../wire/opcodes.ts';
import type { Znode } from '../znode.ts';
import type { ForeignTree } from './foreign-tree.ts';
import type { Txn, TxnChange } from './txn.ts';

type Moment = Pick<Txn, 'zxid' | 'timeMs' | 'session'>;
type Change<Kind extends TxnChange['kind']> = Extract<TxnChange, { readonly kind: Kind }>;

export function replayTxn(foreign: ForeignTree, txn: Txn): void {
  applyChange(foreign, txn.change, txn);
}

/** Runs ZooKeeper's startup cleanup after the last transaction. */
export function settle(foreign: ForeignTree, at: Zxid): void {
  for (const session of foreign.deadSessions) endSession(foreign, { session, paths: [], at });
  countAllAnew(foreign.tree);
  foreign.settleNumbers();
}

function applyChange(foreign: ForeignTree, change: TxnChange, moment: Moment): void {
  const { tree } = foreign;
  switch (change.kind) {
    case 'createSession':
      foreign.sessions.set(moment.session, change.timeoutMs);
      return;
    case 'closeSession':
      foreign.sessions.delete(moment.session);
      endSession(foreign, { session: moment.session, paths: change.paths, at: moment.zxid });
      return;
    case 'create':
      create(foreign, change, moment);
      return;
    case 'delete':
      remove(foreign, change.path, moment.zxid);
      return;
    case 'setData': {
      const znode = tree.get(change.path);
      if (znode !== undefined) tree.setData(znode, change, moment);
      return;
    }
    case 'setAcl': {
      const znode = tree.get(change.path);
      if (znode !== undefined) tree.setAcl(znode, { acl: change.acl, aversion: change.version });
      foreign.missingAcls.delete(change.path);
      return;
    }
    case 'multi':
      // One failed operation aborts the entire multi.
      if (change.parts.some((part) => part.kind === 'nothing' && part.refused)) return;
      for (const part of change.parts) applyChange(foreign, part, moment);
      return;
    case 'nothing':
      return;
    default:
      unreachable(change);
  }
}

function create(foreign: ForeignTree, change: Change<'create'>, { zxid, timeMs, session }: Moment): void {
  const { tree } = foreign;
  const { path, data, acl, opcode } = change;
  foreign.missingAcls.delete(path);
  const parent = tree.parentOf(path);
  if (parent === undefined) return;
  const childrenCreated = change.childrenCreated === -1 ? parent.childrenCreated + 1 : change.childrenCreated;
  const isNews = childrenCreated > parent.childrenCreated;
  const existing = tree.get(path);
  if (existing !== undefined) {
    tree.setAcl(existing, { acl, aversion: existing.aversion });
    // As in ZooKeeper, the other create opcodes do not update the parent here.
    if (isNews && opcode === opcodes.create) tree.setChildrenFacts(parent, { childrenCreated, pzxid: zxid });
    return;
  }
  // The parent was later recreated as an ephemeral znode, so a later transaction deletes this child.
  if (isSession(parent.owner)) return;
  const owner = change.owner === 'session' ? foreign.numberOf(session) : change.owner;
  const zeros = { version: 0, aversion: 0, childrenCreated: 0 };
  const times = { czxid: zxid, mzxid: zxid, pzxid: zxid, ctimeMs: timeMs, mtimeMs: timeMs };
  tree.load({ path, data, acl: tree.internAcl(acl), fields: { owner, ...times, ...zeros } });
  if (isNews) tree.setChildrenFacts(parent, { childrenCreated, pzxid: zxid });
}

/** Also removes descendants: they come from later transactions, which will recreate them. */
function remove(foreign: ForeignTree, path: string, at: Zxid): void {
  const { tree } = foreign;
  const parent = tree.parentOf(path);
  if (parent === undefined) return;
  const { childrenCreated, pzxid } = parent;
  const znode = tree.get(path);
  if (znode !== undefined) removeAll(foreign, znode, at);
  tree.setChildrenFacts(parent, { childrenCreated, pzxid: at > pzxid ? at : pzxid });
}

function removeAll({ tree, missingAcls }: ForeignTree, top: Znode, at: Zxid): void {
  const doomed = [top];
  for (const znode of doomed) {
    const below = znode.path;
    for (const name of znode.childNames()) {
      const child = tree.get(`${below}/${name}`);
      if (child !== undefined) doomed.push(child);
    }
  }
  for (const znode of doomed.reverse()) {
    missingAcls.delete(znode.path);
    tree.remove(znode, at);
  }
}

function endSession(
  foreign: ForeignTree,
  { session, paths, at }: { readonly session: bigint; readonly paths: readonly string[]; readonly at: Zxid },
): void {
  for (const path of paths) remove(foreign, path, at);
  const left = foreign.tree.ephemeralsOf(foreign.numberOf(session)).map(({ path }) => path);
  for (const path of left) remove(foreign, path, at);
}
