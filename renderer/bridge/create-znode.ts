/** Creates a znode and, optionally, its missing ancestors. */
import type { CommandOutput } from '../../cluster/api/commands.ts';
import type { Result } from '../../cluster/base/result.ts';
import { encodeBytes } from '../format/bytes.ts';
import { ancestry } from '../format/znode-path.ts';
import type { Failure } from '../store/failure.ts';
import type { Channel } from './channel.ts';
import { compressBytes } from './compression.ts';
import type { NewZnode } from './operations.ts';

const empty = encodeBytes(new Uint8Array());

export async function createZnode(
  channel: Channel,
  { path, data, mode, acl = null, compression = null, createsParents = false }: NewZnode,
): Promise<Result<CommandOutput<'znode.create'>, Failure>> {
  const encoded = encodeBytes(await compressBytes(data, compression));
  const request = { path, data: encoded, mode, acl: acl === null ? null : [...acl] };
  const created = await channel.command('znode.create', request);
  if (created.ok || created.error.code !== 'noNode' || !createsParents) return created;
  for (const ancestor of ancestry(path).slice(1, -1)) {
    const parent = { path: ancestor, data: empty, mode: 'persistent', acl: null } as const;
    const result = await channel.command('znode.create', parent);
    if (!result.ok && result.error.code !== 'nodeExists') return result;
  }
  return channel.command('znode.create', request);
}
