/** Compares and sets ACLs across a subtree. */
import type { ZnodeAcl } from '../../cluster/api/znode.ts';
import { aclsReadMax } from '../../cluster/api/znode-commands.ts';
import { bridgeMessages } from '../../cluster/base/i18n/messages/bridge.en.ts';
import { fail, ok, type Result } from '../../cluster/base/result.ts';
import type { Failure } from '../store/failure.ts';
import type { Channel } from './channel.ts';

/** The server allows 64 concurrent commands per client. */
const writesMax = 16;

/** Returns the paths whose ACL differs from `acl` or cannot be read. */
export async function differingAcls(
  channel: Channel,
  paths: readonly string[],
  acl: readonly ZnodeAcl[],
): Promise<readonly string[]> {
  const wanted = textOf(acl);
  // The server masks password hashes, so these ACLs cannot be compared.
  const isHidden = acl.some(({ scheme }) => scheme === 'digest' || scheme === 'auth');
  if (isHidden) return paths;
  const differing: string[] = [];
  for (let at = 0; at < paths.length; at += aclsReadMax) {
    const page = paths.slice(at, at + aclsReadMax);
    const known = await channel.command('znode.acls', { paths: page });
    differing.push(
      ...page.filter((_, place) => {
        const own = known.ok ? known.value[place] : undefined;
        return own === undefined || own === null || textOf(own) !== wanted;
      }),
    );
  }
  return differing;
}

/** `paths` must list parents first. Skips deleted znodes and continues after a rejected write. */
export async function setAcls(
  channel: Channel,
  { paths, acl }: { readonly paths: readonly string[]; readonly acl: readonly ZnodeAcl[] },
  progress: (done: number, total: number) => void,
): Promise<Result<null, Failure>> {
  const refused: { readonly path: string; readonly failure: Failure }[] = [];
  // Children first, so that a parent's new ACL cannot hide znodes that are still pending.
  const order = paths.toReversed();
  for (let at = 0; at < order.length; at += writesMax) {
    const batch = order.slice(at, at + writesMax);
    const answers = await Promise.all(
      batch.map((path) => channel.command('znode.setAcl', { path, acl: [...acl], version: -1 })),
    );
    for (const [place, answer] of answers.entries()) {
      if (answer.ok || answer.error.code === 'noNode') continue;
      refused.push({ path: batch[place] ?? '', failure: answer.error });
    }
    progress(at + batch.length, order.length);
  }
  const [first] = refused;
  if (first === undefined) return ok(null);
  const what = bridgeMessages.setAclFailed({
    failed: refused.length,
    total: paths.length,
    path: first.path,
    reason: first.failure.what,
  });
  return fail({ code: first.failure.code, what });
}

function textOf(acl: readonly ZnodeAcl[]): string {
  return acl.map(({ scheme, id, permissions }) => `${permissions} ${scheme}:${id}`).join('\n');
}
