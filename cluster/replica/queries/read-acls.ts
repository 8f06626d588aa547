/** ACLs of znodes for whoever runs the ensemble, whatever they say. Hashes of passwords are left out. */
import type { ZnodeAcl } from '../../api/znode.ts';
import { maskAcl, superUser } from '../../zk/acl.ts';
import type { Store } from '../../zk/store.ts';

/** In the order of the paths; null: not there. */
export function readAcls(store: Pick<Store, 'read'>, paths: readonly string[]): (ZnodeAcl[] | null)[] {
  return paths.map((path) => {
    const answer = store.read({ kind: 'getAcl', path }, [superUser]);
    return answer.kind === 'acl' ? maskAcl(answer.acl).map((entry) => ({ ...entry })) : null;
  });
}
