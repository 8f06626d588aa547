/** Znode write operations. */

import type { CommandOutput } from '#api/commands.ts';
import type { ZnodeValue } from '#api/tree/znode.ts';
import { parentPath } from '#base/path.ts';
import { ok, type Result } from '#base/result.ts';
import { encodeBytes } from '#renderer/format/bytes.ts';
import { ancestry } from '#renderer/format/znode-path.ts';
import type { Failure } from '#renderer/store/failure.ts';
import type { Store } from '#renderer/store/store.ts';
import type { BrowserContext } from './browser-context.ts';
import type { Channel } from './channel.ts';
import { compressBytes } from './compression.ts';
import { commitDraft } from './draft-writer.ts';
import type { NewZnode, Operations } from './operations.ts';
import { proposeAcl } from './proposed-acl.ts';
import type { Tracker } from './tracker.ts';

const empty = encodeBytes(new Uint8Array());

type ZnodeOperations = Pick<Operations, 'createZnode' | 'deleteZnode' | 'showAclWarnings' | 'commitDraft'>;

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
    deleteZnode({ path, stat: { version } }: ZnodeValue, undo) {
      void tracker.track(
        { kind: 'znode.delete', path },
        () => channel.command('znode.delete', { path, version, ...(undo && { undo }) }),
        (deleted) => deleted?.warnings,
      );
    },
    showAclWarnings(path, warnings) {
      void tracker.track(
        { kind: 'znode.setAcl', path },
        async () => ok(null),
        () => warnings,
      );
    },
    commitDraft: (path) => void commitDraft(dependencies, path),
  };
}

/** Creates a znode and, optionally, its missing ancestors. */
async function createZnode(
  channel: Channel,
  { path, data, mode, acl, compression = null, createsParents = false, version }: NewZnode,
): Promise<Result<CommandOutput<'znode.create'>, Failure>> {
  const encoded = encodeBytes(await compressBytes(data, compression));
  const chosen = acl && { acl: [...acl] };
  const request = { path, data: encoded, mode, ...chosen, ...(version && { initialVersion: version }) };
  const created = await channel.command('znode.create', request);
  if (created.ok || created.error.code !== 'noNode' || !createsParents) return created;
  const proposed = await proposeAcl((name, input) => channel.command(name, input), parentPath(path));
  if (!proposed.ok) return proposed;
  const { parent: existing, refusal } = proposed.value;
  for (const ancestor of ancestry(path).slice(ancestry(existing).length, -1)) {
    const parent = { path: ancestor, data: empty, mode: 'persistent', ...(refusal && chosen) } as const;
    const result = await channel.command('znode.create', parent);
    if (!result.ok && result.error.code !== 'nodeExists') return result;
  }
  return channel.command('znode.create', request);
}
