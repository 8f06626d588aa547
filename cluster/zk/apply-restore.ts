/** Applies restore steps. The commit step replaces the tree and closes all sessions. */
import { assert, unreachable } from '../base/assert.ts';
import type { DisplayText } from '../base/i18n/message.ts';
import type { SessionId } from '../base/ids.ts';
import { configPath } from '../base/path.ts';
import { countAllAnew } from './quota.ts';
import type { RestoreStep } from './restore/restore-step.ts';
import { SessionTable } from './sessions.ts';
import type { StoreState } from './store-state.ts';
import type { Moment, Tree } from './tree.ts';

export type RestoreAnswer =
  | { readonly kind: 'restoreTaken' }
  /** The restore was aborted without changing the tree. */
  | { readonly kind: 'restoreRefused'; readonly reason: DisplayText }
  | { readonly kind: 'restored'; readonly closedSessions: readonly SessionId[] };

const taken = { kind: 'restoreTaken' } as const;

export function applyRestore(state: StoreState, step: RestoreStep, moment: Moment): RestoreAnswer {
  const { staging } = state;
  switch (step.kind) {
    case 'begin':
      staging.begin(moment.zxid, moment.timeMs);
      return taken;
    case 'chunk': {
      const pushed = staging.push(step, moment.timeMs);
      return pushed.ok ? taken : { kind: 'restoreRefused', reason: pushed.error };
    }
    case 'abandon':
      staging.abandon(step.restore);
      return taken;
    case 'commit': {
      const tree = staging.take(step);
      if (!tree.ok) return { kind: 'restoreRefused', reason: tree.error };
      return replaceTree(state, tree.value, moment);
    }
    default:
      return unreachable(step);
  }
}

/** Closes all sessions, because their view of the tree and their ephemeral znodes are gone. */
function replaceTree(state: StoreState, tree: Tree, moment: Moment): RestoreAnswer {
  keepConfiguration(state.tree, tree, moment);
  countAllAnew(tree);
  const closedSessions = [...state.sessions.all()].map(({ id }) => id);
  state.tree = tree;
  state.sessions = new SessionTable();
  return { kind: 'restored', closedSessions };
}

/** Keeps the live `/zookeeper/config`, because the backup may list other members. */
function keepConfiguration(before: Tree, after: Tree, moment: Moment): void {
  const [known, restored] = [before.get(configPath), after.get(configPath)];
  assert(known !== undefined && restored !== undefined, '/zookeeper/config is missing');
  after.setData(restored, { data: known.data, version: known.version }, moment);
  after.setAcl(restored, { acl: known.acl.acl, aversion: known.aversion });
}
