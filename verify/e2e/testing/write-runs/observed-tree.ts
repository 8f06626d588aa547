/** Reads a subtree as a super user, and asks a client without a login which values it can read. */
import { childPathOf } from '#base/path.ts';
import type { ZkClient } from '#client/client.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';

export interface ObservedZnode {
  readonly value: string;
  /** The entries as `scheme:id:permissions`, with the permissions as a number. */
  readonly acl: readonly string[];
  /** The permissions of every client. */
  readonly open: number;
  /** Whether the client without a login has received the value. */
  readonly isReadable: boolean;
  readonly version: number;
  readonly czxid: number;
  readonly children: number;
}

export type ObservedTree = ReadonlyMap<string, ObservedZnode>;

export async function observeTree(
  { owner, anonymous }: Readonly<Record<'owner' | 'anonymous', ZkClient>>,
  root: string,
): Promise<ObservedTree> {
  const tree = new Map<string, ObservedZnode>();
  const visit = async (path: string): Promise<void> => {
    const [{ data, stat }, { acl }, names, attempt] = await Promise.all([
      expectSuccess(owner.getData(path)),
      expectSuccess(owner.getAcl(path)),
      expectSuccess(owner.getChildren(path)),
      anonymous.getData(path),
    ]);
    if (!attempt.ok && attempt.error.code !== 'noAuth') throw new Error(String(attempt.error.what));
    tree.set(path, {
      value: Buffer.from(data).toString(),
      acl: acl.map(({ scheme, id, permissions }) => `${scheme}:${id}:${permissions}`),
      open: acl.reduce((bits, { scheme, permissions }) => bits | (scheme === 'world' ? permissions : 0), 0),
      isReadable: attempt.ok,
      version: stat.version,
      czxid: stat.czxid,
      children: names.length,
    });
    await Promise.all(names.map((name) => visit(childPathOf(path, name))));
  };
  await visit(root);
  return new Map([...tree].sort(([a], [b]) => (a < b ? -1 : 1)));
}
