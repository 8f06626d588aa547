/** Znode write operations and subtree walks. */
import type { ZnodeValue } from '../../cluster/api/znode.ts';
import type { Store } from '../store/store.ts';
import { differingAcls, setAcls } from './acl-subtree.ts';
import type { BrowserContext } from './browser-context.ts';
import type { Channel } from './channel.ts';
import { createZnode } from './create-znode.ts';
import { commitDraft } from './draft-writer.ts';
import type { Operations } from './operations.ts';
import { countSubtree } from './subtree.ts';
import type { Tracker } from './tracker.ts';

type ZnodeOperations = Pick<
  Operations,
  'createZnode' | 'deleteZnode' | 'countSubtree' | 'commitDraft' | 'differingAcls' | 'setAcls'
>;

interface Dependencies {
  readonly store: Store;
  readonly channel: Channel;
  readonly tracker: Tracker;
  readonly context: BrowserContext;
}

export function znodeOperations(dependencies: Dependencies): ZnodeOperations {
  const { channel, tracker } = dependencies;
  return {
    async createZnode(znode) {
      const { path } = znode;
      const created = await tracker.track({ kind: 'znode.create', path }, () => createZnode(channel, znode));
      return created.ok ? created.value.path : null;
    },
    deleteZnode({ path, stat: { version } }: ZnodeValue) {
      void tracker.track({ kind: 'znode.delete', path }, () =>
        channel.command('znode.delete', { path, version }),
      );
    },
    countSubtree: (path, listener) => countSubtree(channel, path, listener),
    commitDraft: (path) => void commitDraft(dependencies, path),
    differingAcls: (paths, acl) => differingAcls(channel, paths, acl),
    setAcls(path, paths, acl) {
      void tracker.track({ kind: 'subtree.setAcl', path }, (progress) =>
        setAcls(channel, { paths, acl }, progress),
      );
    },
  };
}
