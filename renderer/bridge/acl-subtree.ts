/** ACLs of many znodes: which differ from a wanted one, and writing it znode by znode, the lowest first. */
import type { ZnodeAcl } from '../../cluster/api/znode.ts';
import { aclsReadMax } from '../../cluster/api/znode-commands.ts';
import { bridgeMessages } from '../../cluster/base/i18n/messages/bridge.en.ts';
import { fail, ok, type Result } from '../../cluster/base/result.ts';
import type { Failure } from '../store/failure.ts';
import type { Channel } from './channel.ts';

/** Writes under way at once; the server takes 64 commands of a client. */
const writesMax = 16;

/** Those whose ACL is not known to be this one. */
export async function differingAcls(
  channel: Channel,
  paths: readonly string[],
  acl: readonly ZnodeAcl[],
): Promise<readonly string[]> {
  const wanted = textOf(acl);
  // Hashes of passwords are not told, so one with a password may always differ.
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

/**
 * Paths are given parents first. One that is gone is no failure; what is refused is counted, and the others are
 * written all the same.
 */
export async function setAcls(
  channel: Channel,
  { paths, acl }: { readonly paths: readonly string[]; readonly acl: readonly ZnodeAcl[] },
  progress: (done: number, total: number) => void,
): Promise<Result<null, Failure>> {
  const refused: { readonly path: string; readonly failure: Failure }[] = [];
  // From below: a parent that hides itself does not hide what is still to be written.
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
  const what = bridgeMessages.keptTheirAcl({
    length: refused.length,
    paths: paths.length,
    path: first.path,
    what: first.failure.what,
  });
  return fail({ code: first.failure.code, what });
}

function textOf(acl: readonly ZnodeAcl[]): string {
  return acl.map(({ scheme, id, permissions }) => `${permissions} ${scheme}:${id}`).join('\n');
}
